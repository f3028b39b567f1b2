"""催一下没补学的，补完给我打电话: who is to be reminded, and what else is wanted of him [decision 262]."""
