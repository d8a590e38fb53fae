"""Settings for all tests of the workspace."""

import gc
import os
import shutil
from pathlib import Path

# Keeps the garbage collector from walking thousands of collected tests again and again.
gc.set_threshold(10_000)

# iproute2's tc and bridge are in the sbin beside ip's folder, which Debian leaves out of an ordinary user's PATH.
if ip := shutil.which("ip"):
    os.environ["PATH"] += f"{os.pathsep}{Path(ip).parent.with_name('sbin')}"


def pytest_collection_finish() -> None:
    """The tests and their modules live as long as the session."""
    gc.freeze()
