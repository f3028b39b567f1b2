"""The words of a notice, changed as one would have a clerk change them [decision 94]."""
