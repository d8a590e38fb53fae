"""The network between the machines of a cluster."""

from tests.cluster.harness.machines.machine import Machine
from tests.cluster.harness.tools import run

MANAGEMENT = "node0"
"""The link with a node's own address, over which it reaches the API server."""
UPLINKS = ("uplink0", "uplink1")


class Switch(Machine):
    """One bridge for each of these links, with the link's name. A test can put a gateway or a DHCP server on it."""

    def power_on(self) -> None:
        super().power_on()
        for index, name in enumerate((MANAGEMENT, *UPLINKS)):
            # Without an address of its own, a bridge takes that of one of its ports.
            self.ip(f"link add {name} up address {mac(255, index)} type bridge mcast_snooping 0")

    def plug(self, machine: Machine, number: int) -> None:
        """Give a machine its links. They keep their MAC addresses over reboots, as cards do."""
        for index, name in enumerate((MANAGEMENT, *UPLINKS)):
            # The kernel removes the links of the previous boot some time after its last process.
            self.run("ip", "link", "delete", port(name, number), check=False)
            peer = f"name {name} address {mac(number, index)} netns {machine.spaces.pid}"
            # Not with self.ip(): the machine's process id means nothing in the switch's PID namespace.
            with self.spaces.network():
                run(["ip", *f"link add {port(name, number)} up master {name} type veth peer {peer}".split()])
            machine.ip(f"link set {name} up")

    def connect(self, link: str, number: int, *, connected: bool) -> None:
        """Forward a port's frames, or drop them silently. The link keeps its carrier."""
        self.ip(f"link set {port(link, number)} {f'master {link}' if connected else 'nomaster'}")


def mac(number: int, index: int) -> str:
    return f"02:77:00:00:{number:02x}:{index:02x}"


def port(link: str, number: int) -> str:
    """Return the name of the switch's end of a machine's link."""
    return f"{link}-{number}"
