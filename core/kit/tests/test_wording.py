import pytest

from dragoman_kit.wording import as_utf8, similar_names, some


@pytest.mark.parametrize(("names", "text"), [("", ""), ("abc", "a, b, c"), ("abcde", "a, b, c and 2 more")])
def test_names_beyond_the_limit_are_counted(names, text):
    assert some(list(names)) == text


def test_only_what_utf8_cannot_encode_is_replaced():
    name = b"caf\xc3\xa9-\xe9".decode(errors="surrogateescape")

    assert as_utf8(name) == "café-?"


def test_similar_names_keep_their_case_and_come_closest_first():
    assert similar_names("STORAG", ["backup", "storage-b", "Storage"]) == ["Storage", "storage-b"]


def test_a_higher_cutoff_leaves_out_more():
    assert similar_names("storag", ["storage-b", "storage"], cutoff=0.9) == ["storage"]
