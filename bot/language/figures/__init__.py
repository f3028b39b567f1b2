"""Questions that compare figures, read word by word [decision 155]."""
