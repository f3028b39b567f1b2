"""Words that lean on what was said before. What that was, the conversation knows and hands in."""
