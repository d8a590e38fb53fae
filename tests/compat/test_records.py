"""A pool's record through a rollback of the controller to 0.1.9, and the next upgrade."""

import sys
from contextlib import asynccontextmanager

import pytest

from dragoman_kit.annotations import RECORD_ANNOTATION, PoolAnnotations
from dragoman_kit.pools import ipset
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.commits import V0_1_9
from tests.compat.recorders import KINDS
from tests.compat.releases import create_environment
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.objects.addresses import load_balancer
from tests.support import forks

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
NETWORK = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "Network",
    "metadata": {"name": "lan"},
    "spec": {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.240-192.0.2.243/24"]},
}


def pod(name):
    container = {"name": "app", "image": "any", "resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}}
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


@asynccontextmanager
async def controller(harness, python):
    settings, log = harness.node.settings_file, harness.node.folder / "controller.log"
    process = await forks.spawn_daemon(python, settings, ["controller", "--listen=off"], log, {})
    try:
        yield
    finally:
        process.terminate()  # It releases its Lease, so the next one leads at once.
        await process.wait()


async def test_a_record_is_ignored_from_the_start_of_the_old_controller_until_the_next_upgrade(tmp_path):
    released = create_environment(V0_1_9, tmp_path)
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS), deviceManagerConfigs={})
        harness.apply(NETWORK, load_balancer("ingress", "192.0.2.240", "192.0.2.241", "192.0.2.243"), pod("first"))
        await harness.start()

        def pool():
            return harness.api.get("addresspools", "lan")

        def skipped():
            return [ipset.span_text(span) for span in PoolAnnotations(pool()).record.service_addresses.intervals]

        async with controller(harness, sys.executable):
            await harness.running("first")
        assert "192.0.2.242/24" in harness.pod_links("first")["lan"].addresses
        slices, generation = harness.slice_versions(), pool()["metadata"]["generation"]

        # The Network is not edited, so nothing but the record gives 0.1.9 a reason to write the pool.
        harness.api.delete("services", "ingress", "default")
        async with controller(harness, released):
            await harness.until(lambda: not skipped(), "the record is stale")
            harness.apply(pod("second"))
            await harness.running("second")
        assert RECORD_ANNOTATION in pool()["metadata"]["annotations"]

        harness.apply(load_balancer("broker", "192.0.2.242"))
        async with controller(harness, sys.executable):
            await harness.until(lambda: skipped() == ["192.0.2.242"], "the record counts again")
        assert "192.0.2.242/24" in harness.pod_links("first")["lan"].addresses
        assert (harness.slice_versions(), pool()["metadata"]["generation"]) == (slices, generation)
