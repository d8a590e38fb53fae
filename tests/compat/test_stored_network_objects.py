"""Today's controller takes over what a release generated from Networks, and the agents of both serve the result."""

import pytest

from dragoman_kit.allocated_networks import RECORD_DRIVER
from dragoman_kit.generated import PRECEDENCE_ANNOTATION, annotation
from dragoman_network.translate import DRIVER_LABEL
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.controller import controller, restore_networks
from tests.compat.recorders import KINDS
from tests.compat.releases import create_environment
from tests.compat.stored import NETWORK_OBJECTS, restore, with_either_agent
from tests.e2e.workplace import workplace

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
GENERATED = {"ConfigFragment": "configfragments", "AddressPool": "addresspools", "DeviceClass": "deviceclasses"}
LIMIT = "deviceclass.resource.kubernetes.io/"


def generated(bodies):
    return [body for body in bodies if DRIVER_LABEL in body["metadata"].get("labels", {})]


def without_record(spec):
    """Return a spec without the entry that names a class's Network. Adding that entry is no edit."""
    config = [entry for entry in spec.get("config", ()) if entry["opaque"]["driver"] != RECORD_DRIVER]
    return spec | {"config": config}


def essentials(bodies):
    """Return the spec of each object, and the rank of each fragment, by UID."""
    return {
        body["metadata"]["uid"]: (
            without_record(body["spec"]),
            body["kind"] == "ConfigFragment" and annotation(body, PRECEDENCE_ANNOTATION),
        )
        for body in bodies
    }


def without_owner(claim):
    """Return a claim that stays allocated although its pod is not restored."""
    metadata = {key: value for key, value in claim["metadata"].items() if key != "ownerReferences"}
    consumer = {"apiGroup": "example.com", "resource": "jobs", "name": "other", "uid": "other"}
    return claim | {"metadata": metadata, "status": claim["status"] | {"reservedFor": [consumer]}}


def pod(name, network):
    container = {"name": "app", "image": "any", "resources": {"limits": {LIMIT + network: 1}}}
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


@with_either_agent(NETWORK_OBJECTS)
async def test_no_spec_rank_or_device_changes_and_new_pods_start(stored, agent, tmp_path):
    recorded = generated(body for kind in GENERATED for body in stored.all(kind))
    devices = {device["name"] for part in stored.all("ResourceSlice") for device in part["spec"]["devices"]}
    networks = [body["metadata"]["name"] for body in stored.all("Network")]

    async with workplace() as make:
        # Old fragments are kept only for claims that are older than the edit.
        harness = await make(api=ApiServer(extra=KINDS, now=lambda: 1_700_000_000))
        if agent == "released":
            harness.agent.python = create_environment(stored.commit.partition("/")[0], tmp_path)
        kernel.create_uplinks(["uplink1"])
        restore(harness.api, *recorded, *map(without_owner, stored.all("ResourceClaim")))
        await harness.start()

        restore_networks(harness.api, stored)
        async with controller(harness):
            harness.apply(*(pod(f"new-{name}", name) for name in networks))
            await harness.running(*(f"new-{name}" for name in networks))

            assert [list(harness.pod_links(f"new-{name}")) for name in networks] == [[name] for name in networks]
            assert harness.published().keys() == devices
            present = generated(body for plural in GENERATED.values() for body in harness.api.list(plural))
            assert essentials(present) == essentials(recorded)
