"""How built-ins are found, blocked and kept from failing their caller."""

import subprocess
import sys
import textwrap

import pytest

from dragoman.app import builtin_hooks
from dragoman.builtin_registry import Builtins, Peer

ANSWER = "@hookimpl\ndef own_problem(): return {}"
CREATES = "@hookimpl\ndef extend_agent(): return {}"


@pytest.fixture
def load(tmp_path, monkeypatch):
    """Load a package of built-ins, given the source of each one's agent module."""
    package = tmp_path.name
    monkeypatch.syspath_prepend(tmp_path.parent)

    def load(blocked=(), **sources):
        for name, source in sources.items():
            (tmp_path / name).mkdir()
            (tmp_path / name / "__init__.py").touch()
            header = "from dragoman.builtin_registry import hookimpl\n"
            (tmp_path / name / "agent.py").write_text(header + textwrap.dedent(source))
        builtins = Builtins(builtin_hooks)
        builtins.load(blocked=blocked, package=package)
        return builtins

    return load


@pytest.mark.parametrize(("blocked", "answers"), [((), [1, 2]), (["Builtin-A", "b"], [2]), (["builtin"], [])])
def test_built_ins_answer_in_name_order_unless_they_are_blocked(load, blocked, answers):
    builtins = load(blocked, b=ANSWER.format(2), a=ANSWER.format(1))
    assert (builtins.call(builtin_hooks.own_problem), builtins.failures) == (answers, {})


@pytest.mark.parametrize(
    ("source", "where"),
    [
        ("import no_such_module", "import"),
        ("@hookimpl\ndef misspelt(): pass", "import"),
        (ANSWER.format("1 / 0"), "own_problem"),
    ],
)
def test_a_broken_built_in_is_recorded_and_the_others_answer(load, source, where):
    builtins = load(a=source, b=ANSWER.format(2))
    assert builtins.call(builtin_hooks.own_problem) == [2]
    assert list(builtins.failures) == [("builtin.a", where)]


@pytest.mark.parametrize(
    ("source", "blocked", "answer", "failed"),
    [
        (CREATES.format("{'port': 1}"), [], 1, []),
        (CREATES.format("{'port': 1}"), ["builtin.a"], None, []),
        ("import no_such_module", [], None, ["builtin.a"]),
        (CREATES.format("1 / 0"), [], None, ["builtin.a"]),
        (CREATES.format("{}"), [], None, ["builtin.a"]),
    ],
    ids=["works", "blocked", "not imported", "not created", "raises"],
)
def test_a_call_to_another_built_in_never_fails_its_caller(load, source, blocked, answer, failed):
    builtins = load(blocked, a=source)
    builtins.instantiate(builtin_hooks.extend_agent, agent=None)
    assert builtins.use(Peer("builtin.a"), lambda peer: peer["port"]) == answer
    assert [name for name, _ in builtins.failures] == failed


async def test_a_failure_of_a_created_object_lasts_until_its_hook_succeeds(load):
    source = """
        class Once:
            errors = [OSError("not yet")]

            @hookimpl
            async def closing(self):
                if self.errors:
                    raise self.errors.pop()

        @hookimpl
        def extend_agent():
            return Once()
    """
    builtins = load(a=source)
    builtins.instantiate(builtin_hooks.extend_agent, agent=None)
    await builtins.call_async(builtin_hooks.closing)
    assert builtins.failures == {("builtin.a", "closing"): "closing raised OSError: not yet"}
    await builtins.call_async(builtin_hooks.closing)
    assert builtins.failures == {}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("code", "unwanted"),
    [
        (
            "from dragoman.app import components; from dragoman.config import Settings;"
            "assert not components.load_builtins(Settings()).failures",
            "dragoman_allocator.cel click dragoman.cli dragoman.controller",
        ),
        ("import dragoman.builtin.monitoring.probe", "asyncio loguru pluggy"),
    ],
    ids=["agent", "probe"],
)
def test_a_process_imports_only_what_it_needs(code, unwanted):
    script = f"{code}\nimport sys; print(*set(sys.argv[1:]) & set(sys.modules))"
    done = subprocess.run([sys.executable, "-c", script, *unwanted.split()], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == ""
