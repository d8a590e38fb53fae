"""A node enforces the ``namespaceSelector`` of a class or a pool when it first prepares a claim."""

import shutil

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from tests.e2e.setups.boots import new_boot
from tests.e2e.trial import UPLINK
from tests.objects.addresses import address_pool

pytestmark = pytest.mark.variation

BLUE = {"namespaceSelector": {"matchLabels": {"team": "blue"}}}


def label(trial, **labels):
    metadata = {"name": "default", "labels": labels}
    if not any(each["metadata"]["name"] == "default" for each in trial.api.list("namespaces")):
        trial.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    stored = trial.api.get("namespaces", "default")
    trial.api.update(stored | {"metadata": stored["metadata"] | metadata})


async def refused(trial, pod, words):
    await trial.until(lambda: words in str(trial.events(pod)), f"pod {pod} is refused")
    assert trial.phase(pod) == "Pending"


async def test_the_label_decides_for_new_pods_and_a_running_pod_needs_it_no_more(make_trial):
    spec = {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"], **BLUE}
    trial = await make_trial()
    trial.apply(*translate({"metadata": {"name": "lan"}, "spec": spec}, objects.DRIVER).objects)
    label(trial, team="red")
    await trial.start()

    trial.start_pod("web", request=objects.request("net", "lan"))
    await refused(trial, "web", "namespace default may not use lan")
    label(trial, team="blue")
    await trial.running("web")
    await trial.attached("web")

    label(trial)
    trial.start_pod("late", request=objects.request("net", "lan"))
    await refused(trial, "late", "namespace default may not use lan")

    trial.api.faults.fail(403, reason="Forbidden", verb="get", path="/api/v1/namespaces/default", count=1000)
    await refused(trial, "late", "allow get on namespaces")
    trial.api.faults.clear()

    async with trial.node.powered_off():
        new_boot(trial)
        shutil.rmtree(trial.node.state_dir)
    await trial.start()
    await trial.until(lambda: "running" in trial.container("web"), "the pod runs again")
    assert list(trial.pod_links("web")) == ["lan"]


async def test_a_pool_keeps_its_addresses_from_a_claim_that_names_it_through_another_class(make_trial):
    pool = address_pool("blue", "192.0.2.0/24")
    trial = await make_trial()
    trial.apply(pool | {"spec": pool["spec"] | BLUE})
    label(trial, team="red")
    await trial.start()

    trial.start_pod("web", {"addressFrom": {"pool": "blue"}})
    await refused(trial, "web", "does not allow namespace default")
    label(trial, team="blue")
    await trial.running("web")
