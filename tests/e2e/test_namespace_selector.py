"""A node enforces the ``namespaceSelector`` of a class or a pool when it first prepares a claim."""

import shutil

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.e2e.setups.boots import new_boot
from tests.objects.addresses import address_pool

pytestmark = pytest.mark.variation

BLUE = {"namespaceSelector": {"matchLabels": {"team": "blue"}}}


def label(harness, **labels):
    metadata = {"name": "default", "labels": labels}
    if not any(each["metadata"]["name"] == "default" for each in harness.api.list("namespaces")):
        harness.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    stored = harness.api.get("namespaces", "default")
    harness.api.update(stored | {"metadata": stored["metadata"] | metadata})


async def refused(harness, pod, words):
    await harness.until(lambda: words in str(harness.events(pod)), f"pod {pod} is refused")
    assert harness.phase(pod) == "Pending"


async def test_the_label_decides_for_new_pods_and_a_running_pod_needs_it_no_more(make_harness):
    spec = {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"], **BLUE}
    harness = await make_harness()
    harness.apply(*translate({"metadata": {"name": "lan"}, "spec": spec}, objects.DRIVER).objects)
    label(harness, team="red")
    await harness.start()

    harness.start_pod("web", request=objects.request("net", "lan"))
    await refused(harness, "web", "namespace default may not use lan")
    label(harness, team="blue")
    await harness.running("web")
    await harness.attached("web")

    label(harness)
    harness.start_pod("late", request=objects.request("net", "lan"))
    await refused(harness, "late", "namespace default may not use lan")

    harness.api.faults.fail(403, reason="Forbidden", verb="get", path="/api/v1/namespaces/default", count=1000)
    await refused(harness, "late", "allow get on namespaces")
    harness.api.faults.clear()

    async with harness.node.powered_off():
        new_boot(harness)
        shutil.rmtree(harness.node.state_dir)
    await harness.start()
    await harness.until(lambda: "running" in harness.container("web"), "the pod runs again")
    assert list(harness.pod_links("web")) == ["lan"]


async def test_a_pool_keeps_its_addresses_from_a_claim_that_names_it_through_another_class(make_harness):
    pool = address_pool("blue", "192.0.2.0/24")
    harness = await make_harness()
    harness.apply(pool | {"spec": pool["spec"] | BLUE})
    label(harness, team="red")
    await harness.start()

    harness.start_pod("web", {"addressFrom": {"pool": "blue"}})
    await refused(harness, "web", "does not allow namespace default")
    label(harness, team="blue")
    await harness.running("web")
