"""The wires on which a Network's probe has to work. Kernels give all answers, so none is late on a busy machine.

The node's link ``data0`` leads to a switch, which is a bridge with a namespace on each further port::

    machines    has the taken addresses
    router      serves DHCP, and may answer for every address
    cache       stands for the switch's own answers
"""

import contextlib
import itertools
from pathlib import Path

from dragoman_testkit import netns
from tests.policy import packets
from tests.support.iproute import ip, wait_until_local

_PORTS = ("machines", "router", "cache")


class Wire:
    """A switch that forwards everything."""

    def __init__(self, stack: contextlib.ExitStack):
        self.switch = stack.enter_context(netns.pod())
        self.hosts = {port: stack.enter_context(netns.pod()) for port in _PORTS}
        self._numbers = itertools.count()

        ip(f"link add data0 up type veth peer name node netns {self.switch.netns.path}")
        with self.switch.entered():
            ip("link add switch up type bridge mcast_snooping 0", "link set node up master switch")
            for port, host in self.hosts.items():
                ip(f"link add {port} up master switch type veth peer name eth0 netns {host.netns.path}")
        for host in self.hosts.values():
            with host.entered():
                # Each link answers only for its own addresses, so that it can stand for one machine.
                if host is not self.hosts["router"]:
                    Path("/proc/sys/net/ipv4/conf/all/arp_ignore").write_text("1")
                ip("link set lo up", "link set eth0 up")
        with self.hosts["router"].entered():
            ip("address add 192.0.2.1/24 dev eth0")

    def add_subnet(self, subnet):
        """Prepare for the probes in a subnet."""

    def add_machine(self, address, mac):
        """Connect a machine that has an address."""
        self._answer("machines", address, mac)

    def add_former_machine(self, address, mac):
        """Leave behind what a machine or pod leaves that has had an address."""

    def _answer(self, port, address, mac):
        link = f"host{next(self._numbers)}"
        with self.hosts[port].entered():
            ip(f"link add link eth0 name {link} address {mac} up type macvlan")
            if address.version == 4:
                ip(f"address add {address} dev {link}")
            else:
                ip(f"address add {address} dev {link} nodad")
                wait_until_local(str(address.ip))


class LossyWire(Wire):
    """A switch that loses every other request for a machine's address, beginning with the first."""

    def add_machine(self, address, mac):
        super().add_machine(address, mac)
        if address.version == 4:
            request = f"arp daddr ip {address.ip}"
        else:
            request = f"icmpv6 type nd-neighbor-solicit @th,64,128 {int(address.ip):#x}"
        chain = "type filter hook ingress device node priority 0"
        rules = f"table netdev losses {{ chain node {{ {chain}; {request} numgen inc mod 2 0 drop; }}; }}"
        packets.run(self.switch.netns.path, "nft", "-f", "-", text=rules)


class ProxiedWire(Wire):
    """A router answers for every address, as in a cloud."""

    def add_subnet(self, subnet):
        with self.hosts["router"].entered():
            if subnet.version == 4:
                ip(f"route add local {subnet} dev lo")
                return
            for name, value in {
                "conf/eth0/forwarding": 1,
                "conf/eth0/proxy_ndp": 1,
                "neigh/eth0/proxy_delay": 0,
            }.items():
                Path("/proc/sys/net/ipv6", name).write_text(str(value))
            ip(*(f"neighbour add proxy {address} dev eth0" for address in subnet.hosts()))


class CachingWire(Wire):
    """A switch with ARP suppression (RFC 9161). It answers broadcasts from its cache, and forwards only unicasts."""

    def __init__(self, stack):
        super().__init__(stack)
        with self.switch.entered():
            ip("link set cache type bridge_slave learning off flood off")
            ip("link set machines type bridge_slave bcast_flood off mcast_flood off")

    def add_machine(self, address, mac):
        super().add_machine(address, mac)
        self._answer("cache", address, mac)

    def add_former_machine(self, address, mac):
        self._answer("cache", address, mac)
