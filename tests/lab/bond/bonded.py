"""A pod ``app`` with the bond ``bond0``, and a machine on the same hub."""

import asyncio
import json
import re
import signal
from contextlib import asynccontextmanager
from itertools import pairwise
from pathlib import Path

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.lab.node import eventually
from tests.lab.sriov import vfs

ADDRESS, PEER = "192.0.2.9", "192.0.2.1"
PFS = {"net1": "pf0", "net2": "pf1"}
BONDS = {"bond": {"bonds": [{"name": "bond"}]}}
_PEER_NETNS = Path("/run/netns/peer")


async def add_peer(lab):
    await lab.sh(
        f"ip netns add peer; ip link set virt0 netns peer; ip -n peer link set virt0 up;"
        f"ip -n peer address add {PEER}/24 dev virt0"
    )


async def offer_vfs(lab, count=1):
    for pf in PFS.values():
        await asyncio.to_thread(vfs.create, count, pf)
    section = vfs.section(*({"ifName": pf} for pf in PFS.values()))
    await lab.offer(vfs.FIRST, "0000-02-10-0", "bond", deviceManagerConfigs=section | BONDS)


def start(lab, name="app", *, by="pfName", on=PFS, device_class=objects.CLASS, bond_class=None, **bond):
    """Create a pod whose members are the devices with these values of an attribute."""
    requests, configs = [], []
    for member, value in on.items():
        selector = f'device.attributes["{DRIVER}"].?{by}.orValue("") == "{value}"'
        requests.append(objects.request(member, device_class, selectors=[{"cel": {"expression": selector}}]))
        configs.append(objects.config({"podIfName": member}, member))
    selectors = [{"cel": {"expression": objects.manager_is("bond")}}]
    requests.append(objects.request("bond", bond_class or device_class, selectors=selectors))
    parameters = {"podIfName": "bond0", "members": list(on), "addresses": [f"{ADDRESS}/24"]} | bond
    spec = objects.devices(requests, [*configs, objects.config(parameters, "bond")])
    lab.apply(objects.template(name, spec), objects.pod(name, templates={"nic": name}))


async def members(lab, pod="app"):
    """Return the members that the bond can use, each with whether it is active."""
    ports = {
        each["ifname"]: each["linkinfo"]["info_slave_data"] for each in await lab.ip("link show master bond0", pod)
    }
    return {name: data["state"] == "ACTIVE" for name, data in ports.items() if data["mii_status"] == "UP"}


async def warned(lab, reason, text):
    await lab.until(lambda: text in str(lab.events("app", reason)), f"the pod is warned: {text}")


def annotated(lab):
    """Return the entries of Multus's status annotation by interface."""
    annotations = lab.api.get("pods", "app", "default")["metadata"]["annotations"]
    return {each["interface"]: each for each in json.loads(annotations["k8s.v1.cni.cncf.io/network-status"])}


def reported_mac(lab, pod="app"):
    found = (each.get("networkData") or {} for each in lab.claim_of(pod)["status"].get("devices") or ())
    return next((each.get("hardwareAddress") for each in found if each.get("interfaceName") == "bond0"), None)


class Pings:
    """The peer pings the bond, so traffic resumes only once the peer has learnt the bond's new MAC."""

    def __init__(self):
        self.times = []

    async def answered(self, count=25):
        """Wait for further answers, and return the longest pause in seconds since the last call."""
        wanted = len(self.times) + count
        await eventually(lambda: len(self.times) >= wanted, "the bond answers")
        times, self.times = self.times, self.times[-1:]
        return max(later - earlier for earlier, later in pairwise(times))


@asynccontextmanager
async def pinged():
    command = ["nsenter", f"--net={_PEER_NETNS}", "ping", "-n", "-D", "-i", "0.05", ADDRESS]
    process, pings = await asyncio.create_subprocess_exec(*command, stdout=asyncio.subprocess.PIPE), Pings()

    async def read():
        async for line in process.stdout:
            if answer := re.match(rb"\[([0-9.]+)\] 64 bytes", line):
                pings.times.append(float(answer[1]))

    reader = asyncio.create_task(read())
    try:
        await pings.answered()
        yield pings
    finally:
        process.send_signal(signal.SIGINT)
        await process.wait()
        await reader
