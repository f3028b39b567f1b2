"""A message that asks two or three things, whatever they are: where each ends, and what it leaves out [decision 259]."""
