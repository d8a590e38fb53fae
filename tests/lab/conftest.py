"""Fixtures of the lab. Its tests are collected only by ``python -m tests.lab test``, and run only in the guest."""

from __future__ import annotations

import pytest

from tests.lab import hardware
from tests.lab.node import running_lab


def pytest_ignore_collect(config):
    return None if config.inipath and config.inipath.name == "lab.ini" else True


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Add the pods, the agent's log and the kernel's log to a failure."""
    report = yield
    if report.failed and hardware.in_guest():
        if lab := (item.funcargs or {}).get("lab"):
            report.sections.append(("pods", "\n".join(lab.node.describe_pods())))
            report.sections.append(("agent log", "\n".join(lab.agent.log_tail(40))))
        report.sections.append(("kernel log", hardware.sh("dmesg | tail -n 15")))
    return report


@pytest.fixture(scope="session", autouse=True)
def _guest():
    if not hardware.in_guest():
        pytest.exit("lab tests change links, so they only run in the virtual machine: use `tox run -e lab`", 4)
    hardware.reset()


@pytest.fixture(scope="session")
async def session_lab():
    async with running_lab() as lab:
        yield lab


@pytest.fixture
async def lab(session_lab):
    """The node with its agent. Objects, settings and hardware are reset after the test."""
    yield session_lab
    await session_lab.clean()


@pytest.fixture
def nics():
    """The cards, for a test without the agent. They are reset after the test."""
    yield hardware.NICS
    hardware.reset()
