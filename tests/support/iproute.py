"""Runs iproute2 in the calling thread's network namespace."""

import subprocess
import time


def ip(*commands, options=()):
    """Run the commands as one batch, and return their output."""
    return subprocess.check_output(["ip", *options, "-batch", "-"], input="\n".join(commands), text=True)


def wait_until_local(*addresses):
    """Even with ``nodad``, a kernel thread sends an IPv6 address's event and adds its route a moment later."""
    deadline = time.monotonic() + 60
    while missing := set(addresses) - set(ip("route show table local type local", options=["-6"]).split()):
        assert time.monotonic() < deadline, f"no local route for {missing}"
        time.sleep(0.01)
