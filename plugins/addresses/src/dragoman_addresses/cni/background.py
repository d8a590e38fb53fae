"""Runs a CNI IPAM plugin's ADD in the background, for a plugin such as ``dhcp`` that needs the link in the pod.

Such a plugin waits for the network, which can take longer than a hook may. The link stays up meanwhile.
"""

import threading

from dragoman_addresses.cni.journal import Journal
from dragoman_addresses.cni.protocol import Invocation
from dragoman_hookspecs import AssignedAddresses, DeviceError

_FIRST_RETRY, _LAST_RETRY = 1.0, 30.0


class BackgroundAdd(threading.Thread):
    """A thread that repeats ADD until it succeeds or is cancelled. ``problem`` says why there is no ``result`` yet."""

    def __init__(self, journal: Journal, invocation: Invocation, netns: str) -> None:
        super().__init__(name="cni add", daemon=True)
        self.result: AssignedAddresses | None = None
        self.problem = (
            f"{invocation} has no address for {invocation.interface} yet; the link stays up meanwhile. A spanning-tree "
            "port forwards after 30 to 50 s; if it takes longer, check the cable, the VLAN and the server"
        )
        self._journal = journal
        self._invocation = invocation
        self._netns = netns
        self._cancelled = threading.Event()

    def run(self) -> None:
        """Try with a growing delay."""
        delay = _FIRST_RETRY
        while True:
            try:
                self.result = self._journal.run_add(self._invocation, self._netns, self._cancelled)
            except (DeviceError, OSError) as error:
                self.problem = f"{error}; it is tried again"
            if self.result is not None or self._cancelled.wait(delay):
                return
            delay = min(delay * 2, _LAST_RETRY)

    def cancel(self) -> None:
        """Kill a running ADD and wait for the thread. DEL is left to the caller."""
        self._cancelled.set()
        self.join()
