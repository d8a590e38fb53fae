"""Pods with a source check, and a machine that sees what they send."""

import json
import socket
import struct

from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.policy import frames, packets
from tests.policy.frames import arrivals, passing
from tests.support.iproute import ip

OWN4, OWN6, ROUTER = "192.0.2.5", "2001:db8::5", "192.0.2.1"
STATIC = {"podIfName": "net1", "addresses": [f"{OWN4}/24", f"{OWN6}/64"]}
NO_NET_RAW = {"capabilities": {"drop": ["NET_RAW"]}}
CLASSES = {
    "checked": ("macvlan", {}),
    "strict": ("macvlan", {"netRaw": "refuse"}),
    "lenient": ("macvlan", {"netRaw": "allow"}),
    "port": ("bridge", {"addresses": frames.ALLOWANCES["addresses"], "macs": [frames.OTHER_MAC]}),
}


class Wire:
    """Another machine, with the link ``lan`` on the uplink's wire and ``port`` on the bridge."""

    def __init__(self, machine):
        self.path = machine.netns.path
        ip(
            f"link set {UPLINK}-wire netns {self.path} name lan",
            "link add br0 up type bridge",
            f"link add far up master br0 type veth peer port netns {self.path}",
        )
        commands = ["link set lan up", "link set port up", f"address add {ROUTER}/24 dev lan"]
        commands += [f"address add {each}/64 dev lan nodad" for each in ("fe80::1", "2001:db8:7::1")]
        packets.run(self.path, "ip", "-batch", "-", text="\n".join(commands))

    def advertise(self, prefix):
        information = struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 600, 600, 0) + frames.ip(prefix)
        with packets.inside(self.path), socket.socket(socket.AF_INET6, socket.SOCK_RAW, frames.ICMPV6) as sender:
            sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
            sender.sendto(frames.icmp(134, bytes(8) + information), ("ff02::1", 0, 0, socket.if_nametoindex("lan")))


def create(node, name, device_class="checked", parameters=STATIC, security=None, **spec):
    devices = objects.devices([objects.request("net", device_class)], [objects.config(parameters)])
    pod = objects.pod(name, templates={"nic": name})
    pod["spec"]["containers"][0]["securityContext"] = NO_NET_RAW if security is None else security
    pod["spec"] |= spec
    node.apply(objects.template(name, devices), pod)


def link_of(node, name):
    (found,) = json.loads(packets.run(node.node.pods.netns(name), "ip", "-json", "address", "show", "net1"))
    return found


def misjudged(node, name, *allowed, wire="lan", own4=OWN4, **options):
    """Return the frames that arrive although they must not, or the reverse."""
    sent = frames.catalogue(link_of(node, name)["address"], own4, OWN6)
    found = arrivals(sent, (node.node.pods.netns(name), "net1"), (node.wire.path, wire), **options)
    return found ^ passing(sent, *allowed)
