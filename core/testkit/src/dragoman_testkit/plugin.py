"""A pytest plugin for tests marked ``kernel``, which create network namespaces.

If that is not permitted they are skipped with the reason, or fail if ``CI`` is ``true``, so that CI cannot pass without
running them. With ``--user-namespace``, an ordinary user's session runs as root of a user namespace
(user_namespaces(7)).
"""

import contextlib
import functools
import getpass
import os
import shutil
import subprocess
import sys

import pytest

pytest.register_assert_rewrite("dragoman_testkit.bench", "dragoman_testkit.contract")

# The command that runs its further arguments in a user namespace. It creates a network namespace too, because a thread
# that has entered a test's namespace would have no right to return to the machine's. Test servers listen on lo.
_ENTER = ("unshare", "--map-root-user", "--net", "--mount", "sh", "-c", 'ip link set lo up && exec "$@"', "pytest")


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add ``--user-namespace``."""
    text = "not root: run as root of a user namespace, where kernel tests can create network namespaces"
    parser.getgroup("dragoman").addoption("--user-namespace", action="store_true", help=text)


def pytest_configure(config: pytest.Config) -> None:
    """Register the marker."""
    config.addinivalue_line("markers", "kernel: needs network namespaces and real links of the kernel")


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config: pytest.Config) -> None:
    """Re-execute pytest in a user namespace, if that is requested, needed and possible."""
    if config.getoption("--user-namespace") and os.geteuid() != 0 and _may_enter():
        # tox drops this variable. pytest would then take root's temporary folder, and fail if another user owns that.
        with contextlib.suppress(KeyError, OSError):  # a user without a name
            os.environ["LOGNAME"] = getpass.getuser()
        sys.stdout.flush()
        command = (sys.executable, "-m", "pytest", *config.invocation_params.args)
        os.execvp(_ENTER[0], (*_ENTER, *command))  # noqa: S606 - a command of the system, found as a shell would


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Skip a kernel test with the reason, or fail it in CI."""
    if item.get_closest_marker("kernel") is None:
        return
    reason = _obstacle()
    if not reason:
        return

    if os.environ.get("CI") == "true":
        pytest.fail(f"{reason} (with CI=true this is a failure, not a skip)", pytrace=False)
    pytest.skip(reason)


def _may_enter() -> bool:
    """Return whether this Python can run in a user namespace."""
    if shutil.which(_ENTER[0]) is None:
        return False
    # Probe with this interpreter: it may be in another user's folder, which is closed to the root of a user namespace.
    probe = (*_ENTER, sys.executable, "-c", "pass")
    return subprocess.run(probe, capture_output=True, check=False).returncode == 0  # noqa: S603 - fixed words


@functools.cache
def _obstacle() -> str | None:
    """Return why network namespaces cannot be created, or None if they can."""
    from dragoman_kit import netns  # noqa: PLC0415 - pytest would resolve a lazy import in every session

    try:
        os.close(netns.fresh())
    except OSError as error:
        return f"network namespaces cannot be created here: {error.strerror}; run as root, or allow user namespaces"
    return None
