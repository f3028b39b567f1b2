"""Words before anything is known of them: one form for all the ways to type, what must not enter, how names sound."""
