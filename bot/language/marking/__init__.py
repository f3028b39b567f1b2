"""Names, days, numbers and meetings become one character each, with their meaning kept: the marked sentence."""
