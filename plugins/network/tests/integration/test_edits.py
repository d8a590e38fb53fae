"""An edit applies whole or not at all, harms no other Network, and takes access away at once."""

from dataclasses import dataclass, replace

import pytest

import dragoman_macvlan
from dragoman.kube.client.errors import ServerUnavailable
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import ApiRefused, Fault
from dragoman_kit import generated
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.link_names import ONE_LINK_ANNOTATION
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools.versions import ENTRY_NODES_ANNOTATION
from plugins.network.tests.integration.world import LAN

FIRST, SECOND = "192.0.2.0/24", "198.51.100.0/24"
MOVED = LAN | {"parent": "eth2", "ranges": [SECOND]}
VFS = {"type": "sriov", "parent": "pf0"}
APPLIED = "NotOffered"
"""The reason of a Network in force, because there are no nodes."""


class WithLateWebhook(KubeCluster):
    """The API server accepts the dry run of a class's update, and then refuses the update."""

    def update(self, path, body):
        if body["kind"] == "DeviceClass" and "dryRun" not in path:
            raise ApiRefused("denied by a webhook", status=422)
        return super().update(path, body)


@pytest.mark.parametrize("is_late", [False, True])
async def test_an_edit_whose_class_is_refused_leaves_the_pool_and_no_fragment(world, is_late):
    async with world.controller(cluster_type=WithLateWebhook if is_late else KubeCluster):
        await world.settle(LAN)
        before = world.find("addresspools")
        if not is_late:
            world.api.faults.fail(422, verb="update", path="deviceclasses", count=1000)

        assert (await world.settle(MOVED))["reason"] == "Refused"
        await world.until(lambda: world.subnets() == [FIRST])
        after = world.find("addresspools")
        assert after["metadata"]["annotations"] == before["metadata"]["annotations"]
        if not is_late:
            assert (after, world.parents()) == (before, ["eth1"])


@pytest.mark.parametrize("is_unreadable", [False, True])
async def test_a_class_whose_answer_is_lost_never_gets_the_earlier_pool_back(world, is_unreadable):
    written = []

    class LosesAnswer(KubeCluster):
        def update(self, path, body):
            stored = super().update(path, body)
            if "dryRun" not in path and body["kind"] == "AddressPool":
                written.append(body["spec"]["ranges"][0]["cidr"])
            if "dryRun" not in path and body["kind"] == "DeviceClass":
                raise ServerUnavailable("the connection was reset")
            return stored

        def get(self, path):
            if is_unreadable and written and "deviceclasses" in path:
                raise ServerUnavailable("the connection was reset")
            return super().get(path)

    async with world.controller():
        await world.settle(LAN)
    async with world.controller(cluster_type=LosesAnswer):
        assert (await world.settle(MOVED))["reason"] == APPLIED
    assert written == [SECOND]


async def test_the_pool_is_restored_if_the_server_fails_to_store_the_class(world):
    written = []

    class FailsToStore(KubeCluster):
        def update(self, path, body):
            if "dryRun" not in path and body["kind"] == "DeviceClass":
                raise ServerUnavailable("a webhook is down", status=500)
            if "dryRun" not in path and body["kind"] == "AddressPool":
                written.append(body["spec"]["ranges"][0]["cidr"])
            return super().update(path, body)

    async with world.controller():
        await world.settle(LAN)
    async with world.controller(cluster_type=FailsToStore):
        world.define(MOVED)
        await world.until(lambda: written[:2] == [SECOND, FIRST])


@pytest.mark.parametrize(
    ("mistake", "path"),
    [
        ({"entry": {"mode": "brigde"}}, "spec.entry.mode"),
        ({"parameters": {"spoofCheck": True}}, "spec.parameters.spoofCheck"),
        ({"allowed": {"mtuu": {}}}, "spec.allowed"),
        ({"addressPool": {"netwrk": "blue"}}, "spec.addressPool.netwrk"),
    ],
)
async def test_what_every_node_would_refuse_is_invalid_without_a_node(world, mistake, path):
    async with world.controller():
        ready = await world.settle(LAN | mistake)
        assert (ready["reason"], world.counts()) == ("InvalidSpec", [0, 0, 0])
        assert ready["message"].startswith(path)


@pytest.mark.parametrize(
    ("plural", "key", "before", "after"),
    [
        (
            "addresspools",
            ENTRY_NODES_ANNOTATION,
            {"groupBy": "rack", "groups": [{"values": ["a"], "ranges": [SECOND]}]},
            {},
        ),
        ("deviceclasses", ONE_LINK_ANNOTATION, {}, {"podIfName": "net{n}"}),
    ],
)
async def test_an_edit_removes_an_annotation_that_only_the_earlier_version_has(world, plural, key, before, after):
    async with world.controller():
        await world.settle(LAN | before)
        assert key in world.find(plural)["metadata"]["annotations"]

        await world.settle(LAN | after)
        await world.until(lambda: key not in world.find(plural)["metadata"]["annotations"])


async def test_a_network_does_not_inherit_the_class_of_an_earlier_one_of_its_name(world):
    async with world.controller():
        await world.settle(LAN)
    world.api.delete("networks", "lan")
    world.define(LAN | {"vlna": 7})
    async with world.controller():
        await world.until(lambda: world.counts() == [0, 0, 0])


async def test_an_edit_of_an_older_network_takes_no_range_and_applies_once_that_is_given_up(world):
    async with world.controller():
        await world.settle(LAN)
        await world.settle(LAN | {"parent": "eth3", "ranges": [SECOND]}, "prod")

        ready = await world.settle(MOVED)
        assert ready["reason"] == "AddressesRefused"
        assert "overlaps network prod at 198.51.100.1" in ready["message"]
        assert (world.subnets(), world.parents()) == ([FIRST], ["eth1", "eth3"])

        world.api.delete("networks", "prod")
        await world.until(lambda: world.subnets() == [SECOND])


async def test_a_new_network_keeps_its_rank_while_the_watch_of_fragments_lags(world):
    class LagsBehind(KubeCluster):
        def watch(self, path, changed, stopped):
            def unless_new_fragment(type_, body):
                if body.get("kind") != "ConfigFragment":
                    changed(type_, body)

            super().watch(path, unless_new_fragment, stopped)

    async with world.controller(cluster_type=LagsBehind):
        await world.settle(LAN)
        await world.settle(LAN | {"mtu": 1400})

    created = world.find("networks")["metadata"]["creationTimestamp"]
    ranks = {generated.annotation(body, generated.PRECEDENCE_ANNOTATION) for body in world.api.list("configfragments")}
    assert ranks == {f"{created} lan"}


async def test_a_new_network_on_the_range_of_a_hand_written_pool_gets_no_objects(world):
    world.api.create(generated.address_pool("mine", {"ranges": [{"cidr": FIRST, "start": "192.0.2.200"}]}))
    async with world.controller():
        assert "overlaps AddressPool mine at 192.0.2.200" in (await world.settle(LAN))["message"]
        assert world.counts() == [1, 0, 0]
        assert (await world.settle(LAN | {"exclude": ["192.0.2.200-192.0.2.255"]}))["reason"] == APPLIED


async def test_a_refused_pool_keeps_its_range_from_other_networks_but_not_from_its_rival(world):
    async with world.controller():
        await world.settle(LAN)
        mine = world.api.create(generated.address_pool("mine", {"ranges": [{"cidr": FIRST}, {"cidr": SECOND}]}))
        refused = {"type": "Ready", "status": "False", "reason": "Overlap"}
        world.api.update_status(mine | {"status": {"observedGeneration": 1, "conditions": [refused]}})
    async with world.controller():
        assert (await world.settle(MOVED, "prod"))["reason"] == "AddressesRefused"
        assert (await world.settle(LAN | {"exclude": ["192.0.2.7"]}))["reason"] == APPLIED


async def test_an_edit_that_was_interrupted_and_then_turns_invalid_does_not_claim_to_serve(world):
    async with world.controller():
        await world.settle(LAN)
        old = world.find("deviceclasses")
        await world.settle(MOVED)
    world.api.update(world.find("deviceclasses") | {"spec": old["spec"]})  # as if only the pool had been written
    world.define(MOVED | {"vlna": 7})
    async with world.controller():
        assert (await world.verdict())["message"].endswith("so no new pod starts")


async def test_two_networks_swap_their_ranges_but_not_while_one_of_them_is_refused(world):
    async with world.controller():
        await world.settle(LAN)
        await world.settle(MOVED, "prod")
        world.api.faults.fail(422, verb="update", path="deviceclasses/prod", count=1000)
        world.define(MOVED)
        world.define(LAN, "prod")
        await world.until(
            lambda: [world.ready(name)["reason"] for name in ("lan", "prod")] == ["AddressesRefused", "Refused"]
        )
        assert (world.subnets(), world.subnets("prod")) == ([FIRST], [SECOND])

        world.api.faults.clear()
        await world.until(lambda: (world.subnets(), world.subnets("prod")) == ([SECOND], [FIRST]))


async def test_the_network_that_asked_last_for_a_link_ranks_last_also_after_an_undo(world):
    async with world.controller():
        await world.settle({"type": "macvlan", "parent": "eth1"})
        await world.settle({"type": "macvlan", "parent": "eth2"}, "prod")

        await world.settle({"type": "macvlan", "parent": "eth1", "entry": {"count": 7}})
        await world.until(lambda: [entry["count"] for entry in world.entries()] == [7, 1000])

        for parent in ("eth3", "eth1"):
            await world.settle({"type": "macvlan", "parent": parent})
            await world.until(lambda parent=parent: world.parents() == ["eth2", parent])


@pytest.mark.parametrize(("indexes", "expected"), [("0-1", ["0-1", "0-3", "4-7"]), ("0-5", ["4-7", "0-5", "0-3"])])
async def test_edited_vfs_outrank_their_old_fragment_and_another_network_only_if_they_ask_no_more(
    world, indexes, expected
):
    async with world.controller():
        await world.settle(VFS | {"entry": {"indexes": ["0-3"]}})
        world.allocate("one", world.entries()[0]["name"])
        await world.settle(VFS | {"entry": {"indexes": ["4-7"]}}, "prod")
        await world.settle(VFS | {"entry": {"indexes": [indexes]}})
        await world.until(lambda: [entry["indexes"][0] for entry in world.entries()] == expected)


async def test_only_the_old_fragment_whose_device_a_claim_has_stays(world):
    async with world.controller():
        await world.settle(LAN)
        world.allocate("one", world.entries()[0]["name"])
        for parent in ("eth2", "eth3"):
            await world.settle(LAN | {"parent": parent})
        await world.until(lambda: world.parents() == ["eth1", "eth3"])

        world.api.delete("resourceclaims", "web", "a")
        await world.until(lambda: world.parents() == ["eth3"])


@pytest.mark.variation
@pytest.mark.parametrize(
    ("edit", "remaining"),
    [
        ({"namespaces": ["a", "c"], "parent": "eth2"}, ["a"]),
        ({"namespaces": ["a", "Not a name"], "vlna": 7}, ["a"]),
        ({"namespaces": ["c"], "parent": "eth2"}, []),
        ({"namespaces": []}, []),
        ({"namespaces": None}, []),
    ],
)
async def test_a_removed_namespace_does_not_wait_for_the_rest_of_the_edit(world, edit, remaining):
    async with world.controller():
        await world.settle(LAN | {"namespaces": ["a", "b"]})
    async with world.controller(grace_seconds=3600):
        world.define(LAN | edit)
        await world.until(lambda: world.find("addresspools")["spec"]["namespaces"] == remaining)
        assert world.parameters()["namespaces"] == remaining


def team(*names):
    return {"namespaceSelector": {"matchExpressions": [{"key": "team", "operator": "In", "values": list(names)}]}}


@pytest.mark.variation
@pytest.mark.parametrize(
    ("before", "edit", "remaining"),
    [
        (team("a", "b"), team("a", "c") | {"vlna": 7}, ["a"]),
        (team("a", "b"), {"namespaces": ["a", "c"], "parent": "eth2"}, ["a"]),
        ({"namespaces": ["a", "b"]}, team("a", "c") | {"parent": "eth2"}, ["a"]),
        ({}, team("a") | {"vlna": 7}, ["a"]),
        (team("a", "b"), {"namespaces": ["b"], "namespaceSelector": {"matchLabel": {"team": "a"}}}, ["b"]),
        (team("a", "b"), {"namespaceSelector": {}}, []),
    ],
)
async def test_a_narrowed_selector_does_not_wait_for_the_rest_of_the_edit(world, before, edit, remaining):
    def admitted():
        # Each namespace has its name as the label team.
        rules = [NamespaceAccess.of(fields) for fields in (world.parameters(), world.find("addresspools")["spec"])]
        return [[name for name in "abc" if not rule or rule.admits(name, {"team": name})] for rule in rules]

    async with world.controller():
        await world.settle(LAN | before)
    async with world.controller(grace_seconds=3600):
        world.define(LAN | edit)
        await world.until(lambda: admitted() == [remaining] * 2)
    async with world.controller():
        await world.settle(LAN | team("c"))
        await world.until(lambda: admitted() == [["c"]] * 2)


@pytest.mark.parametrize(("lost", "kind"), [("addresspools", "addresspool"), ("deviceclasses", "deviceclass")])
async def test_an_object_without_its_label_is_named_and_the_other_loses_the_namespace(world, lost, kind):
    def lists():
        return world.parameters()["namespaces"], world.find("addresspools")["spec"]["namespaces"]

    async with world.controller():
        await world.settle(LAN | {"namespaces": ["a", "b"]})
        world.remove_label(lost)

        ready = await world.settle(MOVED | {"namespaces": ["a"]})
        assert f"kubectl label --overwrite {kind} lan " in ready["message"]
        await world.until(lambda: sorted(lists()) == [["a"], ["a", "b"]])
        assert (world.subnets(), world.parents()) == ([FIRST], ["eth1"])


async def test_without_a_pool_and_a_labelled_class_the_fragment_loses_the_namespace(world):
    def listed():
        return generated.annotation(world.api.list("configfragments")[0], "network.dragoman.dev/namespaces")

    dhcp = {"type": "macvlan", "parent": "eth1", "dhcp": True}
    async with world.controller():
        await world.settle(dhcp | {"namespaces": ["a", "b"]})
        labelled = world.find("deviceclasses")["metadata"]["labels"]
        world.remove_label("deviceclasses")
        world.define(dhcp | {"namespaces": ["a"]})
        await world.until(lambda: listed() == "a")

        unlabelled = world.find("deviceclasses")
        world.api.update(unlabelled | {"metadata": unlabelled["metadata"] | {"labels": labelled}})
        await world.until(lambda: (listed(), world.parameters()["namespaces"]) == ("", ["a"]))


async def test_a_namespace_that_is_removed_again_and_again_is_no_fight_with_another_program(world):
    async with world.controller():
        for _ in range(6):
            assert (await world.settle(LAN | {"namespaces": ["a", "b"]}))["reason"] == APPLIED
            world.define(LAN | {"namespaces": ["a"], "vlna": 7})
            await world.until(lambda: world.parameters()["namespaces"] == ["a"])
    assert not world.api.list("events")


async def test_a_fragment_keeps_a_namespace_out_for_as_long_as_the_class_cannot_be_written(world):
    def recorded():
        return FragmentAnnotations(world.api.list("configfragments")[0]).record.access.names

    def listed():
        return generated.annotation(world.api.list("configfragments")[0], "network.dragoman.dev/namespaces")

    dhcp = {"type": "macvlan", "parent": "eth1", "dhcp": True}
    async with world.controller():
        await world.settle(dhcp | {"namespaces": ["a", "b"]})
    async with world.controller(cluster_type=WithLateWebhook):
        world.define(dhcp | {"namespaces": ["a"]})
        await world.until(lambda: listed() == "a" and recorded() == ("a",))
        narrowed = world.api.list("configfragments")

        assert (await world.settle(dhcp | {"namespaces": ["a"], "podIfName": "net1"}))["reason"] == "Refused"
        assert world.api.list("configfragments") == narrowed


async def test_a_check_that_crashes_refuses_its_network_and_stops_no_other(world):
    def check(parameters):
        return [] if parameters.mtu is None else parameters.mtu[0]

    async with world.controller(manager=replace(dragoman_macvlan.plugin, check_parameters=check)):
        ready = await world.settle(LAN | {"mtu": 1400})
        assert ready["reason"] == "InvalidSpec"
        assert "could not be checked" in ready["message"]
        assert "TypeError" in ready["message"]
        assert (await world.settle(MOVED, "prod"))["reason"] == APPLIED


async def test_a_required_parameter_may_be_missing_only_if_claims_can_set_it(world):
    @dataclass(frozen=True, kw_only=True)
    class Own:
        tenant: str

    async with world.controller(manager=replace(dragoman_macvlan.plugin, parameters=Own)):
        assert (await world.settle(LAN))["message"].startswith("spec.parameters.tenant")
        assert (await world.settle(LAN | {"allowed": {"tenant": {}}}))["reason"] == APPLIED


async def test_a_parameter_that_needs_a_vlan_may_lack_it_only_if_claims_can_set_it(world):
    def check(parameters):
        return [Fault("mtu", "needs a vlan")] if parameters.mtu and not parameters.vlan else []

    async with world.controller(manager=replace(dragoman_macvlan.plugin, check_parameters=check)):
        assert (await world.settle(LAN | {"mtu": 1400}))["message"] == "spec.mtu: needs a vlan"
        assert (await world.settle(LAN | {"mtu": 1400, "allowed": {"vlan": {}}}))["reason"] == APPLIED
