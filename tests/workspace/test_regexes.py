"""The sources avoid what the regular expressions of older supported Pythons get wrong."""

import re
from pathlib import Path

WORKSPACE = Path(__file__).resolve().parents[2]
POSSESSIVE_GROUP = re.compile(r"(?<![(\\])\)(?:[*+?]|\{[\d,]+\})\+")


def test_no_group_has_a_possessive_quantifier():
    """Python 3.11.2, which Debian 12 has, can end such a match at the wrong place. Write ``(?>(?:…)*)`` instead."""
    sources = [
        path for folder in ("hookspecs", "core/*", "plugins/*") for path in WORKSPACE.glob(f"{folder}/src/**/*.py")
    ]
    assert sources
    assert [path.name for path in sources if POSSESSIVE_GROUP.search(path.read_text("utf-8"))] == []
