"""班次不对，是…; 理由写正规点，就写…; 不找李强了，找刘洋: a field gets another value, whatever is said around it [decision 256].

`fields` has what each deed's fields are called, and `value` where a value begins and ends. A `change` is found `by_name`,
`by_its_words` or among the `people`; `message` puts them together, and `rest` judges what is left.
"""
