"""Creates managers and claims, and inspects the host with iproute2."""

import json
import socket
import subprocess
from pathlib import Path

from dragoman_bridge import BridgeEntry, BridgeParameters, BridgeSettings, plugin
from dragoman_hookspecs import Parameters
from dragoman_testkit.bench import Bench, allocate

GATEWAYS = ("198.51.100.1/24", "2001:db8:1::1/64")


def change(commands):
    """Run ip commands that are separated by semicolons."""
    subprocess.run(["ip", "-batch", "-"], input=commands.replace(";", "\n") + "\n", text=True, check=True)


def ip(arguments):
    return json.loads(subprocess.check_output(["ip", "-json", "-details", *arguments.split()]) or "null")


def port_of(record):
    (port,) = [each for each in ip("link show type veth") if each["ifname"] == port_name(record)]
    return port


def port_name(record):
    """The peer of the link, wherever that is."""
    if record.attached is None:
        return ip(f"link show {record.prepared.target.name}")[0]["link"]
    command = ["nsenter", f"--net={record.netns.path}", "ip", "-json", "link", "show", "type", "veth"]
    (link,) = json.loads(subprocess.check_output(command))
    return socket.if_indextoname(link["link_index"])


def addresses(name):
    return [
        f"{each['local']}/{each['prefixlen']}"
        for each in ip(f"address show {name}")[0]["addr_info"]
        if each["scope"] == "global"
    ]


def sysctl(name):
    return Path("/proc/sys/net", name).read_text().strip()


def manager(folder, **entry):
    return Bench.of(plugin, BridgeSettings(bridges=(BridgeEntry(name="br0", **entry),)), folder, 30)


def claim(bench, number=0, *, common=None, **own):
    parameters = Parameters(pod_if_name="net1", own=BridgeParameters(**own), **(common or {}))
    return allocate(bench.scan().devices[0], parameters, number)
