"""A Network beside the range of Services, and beside Networks that have its addresses on a wire of another name."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit import generated
from dragoman_kit.networks import RIVALS_ANNOTATION
from dragoman_network.translate import translate
from plugins.network.tests.integration.world import DRIVER, GENERATED, LAN

SERVICES = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "ServiceCIDR",
    "metadata": {"name": "kubernetes"},
    "spec": {"cidrs": ["192.0.0.0/16", "10.96.0.0/12"]},
}
OVER_DNS = LAN | {"ranges": ["10.96.0.0/24"]}
BLUE = LAN | {"addressPool": {"network": "blue"}}
APPLIED = "NotOffered"
"""The reason of a Network in force, because there are no nodes."""


def rivals(world):
    """Return each Network with its rivals, in the order in which nodes rank them."""
    fragments = world.api.list("configfragments")
    ranked = sorted(fragments, key=lambda body: generated.annotation(body, generated.PRECEDENCE_ANNOTATION))
    return [(body["metadata"]["name"].split(".")[1], generated.annotation(body, RIVALS_ANNOTATION)) for body in ranked]


async def test_a_service_range_that_comes_later_refuses_a_network_and_removes_nothing(world):
    async with world.controller():
        await world.settle(OVER_DNS)
        world.allocate("a")
        world.api.create(SERVICES)
        await world.until(lambda: world.ready()["reason"] == "InvalidSpec")
        assert "cluster DNS at 10.96.0.10" in world.ready()["message"]

        assert (await world.settle(OVER_DNS | {"ranges": ["10.96.0.0/16"]}, "new"))["reason"] == "InvalidSpec"
        assert world.counts() == [1, 1, 1]

        world.api.delete("servicecidrs", "kubernetes")
        await world.until(lambda: world.ready()["reason"] == APPLIED)


@pytest.mark.parametrize("status", [403, 404])
async def test_networks_are_served_if_the_service_ranges_cannot_be_read(world, status):
    world.api.faults.fail(status, path="servicecidrs", count=1000)
    async with world.controller():
        assert (await world.settle(LAN))["reason"] == APPLIED


async def test_the_edit_that_takes_the_addresses_of_a_rival_ranks_behind_it(world):
    elsewhere = LAN | {"ranges": ["198.51.100.0/24"]}
    async with world.controller():
        await world.settle(elsewhere)
        await world.settle(BLUE, "blue")
        assert rivals(world) == [("lan", ""), ("blue", "")]

        await world.settle(LAN)
        await world.until(lambda: rivals(world) == [("blue", "lan"), ("lan", "blue")])

        await world.settle(elsewhere)
        await world.until(lambda: rivals(world) == [("blue", ""), ("lan", "")])


@pytest.mark.parametrize("vlan", [{}, {"vlan": 7}])
async def test_rivals_keep_their_ranks_in_the_upgrade_from_pools_that_name_no_link(world, vlan):
    ranks = {"lan": "2020-01-01T00:00:00Z lan", "blue": "2021-01-01T00:00:00Z blue"}
    for name, spec in (("lan", LAN | vlan), ("blue", BLUE | vlan)):
        world.define(spec, name)
        network = translate({"metadata": {"name": name}, "spec": spec}, DRIVER, may_share=False)
        world.api.create(generated.annotated(network.pool, generated.LINK_ANNOTATION, ""))
        world.api.create(generated.annotated(network.links[0].fragment, generated.PRECEDENCE_ANNOTATION, ranks[name]))
        world.api.create(network.device_class)

    async with world.controller():
        await world.until(lambda: sorted(rivals(world)) == [("blue", "lan"), ("lan", "blue")])
    fragments = world.api.list("configfragments")
    assert {generated.annotation(body, generated.PRECEDENCE_ANNOTATION) for body in fragments} == set(ranks.values())


async def test_an_edit_that_moves_vfs_to_the_vlan_of_a_rival_ranks_behind_it(world):
    vfs = {"type": "sriov", "vlan": 7}
    async with world.controller():
        await world.settle(LAN | vfs | {"vlan": 8})
        await world.settle(BLUE | vfs, "blue")
        await world.settle(LAN | vfs)
        await world.until(lambda: rivals(world) == [("blue", "lan"), ("lan", "blue")])


def on(rack):
    return {"nodeSelector": {"matchLabels": {"rack": rack}}}


async def test_networks_on_separate_nodes_are_rivals_only_once_an_edit_joins_their_nodes(world):
    async with world.controller():
        await world.settle(LAN | on("a"))
        await world.settle(BLUE | on("b"), "blue")
        assert rivals(world) == [("lan", ""), ("blue", "")]

        await world.settle(LAN)
        await world.until(lambda: rivals(world) == [("blue", "lan"), ("lan", "blue")])


def check(*specs, more=()):
    head = {"apiVersion": generated.API_VERSION, "kind": "Network"}
    bodies = [head | {"metadata": {"name": f"n{index}"}, "spec": spec} for index, spec in enumerate(specs)]
    return CliRunner().invoke(main, ["config", "check", "-"], yaml.safe_dump_all([*bodies, *more]))


def test_the_check_compares_with_the_service_ranges_in_its_input():
    result = check(LAN, OVER_DNS, more=[SERVICES])
    assert (result.exit_code, result.output.count("range of Services")) == (1, 1)
    assert "Network n1: spec.ranges[0]: 10.96.0.0/24 is in the range of Services" in result.output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("first", "second", "finding"),
    [
        (LAN, BLUE, "fault"),
        (LAN | {"parent": "eth1.7"}, BLUE | {"vlan": 7}, "fault"),
        (LAN | {"addressPool": {"allowOverlap": True}}, BLUE, "fault"),
        (LAN, BLUE | {"parent": "", "selectors": [{"defaultRoute": True}]}, "warning"),
        (LAN | on("a"), BLUE | {"nodeSelector": {"matchLabels": {"zone": "b"}}}, "warning"),
        (LAN | on("a"), BLUE | on("b"), None),
        (LAN, BLUE | {"vlan": 7}, None),
        (LAN, BLUE | {"parent": "eth2"}, None),
        (LAN | {"exclude": ["192.0.2.0/25"]}, BLUE | {"exclude": ["192.0.2.128/25"]}, None),
        (
            LAN | {"addressPool": {"allowOverlap": True}},
            LAN | {"addressPool": {"allowOverlap": True, "network": "blue"}},
            None,
        ),
    ],
)
def test_the_check_finds_two_networks_with_the_same_addresses_on_one_wire(first, second, finding):
    result = check(first, second)
    is_named = "Network n1: spec.ranges: network n0 assigns 192.0.2.1 too" in result.output
    assert (result.exit_code, is_named) == (int(finding == "fault"), bool(finding)), result.output


async def test_a_stored_network_that_is_refused_now_keeps_the_objects_of_its_pods(world):
    # Release 0.1.8 put a default route without a router on the link.
    on_link = [{"destination": "default", "gateway": "0.0.0.0"}]
    earlier = translate({"metadata": {"name": "lan"}, "spec": LAN | {"routes": on_link}}, DRIVER)
    stored = [world.api.create(manifest) for manifest in earlier.objects]
    world.allocate("a", earlier.entries[0])
    async with world.controller():
        verdict = await world.settle(LAN | {"routes": [{"destination": "default"}]})
    assert (verdict["reason"], "new pods still get the last valid version" in verdict["message"]) == (
        "InvalidSpec",
        True,
    )
    assert [body for plural in GENERATED for body in world.api.list(plural)] == stored


@pytest.mark.parametrize(
    ("second", "more", "is_noted"),
    [
        ("10.2.0.0/24", {}, True),
        ("10.2.0.0/24", {"routes": [{"destination": "10.1.0.0/24"}]}, True),
        ("10.2.0.0/24", {"routes": [{"destination": "10.0.0.0/14"}]}, False),
        ("10.2.0.0/24", {"routes": [{"destination": "default", "gateway": "0.0.0.0"}]}, False),
        ("10.2.0.0/24", {"gateways": ["10.1.0.1", "10.2.0.1"]}, False),
        ("10.1.0.100-10.1.0.199/24", {}, False),
    ],
)
def test_groups_without_routes_to_each_other_get_a_note_since_they_may_share_a_wire(second, more, is_noted):
    groups = [{"values": ["a"], "ranges": ["10.1.0.10-10.1.0.99/24"]}, {"values": ["b"], "ranges": [second]}]
    spec = {"type": "macvlan", "parent": "eth1", "groupBy": "rack", "groups": groups} | more
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}
    result = CliRunner().invoke(main, ["config", "check", "--strict", "-"], yaml.safe_dump(body))
    assert (result.exit_code, "seeks the other groups on its own wire" in result.output) == (0, is_noted)
