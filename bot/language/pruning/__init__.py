"""What of a message stands: not what is taken back in it, only recalled, or left for later [decision 69]."""
