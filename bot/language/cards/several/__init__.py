"""A card of several matters is a table: a message calls rows of it, and says what becomes of them [decision 219, 241]."""
