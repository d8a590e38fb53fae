"""How built-ins are found, blocked and kept from failing their caller."""

import subprocess
import sys
import textwrap

import pytest

from dragoman.app import hookspecs
from dragoman.builtin_registry import Builtins

PORT = "@hookimpl\ndef monitoring_port(): return {}"


@pytest.fixture
def load(tmp_path, monkeypatch):
    """Load a package of built-ins, given the source of each one's agent module."""
    package = tmp_path.name
    monkeypatch.syspath_prepend(tmp_path.parent)

    def load(blocked=(), **sources):
        for name, source in sources.items():
            (tmp_path / name).mkdir()
            (tmp_path / name / "__init__.py").touch()
            if source is not None:
                header = "from dragoman.builtin_registry import hookimpl\n"
                (tmp_path / name / "agent.py").write_text(header + textwrap.dedent(source))
        builtins = Builtins(hookspecs)
        builtins.load("agent", blocked=blocked, package=package)
        return builtins

    return load


@pytest.mark.parametrize(("blocked", "ports"), [((), [1, 2]), (["Builtin-A", "b"], [2]), (["builtin"], [])])
def test_built_ins_answer_in_name_order_unless_they_are_blocked(load, blocked, ports):
    builtins = load(blocked, b=PORT.format(2), a=PORT.format(1), _shared=PORT.format(3), commands_only=None)
    assert (builtins.call(hookspecs.monitoring_port), builtins.failures) == (ports, {})


@pytest.mark.parametrize(
    ("source", "where"),
    [
        ("import no_such_module", "import"),
        ("@hookimpl\ndef misspelt(): pass", "import"),
        (PORT.format("1 / 0"), "monitoring_port"),
    ],
)
def test_a_broken_built_in_is_recorded_and_the_others_answer(load, source, where):
    builtins = load(a=source, b=PORT.format(2))
    assert builtins.call(hookspecs.monitoring_port) == [2]
    assert list(builtins.failures) == [("builtin.a", where)]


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
    builtins.instantiate(hookspecs.extend_agent, agent=None)
    await builtins.call_async(hookspecs.closing)
    assert builtins.failures == {("builtin.a", "closing"): "closing raised OSError: not yet"}
    await builtins.call_async(hookspecs.closing)
    assert builtins.failures == {}


@pytest.mark.parametrize(
    ("code", "unwanted"),
    [
        (
            "from dragoman.app import components; from dragoman.config import Settings;"
            "assert not components.load_builtins(Settings()).failures",
            "dragoman_allocator.cel click",
        ),
        ("import dragoman.builtin.monitoring.probe", "asyncio loguru pluggy"),
    ],
    ids=["agent", "probe"],
)
def test_a_process_imports_only_what_it_needs(code, unwanted):
    script = f"{code}\nimport sys; print(*set(sys.argv[1:]) & set(sys.modules))"
    done = subprocess.run([sys.executable, "-c", script, *unwanted.split()], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == ""
