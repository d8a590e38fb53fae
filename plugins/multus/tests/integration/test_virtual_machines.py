"""A virtual machine to which KubeVirt's webhook has added no IPAMClaim."""

import json

import pytest

from .world import LAN, TEMPLATES

LAUNCHER = {"kubevirt.io": "virt-launcher"}


@pytest.mark.variation
async def test_beside_multus_it_waits_unlike_other_pods_and_otherwise_it_runs_with_a_warning(world):
    world.define(LAN | {"allowPersistentIPs": True})
    referenced = json.dumps([{"name": "lan", "namespace": "default", "ipam-claim-reference": "db.lan"}])
    served = {world.pod("container", "default/lan"), world.pod("db", referenced, labels=LAUNCHER)}
    waiting = world.pod("web", "default/lan@pod0", labels=LAUNCHER)
    async with world.controller(coexist=True):
        await world.until(lambda: "NetworkUnavailable: default/lan has allowPersistentIPs" in world.events("web"))
        await world.until(lambda: set(world.names(TEMPLATES)) == served and world.status())
        assert world.status().startswith("Ready; allowPersistentIPs: virtual machines wait")
        assert "List lan in multus.leftToMultus" in world.events("lan")

    async with world.controller(coexist=False):
        await world.until(lambda: "AddressNotPersistent" in world.events("web") and world.status() == "Ready")
        assert set(world.names(TEMPLATES)) == {*served, waiting}
    assert world.events("container") == world.events("db") == ""


async def test_a_changed_annotation_leads_to_a_migration_or_a_restart(world):
    world.define(LAN | {"allowPersistentIPs": True})
    world.pod("web", "default/lan", labels=LAUNCHER)
    pod = world.api.get("pods", "web", "a")
    referenced = json.dumps([{"name": "lan", "namespace": "default", "ipam-claim-reference": "web.lan"}])
    pod["metadata"]["annotations"]["k8s.v1.cni.cncf.io/networks"] = referenced
    world.api.update(pod)
    async with world.controller(coexist=False):
        await world.until(lambda: "NetworkChangeNeedsNewPod" in world.events("web"))
    assert "has LiveMigrate; otherwise migrate or restart the virtual machine" in world.events("web")


@pytest.mark.parametrize(
    ("keys", "advice", "warned"),
    [
        ({"macspoofchk": True}, "set macAddress", {"web"}),
        ({"ipam": {"type": "dhcp"}}, "let the guest ask for itself", {"web", "with-mac"}),
    ],
)
async def test_it_is_warned_of_what_a_migration_would_break(world, keys, advice, warned):
    world.define({"type": "bridge", "bridge": "br1"} | keys)
    with_mac = json.dumps([{"name": "lan", "namespace": "default", "mac": "02:00:00:00:01:01"}])
    world.pod("container", "default/lan")
    world.pod("with-mac", with_mac, labels=LAUNCHER)
    world.pod("web", "default/lan@pod0", labels=LAUNCHER)
    async with world.controller(coexist=False):
        await world.until(lambda: len(world.names(TEMPLATES)) == 3)
        await world.until(lambda: all(advice in world.events(pod) for pod in warned))
    assert {pod for pod in ("container", "with-mac", "web") if "AddressNotPersistent" in world.events(pod)} == warned
