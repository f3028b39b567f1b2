"""Whether to act, to ask, to offer a few readings, or to say that it was not understood."""
