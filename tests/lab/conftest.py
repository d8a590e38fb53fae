"""Fixtures of the lab. Its tests are collected only by ``python -m tests.lab test``, and run only in the guest."""

import compileall

import pytest

from dragoman_testkit import objects
from tests.compat.commits import LAST
from tests.lab import hardware, rdma
from tests.lab.node import running_lab


def pytest_ignore_collect(config):
    return None if config.inipath and config.inipath.name == "lab.ini" else True


def pytest_collection_finish(session):
    """Install and compile the last release while collecting on the host. That would take minutes in the guest."""
    needs_release = any("last_release" in item.fixturenames for item in session.items)
    if needs_release and not hardware.in_guest():
        compileall.compile_dir(_released_packages(), quiet=1)


def _released_packages():
    from tests.compat.releases import packages_of  # noqa: PLC0415 - few tests need it, and imports are slow

    return packages_of(LAST)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Show a failure at once, as the run may take minutes more, with the pods, the agent's log and the kernel's."""
    report = yield
    if report.failed and hardware.in_guest():
        lines = [report.longreprtext]
        if lab := (item.funcargs or {}).get("lab"):
            lines += ["-- pods", *lab.node.describe_pods(), "-- agent", *lab.agent.log_tail(30)]
        lines += ["-- kernel", hardware.sh("dmesg | tail -n 10")]
        item.config.get_terminal_writer().line("\n" + "\n".join(lines))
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


@pytest.fixture
def last_release():
    """The variables with which a new interpreter runs the last release. It shares the other libraries' bytecode."""
    return {"PYTHONPATH": str(_released_packages()), "DRAGOMAN_BLOCKED_PLUGINS": '["dragoman-testkit"]'}


@pytest.fixture
async def roce(lab):
    """Software RoCE devices on virt0 and virt1, and the class ``rdma`` that allows their use."""
    with rdma.rdma_devices(exclusive=False):
        pass  # The modules stay loaded in that mode.
    await lab.sh("for link in virt0 virt1; do rdma link add rxe_$link type rxe netdev $link; done")
    lab.apply(objects.device_class("rdma", parameters={"parentRdma": True}))
