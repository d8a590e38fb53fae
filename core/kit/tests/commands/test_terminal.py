"""Tables."""

import pytest

from dragoman_kit.commands.terminal import table


def test_columns_are_aligned_under_the_header() -> None:
    assert table(("name", "failedFrees"), [("a", 1), ("long-name", 20)]) == [
        "NAME       FAILED FREES",
        "a          1",
        "long-name  20",
    ]


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (None, "-"),
        ("", "-"),
        ([], "-"),
        (True, "yes"),
        (False, "no"),
        (0, "0"),
        (["a", "b"], "a, b"),
        ({"a": 1}, '{"a": 1}'),
        ([{"a": "ä"}], '[{"a": "ä"}]'),
        ("a\x1b[31m\nb", "a\\x1b[31m\\nb"),
    ],
)
def test_value_in_a_table(value: object, text: str) -> None:
    assert table(("v",), [(value,)])[1] == text


def test_a_very_long_cell_does_not_widen_the_other_rows() -> None:
    long = "x" * 600
    assert table(("a", "b"), [("one", 1), (long, 2)]) == ["A    B", "one  1", f"{long}  2"]


def test_table_without_rows_has_its_header() -> None:
    assert table(("a", "b"), [], omit_empty=True) == ["A  B"]


def test_row_of_another_length_is_an_internal_error() -> None:
    with pytest.raises(ValueError, match="zip"):
        table(("a", "b"), [("x",)])


def test_a_column_without_values_can_be_omitted() -> None:
    assert table(("a", "b", "c"), [(1, None, ""), (2, "", "x")], omit_empty=True) == ["A  C", "1  -", "2  x"]
