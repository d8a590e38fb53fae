"""Everything still arrives while a third of all API requests fail."""

import os
import random
import time

import pytest

from dragoman_multus import _sandbox as multus_sandbox
from dragoman_testkit import objects
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS, KINDS
from tests.e2e.harness import UPLINK
from tests.e2e.setups.multus import definition
from tests.objects.addresses import address_pool
from tests.policy import packets
from tests.policy.sites import LAN, app, flows, make_site, pod, policy

pytestmark = [pytest.mark.soak, pytest.mark.nftables]

SEED = int(os.environ.get("DRAGOMAN_BUSY_SEED", "1"))
LIMIT = 240
"""Seconds for everything to arrive. It takes about 60."""
POOLED = "192.0.2.20"
NODES = [f"worker-{number}" for number in range(50)]


def fail_a_third(faults, seed):
    """Fail one of every three requests for each kind, at a random place and in a random way.

    So no request is unlucky for ever, and work that needs five successes in a row never finishes.
    """
    chance = random.Random(seed)
    failures = (
        lambda path: faults.fail(429, path=path, reason="TooManyRequests", retry_after=1),
        lambda path: faults.fail(500, path=path),
        lambda path: faults.lose_answer(path=path),
    )
    for path in (*dict.fromkeys(f"/{kind.plural}" for kind in KINDS if kind.plural != "namespaces"), ""):
        for _ in range(400):
            before = chance.randrange(3)
            faults.spare(path=path, count=before)
            chance.choice(failures)(path)
            faults.spare(path=path, count=2 - before)


def complete_pool(harness):
    """Return the devices that the scheduler can use."""
    specs = [each["spec"] for each in harness.slices()]
    generation = max((spec["pool"]["generation"] for spec in specs), default=0)
    newest = [spec for spec in specs if spec["pool"]["generation"] == generation]
    is_complete = all(spec["pool"]["resourceSliceCount"] == len(newest) for spec in newest)
    return [device for spec in newest for device in spec["devices"]] if is_complete else []


def create_work(site):
    """Create what the agent and the controller are to find at their start."""
    harness, settings = site.harness, site.harness.settings()
    settings["deviceManagerConfigs"]["macvlan"]["ifaces"].append({"name": "many", "parentIfName": UPLINK, "count": 256})
    settings["pluginConfigs"] |= multus_sandbox.SETTINGS["pluginConfigs"]
    harness.configure(**settings)

    for name in NODES:
        harness.apply({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"role": "worker"}}})
    spec = {"nodeSelector": {"matchLabels": {"role": "worker"}}, "spec": {"interleaveDevices": True}}
    config = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": "all"}, "spec": spec}
    one_address = {"cidr": "192.0.2.0/24", "start": POOLED, "end": POOLED}
    harness.apply(
        config, address_pool("lan", one_address), definition("storage", {"type": "macvlan", "master": UPLINK})
    )

    site.label_namespace("default", {})
    site.put(policy("guard", app("server") | {"ingress": [{"from": [app("client")]}]}))
    site.create(pod("server", 10))
    client = pod("client", 20)
    client.addresses[LAN] = []
    site.create(client, {"addressFrom": {"pool": "lan"}})
    client.addresses[LAN] = [POOLED]


async def test_everything_arrives_while_a_third_of_all_requests_fail():
    async with make_site(kinds=EXTRA_KINDS) as site:
        harness, api = site.harness, site.api
        create_work(site)
        fail_a_third(api.faults, SEED)
        await site.start_controller()
        await harness.agent.launch()
        deadline = time.monotonic() + LIMIT

        async def arrives(what, condition):
            await harness.until(condition, what, deadline - time.monotonic())

        def devices(prefix):
            return [device for device in complete_pool(harness) if device["name"].startswith(prefix)]

        def names(plural):
            return {each["metadata"]["name"] for each in api.list(plural)}

        def reported_addresses():
            entries = harness.claim_of("client")["status"].get("devices") or ()
            return [ip for entry in entries for ip in entry.get("networkData", {}).get("ips", ())]

        await arrives("the slices", lambda: len(devices("many")) == 256)
        kind = {"apiVersion": "resource.dragoman.dev/v1alpha1", "kind": "ResourcePoolStatusRequest"}
        harness.apply(kind | {"metadata": {"name": "free"}, "spec": {"driver": objects.DRIVER}})
        await arrives("the pods", lambda: {harness.phase("server"), harness.phase("client")} == {"Running"})
        await arrives("the claim's status", lambda: reported_addresses() == [f"{POOLED}/24"])
        await arrives("the NodeConfigs", lambda: names("nodeconfigs") == set(NODES))
        await arrives("the network's class", lambda: "multus.default.storage" in names("deviceclasses"))
        # The site offers two shared devices, and the network adds its own.
        await arrives("the network's device", lambda: len(complete_pool(harness)) == 256 + 2 + 1)
        requests = "resourcepoolstatusrequests.resource.dragoman.dev"
        await arrives("the answer", lambda: api.list(requests)[0].get("status", {}).get("poolCount") == 1)

        (from_peer, _), (from_outside, _) = flows(20, 10, 80), flows(1, 10, 80)
        assert [site.cluster.allows(from_peer), site.cluster.allows(from_outside)] == [True, False]
        assert not await site.settle([from_peer, from_outside], deadline - time.monotonic())

        # Tainted devices need five slices. Both changes then rewrite slices that exist, and the second creates none.
        packets.run(site.outside, "ip", "link", "set", "lan", "down")
        await arrives("the taints", lambda: sum("taints" in device for device in devices("many")) == 256)
        harness.reload(pools=[{"name": "all", "filter": {}}])
        await arrives("the pool", lambda: sum("pool" in device["attributes"] for device in devices("many")) == 256)
