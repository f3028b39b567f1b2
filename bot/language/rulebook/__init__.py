"""Questions that the standard answers the same for everybody, and how a deed is said [decision 176].

provisions  deadlines, limits and consequences: each is known by its subject and its point, in any order
indicators  which indicator is spoken of, and that its rule is asked for
deeds       which deed somebody wants to know the words for
question    whether a message is such a question and nothing else
"""
