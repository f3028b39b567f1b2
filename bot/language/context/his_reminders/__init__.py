"""Reminders of one's own whose moment has to be worked out, and those that are changed in loose words [decision 263]."""
