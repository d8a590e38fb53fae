"""The LAN of one service: a switch with a cable to each node, an observer on it, and a router before the client."""

from tests.support.iproute import ip

_FOUR_HOURS = 4 * 3600 * 1000
"""Milliseconds for which a common router keeps an ARP entry without checking it."""


class Lan:
    """Its links have the service's name, on the nodes too."""

    def __init__(self, site, name, subnet):
        self.address, self.gateway, self.broadcast = f"{subnet}.53", f"{subnet}.1", f"{subnet}.255"
        self.unplugged = set()
        """The nodes whose cable is out."""
        self.blocked = set()
        """The nodes for which the switch forwards nothing, although they have carrier."""
        self._switch = site.switch
        self._name = name

        ends = {"router": site.router} | {node.name: node.namespace for node in site.nodes}
        self._on_switch(
            f"link add {name} up type bridge",
            f"address add {subnet}.2/24 dev {name}",
            # So each of the observer's questions reaches every pod.
            f"neighbour add {self.address} lladdr ff:ff:ff:ff:ff:ff dev {name}",
            *(
                f"link add {name}-{end} up master {name} type veth peer name {name} netns {namespace.netns.path}"
                for end, namespace in ends.items()
            ),
        )
        for namespace in ends.values():
            with namespace.entered():
                ip(f"link set {name} up")
        with site.router.entered():
            ip(
                f"address add {self.gateway}/24 dev {name}",
                f"ntable change name arp_cache dev {name} base_reachable {_FOUR_HOURS} delay_probe {_FOUR_HOURS}",
            )

    def set_cable(self, node, *, is_in):
        (self.unplugged.discard if is_in else self.unplugged.add)(node)
        self._on_switch(f"link set {self._name}-{node.name} {'up' if is_in else 'down'}")

    def set_forwarding(self, node, *, works):
        (self.blocked.discard if works else self.blocked.add)(node)
        self._set_port(node.name, works)

    def set_router(self, *, works):
        """Disconnect the router or connect it again. It keeps its cache."""
        self._set_port("router", works)

    def reaches(self, node):
        return node.has_power and node not in self.unplugged | self.blocked

    def _set_port(self, end, works):
        self._on_switch(f"link set {self._name}-{end} {f'master {self._name}' if works else 'nomaster'}")

    def _on_switch(self, *commands):
        with self._switch.entered():
            ip(*commands)
