"""Write what Networks and their pods store to ``recorded/``: in use, after an edit, and after a deletion."""

import sys
from contextlib import ExitStack

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.recorders import KINDS, OUTPUT, PLURALS, save_node
from tests.compat.recorders.node import API, start
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace

SECOND_UPLINK = "uplink1"
MACVLAN = {"type": "macvlan", "parent": UPLINK}
NETWORKS = {
    "san": MACVLAN | {"ranges": ["198.18.1.0/24", "2001:db8:1::/64"], "stable": True, "mtu": 1400},
    "edited": MACVLAN | {"ranges": ["198.18.2.0/24"], "namespaces": ["default", "team"]},
    "deleted": MACVLAN | {"ranges": ["198.18.3.0/24"]},
    "checked": {
        "type": "bridge",
        "parent": "cni0",
        "entry": {"create": True},
        "ranges": ["198.18.4.0/24"],
        "parameters": {"gatewayAddresses": ["198.18.4.1/24"], "linkPlugins": {"sourceCheck": {}}},
    },
}
PODS = {"db-0": "san", "db-1": "san", "edited": "edited", "deleted": "deleted", "checked": "checked"}

prepare_environment()


def pod(name, network, *, sidecars=()):
    """Return a pod that joins a Network with the limit. Those of ``san`` are replicas of the StatefulSet ``db``."""
    metadata = {"name": name, "namespace": "default"}
    if network == "san":
        metadata["labels"] = {"statefulset.kubernetes.io/pod-name": name}
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "db", "controller": True}
        metadata["ownerReferences"] = [owner]
    limits = {f"deviceclass.resource.kubernetes.io/{network}": 1}
    containers = [{"name": each, "image": "any"} for each in sidecars]
    containers.append({"name": "app", "image": "any", "resources": {"limits": limits}})
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}}


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    def annotated(plural, key):
        return [each for each in harness.api.list(plural) if key in each["metadata"].get("annotations", {})]

    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS))
        kernel.create_uplinks([SECOND_UPLINK])
        with ExitStack() as stack:
            await harness.start()
            start(stack, sys.executable, "-m", "dragoman", "--config", harness.node.settings_file, "controller")
            for name, spec in NETWORKS.items():
                harness.apply(API | {"kind": "Network", "metadata": {"name": name}, "spec": spec})
            metadata = {"name": "db", "namespace": "default"}
            harness.apply(
                {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": {"replicas": 2}}
            )
            harness.apply(*(pod(name, network) for name, network in PODS.items()))
            await harness.running(*PODS)

            # With a sidecar, 0.1.8 gives the replica a second reservation.
            harness.delete_pod("db-1")
            await harness.ended("db-1")
            harness.apply(pod("db-1", "san", sidecars=["metrics"]))
            await harness.running("db-1")

            edited = harness.api.get("networks", "edited")
            harness.api.update(edited | {"spec": edited["spec"] | {"parent": SECOND_UPLINK}})
            harness.api.delete("networks", "deleted")
            kept = "network.dragoman.dev/kept-for-claims-until"
            await harness.until(lambda: len(annotated("configfragments", kept)) == 2, "old fragments are kept", 300)
            await harness.until(lambda: annotated("addresspools", kept), "the retired pool is kept")
            await harness.settled()
            await harness.agent.kill()
            save_node(harness, OUTPUT / "network-objects", ("networks", "statefulsets", *PLURALS, "resourceslices"))
