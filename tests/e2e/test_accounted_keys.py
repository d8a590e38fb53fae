"""Generated claims: each key that is written for a device is found in the kernel, or the claim is refused.

What a kind of device takes, and how entries merge, is taken from the manual. ``ip``, ``tc`` and ``/proc`` show
the kernel's state.
"""

import json
import os
import random
import re
import subprocess
from functools import partial
from typing import NamedTuple

import pytest
import yaml

from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.support.iproute import ip

pytestmark = pytest.mark.variation

SEEDS = range(int(os.environ.get("DRAGOMAN_KEY_SEEDS", "3")))
CLAIMS = 40
NICS = [f"nic{number}" for number in range(6)]
MANAGERS = {
    "dummy": {"count": 6, "linkKind": "veth"},
    "netdev": {"selectors": [{"ifNames": NICS}]},
    "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 6}]},
    "bridge": {"bridges": [{"name": "br0"}, {"name": "br1"}]},
}
COMMON = {
    "mtu": [1300, 1400],
    "txQueueLength": [77, 88],
    "allMulticast": [True],
    "gsoMaxSize": [30000, 40000],
    "groMaxSize": [30000, 40000],
    "forwarding": [True, False],
    "rateLimit": [{"egress": 8_000_000}, {"egress": 16_000_000}],
    "interfaceSysctlIPv4": [{"arp_ignore": "1"}, {"arp_ignore": "2"}],
    "interfaceSysctlIPv6": [{"hop_limit": "7"}, {"hop_limit": "8"}],
}
OF_ONE_LINK = ("mac", "addresses", "routes", "neighbours")
"""The keys whose values two links of a pod cannot share."""
BINDING = {"vlan", "portIsolation", "forwarding", "rateLimit"}
SPECIAL = {"vlan": [0, 100, 100], "hairpin": [True], "portIsolation": [True], "driver": ["kernel"]}
TAKES = {
    "dummy": {*COMMON, *OF_ONE_LINK},
    "netdev": {*COMMON, *OF_ONE_LINK, "driver"},
    "macvlan": {*COMMON, *OF_ONE_LINK, "vlan"},
    "bridge": {*COMMON, *OF_ONE_LINK, "vlan", "hairpin", "portIsolation"},
}


class Entry(NamedTuple):
    """Parameters, and the requests and subrequests that they are for."""

    parameters: dict
    requests: set
    of_class: bool = False


class Device(NamedTuple):
    request: str
    manager: str
    interface: str


def parameters(rng):
    written = {key: rng.choice(COMMON[key]) for key in rng.sample(sorted(COMMON), rng.randint(0, 2))}
    if rng.random() < 0.45:
        key = rng.choice(["vlan", *SPECIAL])
        written[key] = rng.choice(SPECIAL[key])
    return written


def parameters_of_one_link(rng, number, selector):
    choices = {
        "mac": f"02:00:00:00:07:{number:02x}",
        "addresses": [f"10.{number}.0.9/24"],
        "routes": [{"destination": f"10.{number}.1.0/24"}],
        "neighbours": [{"address": f"10.{number}.0.1", "mac": "02:00:00:00:08:01"}],
    }
    if objects.manager_is("netdev") in selector:
        del choices["mac"]  # These NICs are veths, which have no other identity.
    return {key: choices[key] for key in rng.sample(sorted(choices), rng.randint(1, len(choices)))}


def generate(rng, name):
    """Return the classes and the template of one claim, and its entries in the order in which they merge."""
    classes = {}
    for index in range(rng.randint(1, 3)):
        selector = " || ".join(map(objects.manager_is, rng.sample(sorted(TAKES), rng.choice([1, 1, 2]))))
        written = parameters(rng) if rng.random() < 0.5 else {}
        locked = {"locked": sorted(written)} if written and rng.random() < 0.3 else {}
        classes[f"{name}-{index}"] = (f"({selector})", written | locked, Entry(written, set(), of_class=True))

    def part(request):
        class_name = rng.choice(sorted(classes))
        classes[class_name][2].requests.add(request)
        parts[request] = {"deviceClassName": class_name, "count": rng.choice([1, 1, 1, 2])}
        return parts[request]

    requests, covered_by, parts = [], {}, {}
    for request in ["a", "b", "c"][: rng.choice([1, 2, 2, 3, 3])]:
        if rng.random() < 0.3:
            covered_by |= {f"{request}/{each}": {f"{request}/{each}"} for each in "xy"}
            covered_by[request] = {f"{request}/x", f"{request}/y"}
            alternatives = [{"name": each, **part(f"{request}/{each}")} for each in "xy"]
            if rng.random() < 0.5:
                alternatives[0]["selectors"] = [{"cel": {"expression": "false"}}]  # so that the second one is chosen
            requests.append({"name": request, "firstAvailable": alternatives})
        else:
            covered_by[request] = {request}
            requests.append({"name": request, "exactly": part(request)})

    entries, configs = [entry for _, _, entry in classes.values()], [objects.config({"podIfName": "net{n}"})]
    for _ in range(rng.randint(0, 2)):
        names = rng.sample(sorted(covered_by), min(rng.randint(0, 2), len(covered_by)))
        entries.append(Entry(parameters(rng), set().union(*(covered_by[each] for each in names or covered_by))))
        configs.append(objects.config(entries[-1].parameters, *names))
    for number, (request, asked) in enumerate(parts.items()):
        if asked["count"] == 1 and rng.random() < 0.6:
            selector, _, _ = classes[asked["deviceClassName"]]
            entries.append(Entry(parameters_of_one_link(rng, number, selector), {request}))
            configs.append(objects.config(entries[-1].parameters, request))
    manifests = [objects.device_class(each, selector, written) for each, (selector, written, _) in classes.items()]
    return [*manifests, objects.template(name, objects.devices(requests, configs))], entries


def devices_of(harness, pod):
    claim, published = harness.claim_of(pod), harness.published()
    entries = claim["status"].get("devices") or ()
    interfaces = {(each["device"], each.get("shareID")): each.get("networkData", {}) for each in entries}
    return [
        Device(
            result["request"],
            published[result["device"]]["attributes"]["deviceManager"]["string"],
            interfaces.get((result["device"], result.get("shareID")), {}).get("interfaceName"),
        )
        for result in harness.results(claim)
    ]


def in_kernel(harness, pod, device):
    """Return the parameters that a link has. Other kinds than a bridge port lack the keys of a port."""

    def read(command):
        return subprocess.check_output(
            ["nsenter", f"--net={harness.node.pods.netns(pod)}", *command.split()], text=True
        )

    def show(command):
        return json.loads(read(f"{command} dev {device.interface}"))

    (link,) = show("ip -j -d address show")
    on_host = {each["ifindex"]: each for each in json.loads(ip("link show", options=["-j", "-d"]))}
    lower = on_host.get(link.get("link_index"), {}).get("linkinfo", {})
    found = {"mtu": link["mtu"], "txQueueLength": link.get("txqlen"), "gsoMaxSize": link["gso_max_size"]}
    found |= {"allMulticast": "ALLMULTI" in link["flags"], "vlan": lower.get("info_data", {}).get("id", 0)}
    found |= {"groMaxSize": link.get("gro_max_size"), "mac": link["address"]}

    names = [("ipv4", "forwarding"), ("ipv4", "arp_ignore"), ("ipv6", "hop_limit")]
    files = [f"/proc/sys/net/{family}/conf/{device.interface}/{name}" for family, name in names]
    forwarding, arp_ignore, hop_limit = read(f"cat {' '.join(files)}").split()
    found["forwarding"] = forwarding == "1"
    found |= {"interfaceSysctlIPv4": {"arp_ignore": arp_ignore}, "interfaceSysctlIPv6": {"hop_limit": hop_limit}}

    addresses = [each for each in link["addr_info"] if each["family"] == "inet"]
    found["addresses"] = [f"{each['local']}/{each['prefixlen']}" for each in addresses]
    routes = [each for each in show("ip -j -4 route show") if each.get("protocol") != "kernel"]
    found["routes"] = [{"destination": each["dst"]} for each in routes]
    neighbours = show("ip -j neighbour show nud permanent")
    found["neighbours"] = [{"address": each["dst"], "mac": each["lladdr"]} for each in neighbours]
    for qdisc in show("tc -j qdisc show"):
        if qdisc["kind"] == "tbf":
            found["rateLimit"] = {"egress": 8 * qdisc["options"]["rate"]}

    if lower.get("info_slave_kind") == "bridge":
        port = lower["info_slave_data"]
        found |= {"hairpin": port["hairpin"], "portIsolation": port["isolated"]}
    return found | ({"driver": "kernel"} if device.manager == "netdev" else {})


def is_for_another_kind(entry, key, devices):
    """The manual's exception: an entry covers several kinds of device, and another one takes the key."""
    if key == "vlan" and entry.parameters[key]:
        return False
    return any(key in TAKES[device.manager] for device in devices if device.request in entry.requests)


def written_for(device, entries):
    return [(entry, key) for entry in entries if device.request in entry.requests for key in entry.parameters]


def missing_keys(harness, pod, entries):
    """Yield the keys that a running pod's devices lack."""
    devices = devices_of(harness, pod)
    for device in devices:
        found, written = in_kernel(harness, pod, device), written_for(device, entries)
        last = {key: entry.parameters[key] for entry, key in written}
        for entry, key in written:
            if key in TAKES[device.manager]:
                is_bound = entry.of_class and key in BINDING
                is_accounted_for = found.get(key) == (entry.parameters[key] if is_bound else last[key])
            else:
                is_overridden = key == "vlan" and not entry.of_class and not last[key]
                is_skipped = is_overridden or is_for_another_kind(entry, key, devices)
                is_accounted_for = is_skipped or found.get(key) == entry.parameters[key]
            if not is_accounted_for:
                yield f"{key} of {device}"


def grounds_for_refusal(devices, entries, manifests):
    """Return the keys that a refusal may name. No VLAN is offered, because a sandbox's kernel may have none."""
    locked = {
        key for each in manifests[:-1] for key in each["spec"]["config"][0]["opaque"]["parameters"].get("locked", ())
    }
    grounds = set()
    for device in devices:
        written = written_for(device, entries)
        of_class = {key: entry.parameters[key] for entry, key in written if entry.of_class}
        for entry, key in written:
            value = entry.parameters[key]
            is_foreign = key not in TAKES[device.manager] and not is_for_another_kind(entry, key, devices)
            is_changed = key in locked | BINDING and of_class.get(key, value) != value
            if is_foreign or is_changed or (key, value) == ("vlan", 100):
                grounds.add(key)
    return grounds


def is_decided(harness, pod):
    if harness.phase(pod) != "Running":
        return bool(harness.events(pod, "FailedPrepare"))
    return all(device.interface for device in devices_of(harness, pod))


@pytest.mark.parametrize("seed", SEEDS)
async def test_each_key_is_read_back_from_the_kernel_or_named_by_a_refusal(make_harness, seed):
    harness = await make_harness(deviceManagerConfigs=MANAGERS)
    wires = [f"link add {nic} up type veth peer name wire-{nic}\nlink set wire-{nic} up" for nic in NICS]
    ip(*wires, "link add br0 up type bridge", "link add br1 up type bridge")
    await harness.start()

    rng, outcomes = random.Random(seed), []
    for pod in (f"pod{number}" for number in range(CLAIMS)):
        manifests, entries = generate(rng, pod)
        harness.apply(*manifests, objects.pod(pod, templates={"nic": pod}))
        await harness.until(partial(is_decided, harness, pod), f"{pod} runs or is refused")

        outcomes.append(harness.phase(pod))
        if harness.phase(pod) == "Running":
            assert list(missing_keys(harness, pod, entries)) == [], yaml.safe_dump_all(manifests)
        else:
            refusal = harness.events(pod, "FailedPrepare")[0]
            grounds = grounds_for_refusal(devices_of(harness, pod), entries, manifests)
            named = set(re.findall(r"(\w+)[.\w]*: ", refusal))
            assert named & grounds, f"{refusal}\n{yaml.safe_dump_all(manifests)}"
        await harness.node.drain()
    assert CLAIMS / 4 < outcomes.count("Running") < CLAIMS, "both outcomes are common"
