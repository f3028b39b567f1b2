"""What exactly is wanted, where an intent is too coarse to answer by; closely.py leads through the steps."""
