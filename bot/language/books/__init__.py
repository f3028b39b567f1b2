"""What is said of a service, a training or a talk that stands in the books: which one, and how it shall be [decision 252]."""
