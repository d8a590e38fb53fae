"""``python -m dragoman_testkit.sandbox.demo``: a device's life cycle on one node, shown and checked step by step.

Needs root or user namespaces, but no cluster or hardware. Exits with 0 on success, 1 if a check fails, 2 if the demo
cannot run here, and 130 if it is interrupted.
"""

import signal
import sys

from dragoman.kubelet.environment import prepare_environment
from dragoman_hookspecs import DragomanError
from dragoman_testkit.sandbox import private
lazy from dragoman_testkit.sandbox.demo._run import run


def main() -> int:
    """Run the demo in namespaces of its own; return the exit code."""
    try:
        private.enter()
    except DragomanError as error:
        sys.stderr.write(f"The demo cannot run: {error}\n")
        return 2
    prepare_environment()  # before the first use of `run`, which imports gRPC
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        return run()
    except KeyboardInterrupt:
        return 130
