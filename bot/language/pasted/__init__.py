"""Notices, minutes and lists as they are pasted from Word or from the group: read by their layout [decision 182]."""
