"""Decides when ``cni0`` may get a gateway address.

``cni0`` is the bridge of Flannel and other cluster networks. Their CNI plugin fails every pod of the node if the bridge
gets another address before the plugin's own. The plugin runs after a claim's prepare, and before its attach.

``cni0`` is also the default of a Multus definition, so beside Calico or Cilium it is an ordinary bridge. An attach
shows which it is, because a cluster network has added its address by then. The answer is stored for one boot, since
the bridge may have lost all addresses when it is needed.
"""

from collections.abc import Sequence
from ipaddress import ip_interface
from typing import Final, Literal

from dragoman_bridge import _gateways
from dragoman_hookspecs import Context
from dragoman_kit import files
from dragoman_kit.netlink import LinkInfo, Netlink

NAME: Final = "cni0"


class ClusterBridge:
    """What is known about the use of ``cni0`` in this boot. Methods raise ``OSError``."""

    def __init__(self, context: Context) -> None:
        self._path = context.state_dir / "cluster-bridge"
        self._boot_id = context.host.proc / "sys/kernel/random/boot_id"
        self._logger = context.logger

    def observe(self, netlink: Netlink, bridge: LinkInfo, *, has_network_run: bool) -> None:
        """Store whether the cluster network uses the bridge. Once it has, a missing address proves nothing.

        ``has_network_run`` says that its CNI plugin has run since the bridge last lost its addresses.
        """
        if any(_gateways.of_the_node(netlink, bridge)):
            self._store("used")
        elif has_network_run and not self._stored():
            self._store("unused")

    def restorable(self, netlink: Netlink, bridge: LinkInfo, gateways: Sequence[str]) -> Sequence[str]:
        """Return a running pod's gateway addresses that cannot get ahead of the cluster network's own address."""
        # The CNI plugin refuses any other IPv4 address, even if its IPv6 address is still there. It accepts IPv6
        # addresses of other subnets.
        versions = {address.version for address in _gateways.of_the_node(netlink, bridge)}
        if 4 in versions or self._stored() == "unused":
            return gateways
        return [address for address in gateways if ip_interface(address).version in versions]

    def _stored(self) -> str:
        try:
            boot, _, use = self._path.read_text(errors="replace").partition(" ")
        except FileNotFoundError, NotADirectoryError:
            return ""
        return use if boot == self._this_boot() else ""

    def _store(self, use: Literal["used", "unused"]) -> None:
        try:
            if use != self._stored():
                files.write_atomic(self._path, f"{self._this_boot()} {use}".encode())
        except OSError as error:
            self._logger.warning("cannot record whether the cluster network uses bridge %s: %s", NAME, error)

    def _this_boot(self) -> str:
        return self._boot_id.read_text().strip()
