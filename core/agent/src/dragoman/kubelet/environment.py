"""Environment variables for gRPC. This module does not import gRPC, because they must be set first."""

import os
from typing import Final

GRPC_ENVIRONMENT: Final = {
    # Its fork handlers log a line for every fork of a process with a server, and nothing here forks to serve.
    "GRPC_ENABLE_FORK_SUPPORT": "false",
    # Its C++ core bypasses the agent's log and writes to standard error, so limit it to errors.
    "GRPC_VERBOSITY": "ERROR",
}


def prepare_environment() -> None:
    """Set the variables that are not set. Call it at the start of the process, before anything imports ``grpc``."""
    for name, value in GRPC_ENVIRONMENT.items():
        os.environ.setdefault(name, value)
