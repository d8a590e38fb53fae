"""Runs iproute2 in the calling thread's network namespace."""

import subprocess


def ip(*commands, options=()):
    """Run the commands as one batch, and return their output."""
    return subprocess.check_output(["ip", *options, "-batch", "-"], input="\n".join(commands), text=True)
