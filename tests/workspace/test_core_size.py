"""The agent's core stays small: a feature that the life cycle does not need is a built-in."""

from pathlib import Path

AGENT = Path(__file__).resolve().parents[2] / "core/agent/src/dragoman"


def test_the_agent_without_built_ins_and_generated_code_has_at_most_22000_lines():
    sources = [path for path in AGENT.rglob("*.py") if {"builtin", "_proto"}.isdisjoint(path.relative_to(AGENT).parts)]
    assert AGENT / "app/agent.py" in sources
    assert sum(len(path.read_text("utf-8").splitlines()) for path in sources) <= 22_000
