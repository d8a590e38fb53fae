"""Reads pods' links from the kernel, with iproute2, and what Dragoman reports about them."""

import asyncio
import json
import re
from dataclasses import dataclass
from ipaddress import ip_interface
from typing import NamedTuple

from dragoman_kit import netns
from tests.e2e.setups.multus import KEY
from tests.iproute import ip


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


def link_of(trial, pod):
    """Return a running pod's ``net1``, or None if it has none."""
    with netns.opened(str(trial.node.pods.netns(pod))) as handle, netns.entered(handle):
        links, routes = map(json.loads, ip("address show", "route show", options=["-json"]).splitlines())
    link = next((each for each in links if each["ifname"] == "net1"), None)
    if link is None:
        return None

    # The link on the host is the parent of a macvlan link, or a port of the bridge.
    on_host = json.loads(ip("link show", options=["-json"]))
    lower = next((each for each in on_host if each["ifindex"] == link["link_index"]), {})
    parent = lower.get("master") if "link_netnsid" in lower else lower.get("ifname")

    addresses = {f"{each['local']}/{each['prefixlen']}" for each in link["addr_info"] if each["scope"] == "global"}
    prefixes = {str(ip_interface(address).network) for address in addresses}
    gateways = {route["gateway"] for route in routes if route.get("dev") == "net1" and "gateway" in route}
    shape = Shape(frozenset(prefixes), frozenset(gateways), parent, link["mtu"])
    return Link(frozenset(addresses), link["address"], shape)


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
    async def read(cls, trial, pods):
        status, addresses, explained = await asyncio.gather(
            _json(trial, "status", "--cluster"),
            _json(trial, "addresses"),
            _json(trial, "explain", *(f"pod/{pod}" for pod in pods)) if pods else asyncio.sleep(0, {"subjects": []}),
        )
        return cls(status["problems"], addresses, {subject["name"]: subject for subject in explained["subjects"]})

    def advice(self, pod):
        """Return what ``status`` advises for an outdated pod, or "" for any other."""
        named = re.compile(rf"default/{pod}\b")
        outdated = (problem for problem in self.problems if problem["reason"] == "PodsOutdated")
        return " ".join(f"{each['advice']} ({each['message']})" for each in outdated if named.search(each["advice"]))

    def views(self, trial, pod):
        """Return what each report shows of a pod's link: some of ``addresses``, ``mac`` and ``mtu``."""
        body = trial.api.get("pods", pod, "default")
        claim = (body["status"].get("resourceClaimStatuses") or body["spec"]["resourceClaims"])[0]["resourceClaimName"]
        devices = trial.api.get("resourceclaims", claim, "default")["status"].get("devices") or [{}]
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


async def _json(trial, *arguments):
    output = await trial.run(*arguments, "-o", "json")
    assert output.out, output
    return json.loads(output.out)
