"""Which passage of a document answers a question about the rules."""
