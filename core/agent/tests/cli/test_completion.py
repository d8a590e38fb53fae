"""Shell completion, through the protocol that the documented line sets up."""

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main

pytestmark = pytest.mark.variation


@pytest.mark.parametrize(
    ("line", "offered"),
    [
        ("al", ["plain,allocations"]),
        ("expl", ["plain,explain"]),
        ("config s", ["plain,show"]),
        ("explain d", ["plain,deployment", "plain,daemonset"]),
        ("explain ./ap", ["file,./ap"]),
        ("explain -n not_valid --with", ["plain,--without"]),
        ("status -o y", ["plain,yaml"]),
        ("sandbox exec web sh -c x", []),
    ],
)
def test_the_last_word_is_completed(line, offered):
    words = {"COMP_WORDS": f"dragoman {line}", "COMP_CWORD": str(len(line.split()))}
    result = CliRunner().invoke(main, env={"_DRAGOMAN_COMPLETE": "bash_complete", **words}, catch_exceptions=False)
    assert result.output.split() == offered
