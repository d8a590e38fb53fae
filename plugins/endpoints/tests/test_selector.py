import contextlib

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_endpoints._selector import parse

LABELS = {"app": "db", "example.com/tier": "a", "empty": ""}
TERMS = {
    **dict.fromkeys(["app=db", "app == db", "app!=web", "app", "! gone", "gone!=x", "empty=", "gone notin (x)"], True),
    **dict.fromkeys(["example.com/tier in (a, b)", "app in(db)"], True),
    **dict.fromkeys(["app=web", "app != db", "gone", "!app", "app notin (db,web)", "gone in (x)", "gone="], False),
}


@settings(derandomize=True, max_examples=60)
@given(st.lists(st.sampled_from(sorted(TERMS)), min_size=1), st.sampled_from([",", " , ", ",\n"]))
def test_a_selector_matches_if_all_its_terms_do(terms, comma):
    assert parse(comma.join(terms) + "\n").matches(LABELS) == all(TERMS[each] for each in terms)


@pytest.mark.parametrize("text", ["", " ", "app: db", '{"app": "db"}', "app=db,", "a=b c=d", "a in (b", "a=b/c", "a>1"])
def test_a_mistake_is_explained_instead_of_selecting_other_pods(text):
    with pytest.raises(ValueError, match="must be a label selector such as 'app=db"):
        parse(text)


@pytest.mark.parametrize(("text", "words"), [("app=db,tier: a", "not 'tier: a'"), ("a=b/c", "'b/c'")])
def test_the_explanation_quotes_the_wrong_part(text, words):
    with pytest.raises(ValueError, match=words):
        parse(text)


def test_a_long_selector_is_refused():
    assert parse("app".ljust(4096)).matches(LABELS)
    with pytest.raises(ValueError, match="at most 4096"):
        parse("a," * 100_000)


@settings(derandomize=True, max_examples=150)
@given(st.text("ab in(),=!/\né"))
def test_no_text_gives_a_selector_without_conditions(text):
    with contextlib.suppress(ValueError):
        assert parse(text).match_expressions
