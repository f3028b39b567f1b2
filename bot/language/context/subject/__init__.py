"""九支部上次主题党日是哪天 ‖ 到了几个人: what a question leaves out is as in the one before it [decision 159].

topics    what is on record, by which words it is asked about, and the questions that show all of it
parts     of what, whose and when a question is; what is left of its words
carrying  which parts hold on
catchwords  the same parts, and nothing that asks
no_deed   what only wants to know, though it names a deed
asking    the whole questions that can be meant, and whether an answer is to them
"""
