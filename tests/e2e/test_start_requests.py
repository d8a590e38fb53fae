"""The agent's requests to the API server that the start of a pod waits for.

Each of them is one more way for an overloaded server to hold every such pod back. So a change that needs a further
request has to add it to ``WAITS_FOR``. Send it in the background instead if the pod can start without the answer.

The server answers only the requests in the table, and leaves all others open.
"""

import asyncio
import sys
from collections import Counter

import pytest

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert
from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.e2e.harness import UPLINK
from tests.e2e.setups import multus
from tests.objects.addresses import address_pool
from tests.policy import sites, vlan_tags

pytestmark = pytest.mark.variation

CLAIM = {("get", "resourceclaims"): 1}
FIRST_ADDRESS_OF_POOL = {
    ("get", "pods"): 1,  # Is it a virtual machine?
    ("get", "addresspools"): 1,
    ("list", "addresspools"): 1,  # only until the controller has accepted the pool
    ("list", "addressblocks"): 3,  # the node's own, and the neighbours of a new block before and after its creation
    ("create", "addressblocks"): 1,
}
WHEREABOUTS_RANGE = {("get", "ippools"): 1}  # a list, which this server counts as a get because it lacks the kind
NETWORK_STATUS = {("apply", "pods/status"): 1}
OTHER_NETWORK_OF_POLICY = {
    ("list", "pods"): 2,  # Does the policy select the pod? The other list starts the watch of the node's pods.
    ("get", "deviceclasses"): 1,  # Does that Network exist?
}
WAITS_FOR = {
    "no claim": {},
    "static address": CLAIM | {("list", "addresspools"): 1},  # unless the class sets or allows the address
    "numbered name beside a named claim": CLAIM,
    "pool": CLAIM | FIRST_ADDRESS_OF_POOL,
    "namespaceSelector": CLAIM | FIRST_ADDRESS_OF_POOL | {("get", "namespaces"): 1},
    "pool with groups": CLAIM | FIRST_ADDRESS_OF_POOL | {("get", "nodes"): 1},  # In which group is the node?
    "CNI plugin": CLAIM,
    "policy for another Network": CLAIM | OTHER_NETWORK_OF_POLICY,
    "parent with a closed VLAN": CLAIM | {("list", "pods"): 1},  # May it send tags? That waits half a second at most.
    "parent beside one with a closed VLAN": CLAIM,
    "annotation": CLAIM | FIRST_ADDRESS_OF_POOL | WHEREABOUTS_RANGE | NETWORK_STATUS,
}
"""For the first such pod on a node: how many requests of each verb and resource."""

PATH_PARTS = {"namespaces": "/api/v1/namespaces/default", "pods/status": "/pods/web/status"}
REQUEST_TIMEOUT = 10.0
"""The agent's timeout. A pod that takes this long may have waited for a request whose error is ignored."""
IPAM_PLUGIN = """#!/bin/sh\ncat >/dev/null\necho '{"ips": [{"address": "192.0.2.9/24"}]}'\n"""


def manifests(kind):  # noqa: C901, PLR0911 - one for each row of the table
    """Return the objects of a network, and last the pod ``web`` that uses it."""
    match kind:
        case "no claim":
            return [objects.pod("web")]
        case "static address":
            return with_claim({"addresses": ["192.0.2.9/24"]}, "uplink")
        case "numbered name beside a named claim":
            return [*neighbour(), *with_claim({"podIfName": "net{n}"})]
        case "pool":
            return [address_pool("lan", "192.0.2.0/24"), *with_claim({"addressFrom": {"pool": "lan"}})]
        case "namespaceSelector":
            selector = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}
            pool = address_pool("lan", "192.0.2.0/24")
            pool["spec"] |= selector
            device_class = objects.device_class("team", objects.manager_is("dummy"))
            device_class["spec"]["config"] = [
                {"opaque": objects.config(selector | {"addressFrom": {"pool": "lan"}})["opaque"]}
            ]
            return [pool, device_class, *with_claim({}, "team")]
        case "pool with groups":
            ranges = [{"cidr": "192.0.2.0/24"}, {"cidr": "198.51.100.0/24", "group": ["a"]}]
            pool = address_pool("lan", "192.0.2.0/24") | {"spec": {"groupBy": "rack", "ranges": ranges}}
            return [pool, *with_claim({"addressFrom": {"pool": "lan"}})]
        case "CNI plugin":
            return with_claim({"addressFrom": {"cni": "lan"}})
        case "policy for another Network":
            spec = {"type": "macvlan", "parent": UPLINK}
            generated = translate({"metadata": {"name": "lan"}, "spec": spec}, objects.DRIVER).objects
            deny = sites.policy("deny", {"podSelector": {}})
            deny["metadata"]["annotations"] = {"dragoman.dev/policy-for-class": "wan"}
            return [*generated, objects.device_class("wan", "false"), deny, *with_claim({}, "lan")]
        case "parent with a closed VLAN" | "parent beside one with a closed VLAN":
            red = vlan_tags.closed_network("red", "eth9" if "beside" in kind else UPLINK, type="macvlan")
            return [*red, *vlan_tags.open_network("lan", type="macvlan", parent=UPLINK), *with_claim({}, "lan")]
        case "annotation":
            plugin = {"type": "macvlan", "master": UPLINK, "ipam": {"type": "whereabouts", "range": "192.0.2.0/24"}}
            written = [Manifest("file", body) for body in (multus.definition("web", plugin), multus.pod("web"))]
            converted = [body for result in convert(written, Options(driver=objects.DRIVER)) for body in result.objects]
            return sorted(converted, key=lambda body: body["kind"] == "Pod")


def with_claim(parameters, device_class="dummy"):
    spec = objects.devices([objects.request("net", device_class)], [objects.config(parameters)])
    return [objects.template("web", spec), objects.pod("web", templates={"nic": "web"})]


def neighbour():
    """Return a named claim with the link ``net1``, and its pod."""
    spec = objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])
    return [objects.claim("named", spec), objects.pod("neighbour", claims={"nic": "named"})]


async def start_node(make_harness, folder, network, *, has_uplink):
    binary = folder / "ipam"
    binary.write_text(IPAM_PLUGIN)
    binary.chmod(0o755)
    has_policy = any(body["kind"] == "MultiNetworkPolicy" for body in network)
    harness = await make_harness(
        api=ApiServer(extra=sites.KINDS if has_policy else ()),
        pluginConfigs={"cniIpam": {"networks": [{"name": "lan", "binary": str(binary)}]}},
    )
    if has_uplink:
        harness.offer_uplink()
    harness.apply(*network)
    await harness.start()
    await harness.running(*(body["metadata"]["name"] for body in network if body["kind"] == "Pod"))

    # Once a pod with a link runs, the agent has all that it reads only at its own start.
    harness.start_pod("earlier", request=objects.request("net", "dummy"))
    await harness.running("earlier")
    await harness.attached("earlier")

    # A fragment's devices are published after the others. Until then the pod would wait for the scheduler.
    if any(body["kind"] == "ConfigFragment" for body in network):
        await harness.until(lambda: any(map(is_macvlan, harness.published().values())), "the fragment is applied")
    await harness.settled()
    return harness


def is_macvlan(device):
    return device["attributes"]["deviceManager"] == {"string": "macvlan"}


def answer_only(harness, requests):
    for (verb, resource), count in requests.items():
        harness.api.faults.spare(verb=verb, path=PATH_PARTS.get(resource, f"/{resource}"), count=count)
    harness.api.faults.hang(count=sys.maxsize)


def received(harness):
    """Count the requests by verb and resource."""
    counts = Counter()
    for verb, path in harness.api.requests:
        segments = path.split("/")[3 if path.startswith("/api/") else 4 :]
        if len(segments) > 2 and segments[0] == "namespaces":
            segments = segments[2:]
        counts[verb, "/".join(segments[::2])] += 1
    return counts


async def starts_in_time(harness):
    try:
        async with asyncio.timeout(REQUEST_TIMEOUT):
            await harness.running("web")
    except TimeoutError:
        return False
    return True


@pytest.mark.parametrize("kind", WAITS_FOR)
async def test_a_pod_waits_only_for_the_listed_requests(make_harness, tmp_path, kind):
    listed = Counter(WAITS_FOR[kind])
    *network, pod = manifests(kind)

    # A missing entry delays the pod every time, which a busy machine does not.
    for _attempt in range(3):
        harness = await start_node(make_harness, tmp_path, network, has_uplink=kind == "static address")
        before = received(harness)
        answer_only(harness, listed)
        harness.apply(pod)
        has_started = await starts_in_time(harness)
        sent = received(harness) - before
        if has_started:
            break
        await harness.agent.kill()

    assert has_started, f"the pod waits for one of these requests, which are not in the table: {dict(sent - listed)}"
    assert dict(listed - sent) == {}, "the table has requests that are not sent"
