"""Settings for all tests of the workspace."""

import contextlib
import fcntl
import gc
import os
import shutil
from collections.abc import Generator
from pathlib import Path

import pytest

# Keeps the garbage collector from walking thousands of collected tests again and again.
gc.set_threshold(10_000)

# iproute2's tc and bridge are in the sbin beside ip's folder, which Debian leaves out of an ordinary user's PATH.
if ip := shutil.which("ip"):
    os.environ["PATH"] += f"{os.pathsep}{Path(ip).parent.with_name('sbin')}"

# Commands must not find the sandbox of another test, or the developer's.
os.environ["XDG_STATE_HOME"] = os.devnull

# These helpers assert for the tests that call them, so their failures should show the values too.
pytest.register_assert_rewrite("tests.e2e.setups", "tests.e2e.harness", "tests.cluster.fleet.upgrading")


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Keep the garbage collector away from the tests and their modules, which live as long as the session."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    """Let one xdist worker at a time import a file. In a fresh clone it compiles, and the others find the bytecode."""
    if not hasattr(collector.config, "workerinput") or not isinstance(collector, pytest.File | pytest.Directory):
        return (yield)

    handle = os.open(collector.path, os.O_RDONLY)
    try:
        with contextlib.suppress(OSError):  # NFS has no such locks
            fcntl.flock(handle, fcntl.LOCK_EX)
        return (yield)
    finally:
        os.close(handle)


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add ``--require-nft``."""
    parser.addoption("--require-nft", action="store_true", help="fail the tests marked nftables if nft is missing")


def pytest_runtest_setup(item: pytest.Item) -> None:
    """``CI=true`` does not make this a failure, because CI runs plain tox with only the README's programs."""
    if item.get_closest_marker("nftables") and not shutil.which("nft"):
        reason = "the program nft is missing; install nftables"
        if item.config.getoption("--require-nft"):
            pytest.fail(reason, pytrace=False)
        pytest.skip(reason)
