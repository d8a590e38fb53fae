"""The line and column of an error. In each text, ``^`` marks the expected place."""

import json
import random

import pytest
import yaml

from dragoman_hookspecs import Fault
from dragoman_kit.commands import manifests

CASES = [
    ("a: 1\n---\n# é\nspec:\n  list:\n    - {ü: 1, ^key: 2}", "spec.list[0].key"),
    ("a: 1\n^spec: {b: 1}", "spec.absent[3]"),
    ("# nothing\n---\n^a: 1", ""),
    ("m: {a: 1, ^a.b/c: 2}", "m.a.b/c"),
    ("m: {a: 1, ^a.b/c: 2}", 'm["a.b/c"]'),
    ("base: &base {^b: 1}\nspec: {<<: *base, c: 2}", "spec.b"),
    ("kind: List\nitems:\n- {a: 1}\n- {kind: List, items: [{^a: 2}]}", "a"),
    ('[{"kind": "A"},\n\t{"kind": "B", ^"a": 2}]', "a"),
    ('s: |-  # {"b": 0}\n  {"a": [1,\n  \t{^"b": 2}]}', "s.a[1].b"),
    ('s: &anchor !!str >\n  {"a": 1,\n\n   "b": 1, ^"b": 2}', "s.b"),
    ("s: 'it''s\n  ^x'", "s@5"),
    ('s: "\\"\\u00e9\\x20\\n\\\n  ^x"', "s@4"),
    ("s: |\n  a^\n  b\n", "s@1"),
    ("s: |\n  a\n  b^\n\nt: 1", "s@4"),
    ("^s: one, two", "s[1].name"),
    ("^s: '" + "[" * 2000 + "'", "s[0]"),
]


def place(content, location):
    *_, last = manifests.parse(content, "f")
    return last.place(Fault("other", "", location=location) if location else Fault("", ""))


@pytest.mark.variation
@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n")])
@pytest.mark.parametrize(("marked", "location"), CASES, ids=range(len(CASES)))
def test_an_error_is_placed_where_its_value_is_written(marked, location, encoding, newline):
    above = marked.partition("^")[0].split("\n")
    content = marked.replace("^", "").replace("\n", newline).encode(encoding)
    assert place(content, location) == f"f:{len(above)}:{len(above[-1]) + 1}"


@pytest.mark.parametrize("style", [None, "'", '"', "|", ">"])
def test_a_character_is_found_in_any_string_that_yaml_writes(style):
    chance = random.Random(1)
    for _ in range(100):
        parts = chance.choices(["a", "word ", " ", "\n", "\t", "'", '"', "\\", "é", "\U0001f600", "#", ": "], k=30)
        parts.insert(chance.randrange(31), "X")
        value = "".join(parts)
        text = yaml.safe_dump({"s": value}, default_style=style, width=20, allow_unicode=chance.random() < 0.5)
        _, row, column = place(text.encode(), f"s@{value.index('X')}").split(":")
        assert text.split("\n")[int(row) - 1][int(column) - 1] == "X", text


@pytest.mark.parametrize("content", ['{"a": 1}\n{"a": 2}', "{}\n---\n" + json.dumps({"a": "x" * (4 << 20)})], ids="ab")
def test_json_lines_and_large_dumps_are_placed_by_document(content):
    assert place(content.encode(), "a") == "f, document 2"
