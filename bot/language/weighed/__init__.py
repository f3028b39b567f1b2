"""What is learnt from the corpora: which matter, where it ends, and which of several days or people belongs to it."""
