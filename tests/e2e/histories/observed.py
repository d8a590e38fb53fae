"""Reads pods' links from the kernel, with iproute2, and what Dragoman reports about them."""

import asyncio
import json
import re
import socket
import subprocess
from dataclasses import dataclass
from ipaddress import ip_interface
from typing import NamedTuple

from dragoman_kit import netns
from tests.e2e.setups.multus import KEY


class Shape(NamedTuple):
    """What the links of a network's pods have in common. The prefixes show the IP families."""

    prefixes: frozenset[str]
    gateways: frozenset[str]
    parent: str | None
    mtu: int


class Link(NamedTuple):
    addresses: frozenset[str]
    mac: str
    shape: Shape


def link_of(harness, pod):
    """Return a running pod's ``net1``, or None if it has none."""
    with netns.opened(str(harness.node.pods.netns(pod))) as handle, netns.entered(handle):
        links, routes = _read("address show", "route show")
    link = next((each for each in links if each["ifname"] == "net1"), None)
    if link is None:
        return None

    addresses = {f"{each['local']}/{each['prefixlen']}" for each in link["addr_info"] if each["scope"] == "global"}
    prefixes = {str(ip_interface(address).network) for address in addresses}
    gateways = {route["gateway"] for route in routes if route.get("dev") == "net1" and "gateway" in route}
    shape = Shape(frozenset(prefixes), frozenset(gateways), _parent(link), link["mtu"])
    return Link(frozenset(addresses), link["address"], shape)


def _parent(link):
    """Return the parent of a macvlan link, or the bridge of a veth. Listing all links would be interrupted often."""
    try:
        lower = socket.if_indextoname(link["link_index"])
        if link["linkinfo"]["info_kind"] == "macvlan":
            return lower
        ((port,),) = _read(f"link show dev {lower}")
    except OSError, subprocess.CalledProcessError:  # it has just been deleted
        return None
    return port.get("master")


def _read(*commands):
    """Return the JSON of each command. A dump that a change has interrupted may lack entries, and is repeated."""
    while True:
        arguments = ["ip", "-json", "-details", "-batch", "-"]
        done = subprocess.run(arguments, input="\n".join(commands), capture_output=True, text=True, check=False)
        if "Dump was interrupted" not in done.stderr:
            done.check_returncode()
            return [json.loads(line) for line in done.stdout.splitlines()]


def without_prefixes(addresses):
    return {address.partition("/")[0] for address in addresses}


@dataclass(frozen=True)
class Reports:
    """The output of the commands, each run once for all histories."""

    problems: list
    addresses: list
    explained: dict
    """What ``explain`` says, by pod."""

    @classmethod
    async def read(cls, harness, pods):
        status, addresses, explained = await asyncio.gather(
            _json(harness, "status", "--cluster"),
            _json(harness, "addresses"),
            _json(harness, "explain", *(f"pod/{pod}" for pod in pods)) if pods else asyncio.sleep(0, {"subjects": []}),
        )
        return cls(status["problems"], addresses, {subject["name"]: subject for subject in explained["subjects"]})

    def advice(self, pod):
        """Return what ``status`` advises for an outdated pod, or "" for any other."""
        named = re.compile(rf"default/{pod}\b")
        outdated = (problem for problem in self.problems if problem["reason"] == "PodsOutdated")
        return " ".join(f"{each['advice']} ({each['message']})" for each in outdated if named.search(each["advice"]))

    def views(self, harness, pod):
        """Return what each report shows of a pod's link: some of ``addresses``, ``mac`` and ``mtu``."""
        body = harness.api.get("pods", pod, "default")
        claim = (body["status"].get("resourceClaimStatuses") or body["spec"]["resourceClaims"])[0]["resourceClaimName"]
        devices = harness.api.get("resourceclaims", claim, "default")["status"].get("devices") or [{}]
        data = devices[0].get("networkData") or {}
        explained = _net1(self.explained[pod].get("links", ()))
        in_use = [row["address"] for row in self.addresses if row.get("pod") == pod and row["state"] == "InUse"]
        views = {
            "the claim's status": {"addresses": data.get("ips", ()), "mac": data.get("hardwareAddress")},
            "explain": {"addresses": explained.get("addresses", ())} | _mac_and_mtu(explained),
            "addresses": {"addresses": in_use},
        }
        if annotations := body["metadata"].get("annotations"):
            entry = _net1(json.loads(annotations.get(KEY, "[]")))
            views[KEY] = {"addresses": entry.get("ips", ())} | _mac_and_mtu(entry)
        return {name: view | {"addresses": without_prefixes(view["addresses"])} for name, view in views.items()}


def _net1(links):
    return next((link for link in links if link.get("interface") == "net1"), {})


def _mac_and_mtu(link):
    return {"mac": link.get("mac"), "mtu": link.get("mtu")}


async def _json(harness, *arguments):
    output = await harness.run(*arguments, "-o", "json")
    assert output.out, output
    return json.loads(output.out)
