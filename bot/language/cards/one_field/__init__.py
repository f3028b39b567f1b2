"""班次不对，是…; 理由写正规点，就写…; 不找李强了，找刘洋: a field gets another value, whatever is said around it [decision 256].

`fields` has what each deed's fields are called, `value` where a value begins and ends, `changes` puts them together,
and `people` does it for a field that holds a person.
"""
