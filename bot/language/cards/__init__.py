"""What is said to a card or a question that waits, and how the card stands afterwards."""
