"""一年要几次; 还剩谁; 扣分不: a short question has a point, and its matter is the one just spoken of [decision 145].

points   what is wanted, whatever of
matters  what is spoken of, and for each point the question that is known to be answered
whole    the two put together
"""
