"""明天学习几点 — 去不了，要开庭: a deed that leaves out what was just spoken of [decision 162].

in_view    what the last exchange was of
sessions   the whole sentences that the words may stand for, where that is a meeting or a day
records    the same of a problem, a person, a register
remarks    words that want nothing of it
"""
