"""From what people type to what they mean. Pure: no store, no clock. `understand.Reader` is the door.

The rooms in the order in which a message passes them; each may know only those before it [decision 39]:

    text      one form for all the ways to type; what must not enter
    marking   names, days, numbers, meetings become one character each: the marked sentence (`Said`)
    weighed   WHICH matter, where one ends and the next begins, which day belongs to it: learnt from the corpora
    slots     WHAT it holds, a file for each kind of matter
    plain_forms  what is told in parts is put together; done right after marking, with the words that `slots` knows
    cards     what is said to a card or a question that waits
    choice    act, ask, offer, or not understood
    pruning   read once more without what is taken back, only recalled, or left for later
    exactly   what is wanted, where an intent is too coarse to answer by
    context   words that lean on what was said before
    pasted    notices, minutes and lists: by their layout, before all else; what they say is then read like any message
    figures, rulebook  questions that need no scene: those that compare numbers, and those that the standard answers

`handbook` finds passages for a question; `weights` holds what `make reader` made.
"""
