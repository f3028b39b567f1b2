"""What a sentence says of a matter that is known, a file for each kind; fills.py says which fills which."""
