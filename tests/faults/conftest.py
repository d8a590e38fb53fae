"""Options, fixtures and the summary of times. Collected only where it is named: ``pytest tests/faults``."""

from pathlib import Path

from dragoman.kubelet.environment import prepare_environment

prepare_environment()

HERE = Path(__file__).parent
TARGET = 15.0
"""Seconds within which a fault shows everywhere, and within which it clears."""


def pytest_addoption(parser):
    group = parser.getgroup("faults")
    group.addoption(
        "--on-time", action="store_true", help=f"fail a fault that needs over {TARGET:g} s to show or clear"
    )
    group.addoption("--keep-for", type=float, default=0.0, help="seconds to wait before the fix, so that backoffs grow")
    group.addoption("--signal-timeout", type=float, default=90.0, help="seconds to wait for a fault to show or clear")


def pytest_ignore_collect(collection_path, config):
    named = [Path(word.split("::")[0]).resolve() for word in config.args]
    return None if any(path == HERE or HERE in path.parents for path in named) else True


def pytest_terminal_summary(terminalreporter):
    reports = (report for outcome in ("passed", "failed") for report in terminalreporter.getreports(outcome))
    times = [value for report in reports for name, value in report.user_properties if name == "fault"]
    if times:
        terminalreporter.section(f"seconds to show and to clear (target: {TARGET:g})")
    for name, show, clear in sorted(times, key=lambda each: -max(each[1:])):
        terminalreporter.line(f"{show:6.1f} {clear:6.1f}  {name}", red=max(show, clear) > TARGET)
