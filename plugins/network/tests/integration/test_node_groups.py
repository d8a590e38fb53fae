"""Edits of a Network with groups of nodes, and what the commands say about one."""

import json

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit import generated
from dragoman_kit.pools.versions import SUPERSEDED_ANNOTATION, class_digest
from plugins.network.tests.integration.world import LAN

A = {"values": ["a"], "parent": "eth2", "ranges": ["10.1.0.0/24"]}
B = {"values": ["b"], "parent": "eth3", "ranges": ["10.2.0.0/24"]}


def grouped(*groups):
    return LAN | {"groupBy": "rack", "groups": list(groups)}


def classes_by_parent(world):
    """Return the digest by which the pool knows a pod that is placed now, by the pod's parent."""
    return {entry["parentIfName"]: class_digest(entry["name"], world.parameters()) for entry in world.entries()}


def superseded(world):
    return set(generated.annotation(world.find("addresspools"), SUPERSEDED_ANNOTATION).split())


def ranks(world):
    fragments = world.api.list("configfragments")
    return {
        generated.fragment_entries(body)["macvlan"][0]["parentIfName"]: body["metadata"]["annotations"][
            generated.PRECEDENCE_ANNOTATION
        ]
        for body in fragments
    }


async def test_moving_one_group_supersedes_only_its_pods_and_keeps_only_its_fragment(world):
    async with world.controller():
        await world.settle(grouped(A, B))
        before, earlier_ranks = classes_by_parent(world), ranks(world)
        world.allocate("node-b", next(entry["name"] for entry in world.entries() if entry["parentIfName"] == "eth3"))

        await world.settle(grouped(A, B | {"parent": "eth4", "ranges": ["10.3.0.0/24"]}))
        assert superseded(world) == {before["eth3"]}
        await world.until(lambda: "kubernetes.io/hostname" in json.dumps(world.api.list("configfragments")))
        assert sorted(world.parents()) == ["eth1", "eth2", "eth3", "eth4"]
        assert ranks(world).items() > earlier_ranks.items()

        world.api.delete("resourceclaims", "web", "a")
        await world.until(lambda: sorted(world.parents()) == ["eth1", "eth2", "eth4"])


async def test_a_further_rack_on_the_same_parent_still_serves_the_pods_that_wait(world):
    on_eth2 = {"type": "macvlan", "groupBy": "rack"}
    async with world.controller():
        await world.settle(on_eth2 | {"groups": [A]})
        await world.settle(on_eth2 | {"groups": [A, B | {"parent": "eth2"}]})
        assert (world.subnets(), superseded(world)) == (["10.1.0.0/24", "10.2.0.0/24"], set())


async def test_a_new_group_costs_the_other_nodes_no_rank_and_a_mistake_in_one_changes_nothing(world):
    async with world.controller():
        await world.settle(grouped(A))
        earlier_ranks = ranks(world)
        await world.settle(grouped(A, B))
        await world.until(lambda: len(world.parents()) == 3)
        assert ranks(world).items() > earlier_ranks.items()

        await world.settle(LAN | {"parent": "eth9", "ranges": ["10.9.0.0/24"]}, "other")
        verdict = await world.settle(grouped(A, B | {"parent": "eth4", "ranges": ["10.9.0.0/24"]}))
        assert verdict["reason"] == "AddressesRefused"
        assert sorted(world.parents()) == ["eth1", "eth2", "eth3", "eth9"]


ROUTED = A | {"gateways": ["10.1.0.1"]}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("spec", "finding"),
    [
        (grouped(A, B), ""),
        (grouped(ROUTED) | {"gateways": ["192.0.2.1"], "routes": [{"destination": "default"}]}, ""),
        (grouped(A, B) | {"type": "sriov", "vlan": 7, "vfCount": 4}, ""),
        (grouped(A, B) | {"type": "bridge"}, ""),
        (grouped(ROUTED, B) | {"gateways": ["192.0.2.1"]}, "spec.groups[1].ranges[0]: has no gateway, so its pods"),
        (grouped(A | {"gateways": ["10.1.0.255"]}), "spec.groups[0].gateways: 10.1.0.255 is the broadcast address"),
    ],
)
def test_the_check_reports_in_the_group_that_the_user_wrote(spec, finding):
    body = {"apiVersion": generated.API_VERSION, "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}
    result = CliRunner().invoke(main, ["config", "check", "--strict", "-"], yaml.safe_dump(body))
    assert (result.exit_code, finding in result.output) == (int(bool(finding)), True), result.output
