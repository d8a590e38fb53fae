"""Settings for all tests of the workspace."""

import gc
import os
import shutil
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


def pytest_collection_finish() -> None:
    """The tests and their modules live as long as the session."""
    gc.freeze()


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
