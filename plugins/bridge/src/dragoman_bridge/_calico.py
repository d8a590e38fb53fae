"""Reports that Calico has taken a gateway address for the node's own, which cuts the node off the cluster network.

Calico's default method, ``first-found``, takes the address of the newest link, and looks again every minute. Its choice
shows in an annotation of the Node. With VXLAN it also shows in the tunnel, which needs no API server to read.
"""

import contextlib
import threading
from collections.abc import Iterable, Iterator
from http import HTTPStatus
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_interface

from dragoman_bridge import _gateways
from dragoman_bridge._bridges import Connection
from dragoman_hookspecs import Context, JsonObject, Problem, api_path
from dragoman_kit.controllers import Informer
from dragoman_kit.netlink import Netlink

_TUNNELS = ("vxlan.calico", "vxlan-v6.calico")
_ANNOTATIONS = ("projectcalico.org/IPv4Address", "projectcalico.org/IPv6Address")
_SETTINGS = {4: ("IP_AUTODETECTION_METHOD", "V4"), 6: ("IP6_AUTODETECTION_METHOD", "V6")}
"""For each IP version: calico-node's variable, and how the name of the operator's field ends."""

type _Ip = IPv4Address | IPv6Address


class CalicoCheck:
    """Keeps the problem up to date. It watches the Node only while a claim has a gateway. Thread-safe."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._lock = threading.Lock()
        self._node: Informer[dict[_Ip, str]] | None = None

    def update(self, connections: Iterable[Connection]) -> None:
        """Report or clear the problem, given the connections of all claims."""
        wanted: dict[str, set[str]] = {}
        for connection in connections:
            if connection.own_gateways:
                wanted.setdefault(connection.gateway_link, set()).update(connection.own_gateways)

        with self._lock:
            self._watch_node(needed=bool(wanted))
            # If the kernel cannot be read, the last report stands. The check must not fail the caller's work.
            with contextlib.suppress(OSError):
                self._context.report_problems(list(self._problems(wanted)) if wanted else [])

    def stop(self) -> None:
        """Stop watching the Node."""
        with self._lock:
            self._watch_node(needed=False)

    def _watch_node(self, *, needed: bool) -> None:
        if self._node and (self._node.error or not needed):
            self._node.stop()
            self._node = None
        if needed and self._node is None:
            path = api_path("/api/v1/nodes", fields={"metadata.name": self._context.node_name})
            refusals = (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)
            self._node = Informer(self._context.cluster, path, transform=_annotated, tolerate=refusals)
            self._node.start()

    def _problems(self, wanted: dict[str, set[str]]) -> Iterator[Problem]:
        """Yield a problem for each gateway address that Calico uses. ``wanted`` has the addresses by link."""
        annotated = self._node.get(self._context.node_name) if self._node else None
        with Netlink() as netlink:
            chosen = (annotated or {}) | _of_tunnels(netlink)
            if not chosen:
                return
            for name, addresses in sorted(wanted.items()):
                if link := netlink.link(name):
                    for address in _gateways.added(netlink, link, addresses):
                        if address in chosen:
                            yield _problem(address, name, chosen[address])


def _annotated(node: JsonObject) -> dict[_Ip, str]:
    """Return the addresses that Calico has written into the Node, each with where it stands."""
    annotations = node["metadata"].get("annotations") or {}
    found = {}
    for key in _ANNOTATIONS:
        with contextlib.suppress(ValueError):
            found[ip_interface(annotations.get(key, "")).ip] = f"the Node's annotation {key}"
    return found


def _of_tunnels(netlink: Netlink) -> dict[_Ip, str]:
    """Return the local addresses of Calico's tunnels, each with where it stands."""
    tunnels = filter(None, map(netlink.link, _TUNNELS))
    return {ip_address(link.vxlan_local): f"the local address of {link.name}" for link in tunnels if link.vxlan_local}


def _problem(address: _Ip, link: str, where: str) -> Problem:
    variable, suffix = _SETTINGS[address.version]
    return Problem(
        reason="CalicoUsesGateway",
        message=f"Calico has taken the gateway address {address} on {link} for the node's own address (see {where}), "
        "which cuts this node's pods off from those of other nodes",
        advice=f"set {variable}=kubernetes-internal-ip on calico-node; with Calico's operator, set the Installation's "
        f"calicoNetwork.nodeAddressAutodetection{suffix} to {{kubernetes: NodeInternalIP}}",
        links=(link,),
    )
