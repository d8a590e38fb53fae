"""The rules of a pool's ``fixed``, and what the commands say about it."""

import json

import pytest
from click.testing import CliRunner
from hypothesis import given
from hypothesis import strategies as st

from dragoman_addresses._command import command
from dragoman_addresses._explainer import explain_holders
from dragoman_addresses._fixed_commands import checks, explainer
from dragoman_addresses._pod_links import Sources
from dragoman_addresses._preview import preview
from dragoman_addresses.model.spec import read_pool, read_pools
from dragoman_hookspecs import Cause, ExplainSubject, InvalidConfig, PreviewChange
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.pools import ipset
from tests.objects.addresses import address_pool, claim, node_object, with_role

RANGE = {"cidr": "192.0.2.0/24", "start": "192.0.2.200", "end": "192.0.2.250"}
HUB = {"namespace": "default", "podLabels": {"app": "hub"}, "addresses": ["192.0.2.50"]}
DB = {"namespace": "data", "statefulSet": "db", "addresses": ["192.0.2.10-192.0.2.11"]}
MAC = "02:00:00:00:00:50"
LAN_CLASS = {
    "kind": "DeviceClass",
    "metadata": {"name": "lan"},
    "spec": {"config": [{"opaque": {"parameters": {"addressFrom": {"pool": "lan"}}}}]},
}


def lan(*fixed, **spec):
    return address_pool("lan", RANGE, "2001:db8::/64", fixed=list(fixed), **spec)


class Objects:
    def __init__(self, *bodies):
        self._bodies = bodies

    def list(self, kind, _namespace=""):
        return [body for body in self._bodies if body["kind"] == kind.kind]


@pytest.mark.parametrize(
    ("items", "path", "words"),
    [
        ([{"addresses": ["192.0.2.50"]}], "[0].namespace", "is missing"),
        ([HUB | {"podLabels": {}}], "[0].podLabels", "every pod"),
        ([HUB | {"addresses": []}], "[0].addresses", "at least one"),
        ([HUB | {"addresses": ["192.0.2.50/24"]}], "[0].addresses[0]", "leave out the prefix length"),
        ([HUB | {"addresses": ["192.0.3.50"]}], "[0].addresses[0]", "192.0.3.50 is not a host's"),
        ([HUB | {"addresses": ["192.0.2.253-192.0.2.255"]}], "[0].addresses[0]", "192.0.2.255 is not a host's"),
        ([DB, HUB | {"addresses": ["192.0.2.11"]}], "[1].addresses[0]", "also in fixed[0]"),
        ([DB | {"mac": MAC}], "[0].mac", "shared by 2 pods"),
        ([HUB | {"mac": "01:00:00:00:00:50"}], "[0].mac", "multicast"),
        ([HUB | {"mac": MAC}, HUB | {"mac": MAC, "addresses": ["192.0.2.9"]}], "[1].mac", "also in fixed[0]"),
        ([HUB | {"addresses": ["2001:db8::1-2001:db8::ffff:ffff:ffff:ffff"]}], "", "at most 1024 addresses"),
    ],
)
def test_a_mistake_is_named_by_its_field(items, path, words):
    with pytest.raises(InvalidConfig) as caught:
        read_pool(lan(*items))
    (fault,) = caught.value.faults
    assert (fault.path, words in fault.message) == (f"spec.fixed{path}", True), fault


@given(st.lists(st.integers(1, 254), min_size=1, max_size=8, unique=True), st.integers(1, 8))
def test_the_nth_replica_has_the_nth_address_of_each_family_and_the_ranges_lack_them(hosts, ipv6_count):
    ipv4, ipv6 = [f"192.0.2.{host}" for host in hosts], [f"2001:db8::{host + 1}" for host in range(ipv6_count)]
    pool = read_pool(lan(DB | {"addresses": [f"{ipv6[0]} - {ipv6[-1]}", *ipv4]}))

    for ordinal in range(9):
        expected = ipv4[ordinal : ordinal + 1] + ipv6[ordinal : ordinal + 1]
        slots = pool.fixed[0].slots_of(ordinal)
        assert [str(ipset.ip(address)) for slot in slots for address in slot.addresses] == expected
        assert not any(pool.assigns(ipset.number(text)) for text in expected)


def test_fixed_addresses_count_in_overlaps_and_a_pool_that_may_overlap_skips_them():
    low = {"cidr": "192.0.2.0/24", "end": "192.0.2.99"}
    refused = read_pools([lan(HUB), address_pool("newer", low)])["newer"]
    assert "at 192.0.2.50; change a range or that fixed address" in refused.message

    shared = read_pools([lan(HUB, allowOverlap=True), address_pool("newer", low, allowOverlap=True)])["newer"]
    assert [shared.assigns(ipset.number(f"192.0.2.{host}")) for host in (50, 51)] == [False, True]


NET_ADMIN = {"securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}


def workload(kind="Deployment", *, container=None, networks=("lan",), **spec):
    limits = {f"deviceclass.resource.kubernetes.io/{name}": 1 for name in networks}
    container = {"name": "app", "resources": {"limits": limits}} | (container or {})
    template = {"metadata": {"labels": {"app": "hub"}}, "spec": {"containers": [container]}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "hub"}, "spec": {"template": template, **spec}}


def rollout(strategy, container=None):
    return workload("Rollout", container=container, strategy=strategy) | {"apiVersion": "argoproj.io/v1alpha1"}


def rolling(**values):
    return {"rollingUpdate": values}


@pytest.mark.parametrize(
    ("last", "body", "words"),
    [
        (50, workload(), ""),
        (50, workload(container=NET_ADMIN), "could never finish"),
        (52, workload(replicas=3), "could never finish"),
        (53, workload(replicas=4, strategy=rolling(maxUnavailable=0)), "could never finish"),
        (50, workload(replicas=2, strategy={"type": "Recreate"}), "only 1 of the 2 replicas"),
        (50, workload("DaemonSet"), "the others wait"),
        (50, workload("DaemonSet", updateStrategy=rolling(maxSurge=1)), "could never finish"),
        (50, workload(container=NET_ADMIN, strategy={"type": "Recreate"}), ""),
        (50, workload(container=NET_ADMIN, strategy=rolling(maxSurge=0)), ""),
        (50, workload(container=NET_ADMIN, strategy=rolling(maxUnavailable=1)), ""),
        (51, workload(), ""),
        (53, workload(replicas=4), ""),
        (50, workload("StatefulSet"), ""),
        (50, rollout({"canary": {}}), ""),
        (50, rollout({"canary": {}}, NET_ADMIN), "use strategy.canary with only maxSurge: 0"),
        (50, rollout({"blueGreen": {}}, NET_ADMIN), "use strategy.canary with only maxSurge: 0"),
        (50, rollout({"canary": {"maxSurge": 0, "trafficRouting": {"istio": {}}}}, NET_ADMIN), "could never finish"),
        (50, rollout({"canary": {"maxSurge": 0, "maxUnavailable": 1}}, NET_ADMIN), ""),
        (50, workload(container=NET_ADMIN) | {"metadata": {"name": "hub", "namespace": "other"}}, ""),
    ],
)
def test_a_rollout_is_named_if_it_could_never_finish(last, body, words):
    sources = Sources()
    sources.add([LAN_CLASS])
    pool = read_pool(lan(HUB | {"addresses": [f"192.0.2.50-192.0.2.{last}"]}))

    messages = [fault.message for fault in checks.stalls(body, sources, {"lan": pool})]
    assert [words in message for message in messages] == ([True] if words else [])


def lan_class(name="lan", manager="macvlan", **parameters):
    selectors = [{"cel": {"expression": f'device.attributes["net.dragoman.dev"].deviceManager == "{manager}"'}}]
    config = [{"opaque": {"parameters": {"addressFrom": {"pool": name}, **parameters}}}]
    return {"kind": "DeviceClass", "metadata": {"name": name}, "spec": {"selectors": selectors, "config": config}}


def with_failover(pool):
    return with_record(pool, PoolRecord(failover_seconds=3))


VFIO_NETWORK = {"kind": "Network", "metadata": {"name": "lan"}, "spec": {"entry": {"driver": "vfio-pci"}}}
RECREATE = {"type": "Recreate"}
APART = workload(replicas=2)
APART["spec"]["template"]["spec"]["affinity"] = {
    "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname"}]}
}


@pytest.mark.parametrize(
    ("pool", "objects", "body", "words"),
    [
        (lan(HUB | {"mac": MAC}), [lan_class()], workload(), ("mac", "Recreate")),
        (lan(HUB), [lan_class()], workload(container=NET_ADMIN), ("NET_ADMIN", "Recreate")),
        (lan(HUB), [lan_class(dhcp=True)], workload(), ("DHCP", "Recreate")),
        (lan(HUB), [lan_class(driver="vfio-pci")], workload(), ("vfio", "Recreate")),
        (lan(HUB), [lan_class(), VFIO_NETWORK], workload(), ("vfio", "Recreate")),
        (lan(HUB), [lan_class(manager="ipvlan")], workload(), ("ipvlan", "podAntiAffinity", "Recreate")),
        (lan(HUB), [lan_class(manager="ipvlan")], workload(strategy={"type": "Recreate"}), ()),
        (lan(HUB), [lan_class()], workload(replicas=2), ("only 1 of the 2", "after an update they run on")),
        (lan(HUB), [lan_class()], workload(replicas=2, strategy=RECREATE), ("only 1 of the 2 replicas can start",)),
        (with_failover(lan(HUB)), [lan_class()], workload(replicas=2), ()),
        (with_failover(lan(HUB)), [lan_class()], workload(strategy=RECREATE), ("despite Recreate", "StatefulSet")),
        (with_failover(lan(HUB)), [lan_class()], workload(replicas=2, strategy=RECREATE), ()),
        (with_failover(lan(HUB)), [lan_class()], workload(container=NET_ADMIN, strategy=RECREATE), ()),
        (lan(HUB), [lan_class()], workload(strategy=RECREATE), ()),
        (with_failover(lan(HUB)), [lan_class()], workload("DaemonSet", updateStrategy=rolling(maxSurge=1)), ()),
        (with_failover(lan(HUB)), [lan_class()], workload(replicas=2, container=NET_ADMIN), ("only 1", "NET_ADMIN")),
        (with_failover(lan(HUB)), [lan_class(manager="ipvlan")], workload(replicas=2), ("podAntiAffinity",)),
        (with_failover(lan(HUB)), [lan_class(manager="ipvlan")], APART, ()),
    ],
)
def test_a_workload_is_named_only_if_its_further_pods_cannot_stand_by(pool, objects, body, words):
    sources = Sources()
    sources.add(objects)
    messages = [fault.message for fault in checks.stalls(body, sources, {"lan": read_pool(pool)})]
    assert [all(word in message for word in words) for message in messages] == [True] * bool(words), messages


def test_a_pod_with_fixed_addresses_on_two_links_cannot_stand_by():
    sources = Sources()
    sources.add([lan_class(), lan_class("wan")])
    wan = address_pool("wan", "198.51.100.0/24", fixed=[HUB | {"addresses": ["198.51.100.50"]}])
    pools = {"lan": read_pool(lan(HUB)), "wan": read_pool(wan)}
    faults = checks.stalls(workload(networks=pools), sources, pools)
    assert ["several links" in fault.message for fault in faults] == [True, True]


@pytest.mark.parametrize(("start", "replicas", "pods"), [(0, 3, []), (1, 1, []), (1, 2, ["db-2"]), (5, 1, ["db-5"])])
def test_a_replica_is_named_if_the_first_ordinal_puts_it_beyond_the_list(start, replicas, pods):
    sources = Sources()
    sources.add([LAN_CLASS])
    body = workload("StatefulSet", replicas=replicas, ordinals={"start": start}) | {"metadata": {"name": "db"}}

    warnings = checks.stalls(body, sources, {"lan": read_pool(lan(DB))})
    assert [warning.message.split()[1] for warning in warnings] == pods


def test_an_item_that_no_pod_can_match_gets_a_warning():
    narrower = HUB | {"podLabels": {"app": "hub", "role": "main"}, "addresses": ["192.0.2.60"]}

    def paths(*items):
        return [fault.path for fault in checks.unreachable_items(read_pool(lan(*items, namespaces=["default"])))]

    assert paths(HUB, narrower, DB) == ["spec.fixed[1]", "spec.fixed[2].namespace"]
    assert paths(narrower, HUB) == []


HUB6 = HUB | {"addresses": ["2001:db8::50"]}


@pytest.mark.parametrize(
    ("items", "slots", "mac"),
    [
        ([HUB, HUB6], ["192.0.2.50 and 2001:db8::50"], None),
        ([HUB6, HUB], ["2001:db8::50 and 192.0.2.50"], None),
        ([HUB | {"mac": MAC}, HUB6], ["192.0.2.50 and 2001:db8::50"], MAC),
        ([HUB | {"mac": MAC}, HUB6 | {"mac": MAC}], ["192.0.2.50 and 2001:db8::50"], MAC),
        (
            [DB, HUB, DB | {"addresses": ["2001:db8::10", "2001:db8::11"]}],
            ["192.0.2.10 and 2001:db8::10", "192.0.2.11 and 2001:db8::11"],
            None,
        ),
    ],
)
def test_an_item_for_each_ip_family_is_merged(items, slots, mac):
    pool = read_pool(lan(*items))

    assert [(str(slot), slot.mac) for slot in pool.fixed[0].slots] == [(slot, mac) for slot in slots]
    assert len(pool.fixed) == len(items) - 1
    assert not list(checks.unreachable_items(pool))


@pytest.mark.parametrize(
    ("further", "words"),
    [
        ([HUB | {"addresses": ["192.0.2.51"]}], "both have IPv4"),
        ([HUB | {"addresses": ["2001:db8::50-2001:db8::51"]}], "numbers of addresses"),
        ([HUB6 | {"mac": MAC}], "differ in mac"),
        ([HUB6 | {"forwarding": True}], "differ in forwarding"),
        ([HUB6, HUB | {"addresses": ["2001:db8::51"]}], "merged with it already"),
    ],
)
def test_an_item_with_the_same_pods_that_is_not_merged_gets_a_warning(further, words):
    (warning,) = checks.unreachable_items(read_pool(lan(HUB, *further)))
    assert (warning.path, words in warning.message) == (f"spec.fixed[{len(further)}]", True), warning


def test_a_diff_names_who_gains_loses_or_waits_for_an_address():
    others = (LAN_CLASS, workload(container=NET_ADMIN), claim("web", "192.0.2.50/24", pool="lan"))
    before, after = Objects(lan(DB), *others), Objects(lan(HUB), *others)
    request = PreviewChange(
        driver="net.dragoman.dev",
        objects_before=before,
        objects_after=after,
        settings_before=None,
        settings_after=None,
        check_settings=lambda _: (),
    )

    lost, gained, kept, stalled = (each.text for each in preview(request))
    assert "no longer fixes 192.0.2.10 for pod data/db-0" in lost
    assert "fixes 192.0.2.50 for a pod of namespace default with app=hub" in gained
    assert "192.0.2.50 (default/web)" in kept
    assert stalled.startswith("Deployment default/hub: a rollout could never finish")


def explained(own, *others, labels=HUB["podLabels"], stuck=False):
    metadata = {"namespace": "default", "name": "hub", "labels": labels, "ownerReferences": []}
    subject = {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "a"}}
    objects = Objects(lan(HUB), own, *others)
    request = ExplainSubject(subject=subject, claims=[own], driver="net.dragoman.dev", objects=objects, stuck=stuck)
    (answer,) = (*explain_holders(request), *explainer.explain(request))
    return answer.text


def test_explain_says_whether_a_running_pod_has_its_fixed_address_or_anothers():
    with_fixed, with_other = (claim("hub", f"192.0.2.{host}/24", pool="lan") for host in (50, 200))
    assert explained(with_fixed).endswith("fixes 192.0.2.50 for this pod")
    assert explained(with_other).endswith("but it has 192.0.2.200")
    assert "cannot start while this pod has it" in explained(with_fixed, labels={})


def test_explain_says_why_an_ownerless_pod_with_a_workloads_labels_uses_the_ranges():
    use = {"podUID": "any", "workload": {"kind": "Deployment", "name": "hub"}, "labels": HUB["podLabels"]}
    spec = {"pool": "lan", "namespace": "default", "owner": {"kind": "FixedAddress", "name": "192.0.2.50"}}
    metadata = {"name": "any", "annotations": {"dragoman.dev/last-use": json.dumps(use)}}
    reservation = {"kind": "AddressReservation", "metadata": metadata, "spec": spec}

    assert "192.0.2.50 is kept for Deployment hub" in explained(claim("hub", "192.0.2.200/24", pool="lan"), reservation)


def test_explain_names_the_pod_or_the_dead_node_that_has_the_address():
    waiting, old = claim("hub", "", pool="lan"), claim("old", "192.0.2.50/24", pool="lan", node="b")
    waiting["status"]["devices"] = []
    assert explained(waiting, old, stuck=True) == "the fixed address 192.0.2.50 is in use by pod default/old on node b"
    assert "still has the fixed address" in explained(waiting, old, node_object("b", "Unknown"), stuck=True)


def deployed(name, revision, node="a", container=None, ready=False):
    """Return a pod of the Deployment hub."""
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"hub-{revision}", "controller": True}
    labels = HUB["podLabels"] | {"pod-template-hash": revision}
    metadata = {
        "namespace": "default",
        "name": name,
        "uid": f"uid-{name}",
        "labels": labels,
        "ownerReferences": [owner],
    }
    spec = workload(container=container)["spec"]["template"]["spec"] | {"nodeName": node}
    status = {"conditions": [{"type": "Ready", "status": str(ready)}]}
    return {"kind": "Pod", "metadata": metadata, "spec": spec, "status": status}


def causes(subject, own, *others, stuck=False):
    objects = Objects(subject, own, *others)
    request = ExplainSubject(
        subject=subject,
        claims=[own],
        driver="net.dragoman.dev",
        objects=objects,
        stuck=stuck,
        workload="Deployment hub",
    )
    answers = (*explain_holders(request), *explainer.explain(request))
    return [f"{each.text}; {each.advice}" for each in answers if isinstance(each, Cause)]


def unprepared(name, **parameters):
    body = claim(name, "192.0.2.50/24", pool="lan", **parameters)
    body["status"]["devices"] = []
    return body


def has_hub(name, role=None, node="b"):
    return with_role(claim(name, "192.0.2.50/24", pool="lan", node=node), role)


@pytest.mark.parametrize(
    ("new", "objects", "why"),
    [
        (deployed("new", "v2", container=NET_ADMIN), [lan(HUB), lan_class()], "NET_ADMIN"),
        (deployed("new", "v2"), [lan(HUB | {"mac": MAC}), lan_class()], "mac"),
        (deployed("new", "v2", node="b"), [lan(HUB), lan_class(manager="ipvlan")], "ipvlan"),
    ],
)
def test_explain_names_the_old_pod_and_recreate_if_the_new_pod_cannot_stand_by(new, objects, why):
    old = deployed("old", "v1", node="b")
    (cause,) = causes(new, unprepared("new"), old, has_hub("old"), has_hub("zother", "standby"), *objects, stuck=True)
    assert all(words in cause for words in ("pod default/old on node b", why, "strategy: Recreate")), cause


def test_explain_does_not_advise_recreate_where_it_would_not_help():
    def waiting(new, old):
        return causes(new, unprepared("new"), old, has_hub("old"), lan(HUB), lan_class(), stuck=True)

    assert waiting(deployed("new", "v2"), deployed("old", "v1")) == []

    (of_replica,) = waiting(deployed("new", "v1"), deployed("old", "v1"))
    terminating = deployed("old", "v1")
    terminating["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    (of_successor,) = waiting(deployed("new", "v2", container=NET_ADMIN), terminating)
    assert ["pod default/old" in each and "Recreate" not in each for each in (of_replica, of_successor)] == [True] * 2


def test_explain_names_the_old_pod_and_recreate_for_a_requested_or_static_address():
    new, old = deployed("new", "v2"), deployed("old", "v1", node="b")
    (requested,) = causes(new, unprepared("new", requestedAddresses=["192.0.2.50"]), old, has_hub("old"), stuck=True)

    own = claim("new", "192.0.2.50/24", attached=False, detectConflicts=True)
    (static,) = causes(new, own, old, claim("old", "192.0.2.50/24", node="b"), stuck=True)
    for cause in (requested, static):
        assert all(words in cause for words in ("192.0.2.50", "pod default/old", "strategy: Recreate")), cause


@pytest.mark.parametrize(
    ("revision", "ready", "may_stall"), [("v2", False, True), ("v2", True, False), ("v1", False, False)]
)
def test_explain_says_for_whom_a_pod_stands_by_and_when_that_can_stall_an_update(revision, ready, may_stall):
    new, old = deployed("new", revision, ready=ready), deployed("old", "v1", node="b")
    (cause,) = causes(new, has_hub("new", "standby", node="a"), old, has_hub("old"), lan(HUB))
    assert all(words in cause for words in ("net1 is a standby for 192.0.2.50", "pod default/old on node b"))
    assert ("Recreate" in cause) == may_stall


@pytest.mark.parametrize("role", ["active", None])
def test_explain_shows_a_holder_its_standbys(role):
    own = has_hub("old", role)
    objects = Objects(lan(HUB), own, has_hub("new", "standby", node="a"))
    request = ExplainSubject(subject=deployed("old", "v1"), claims=[own], driver="net.dragoman.dev", objects=objects)
    assert "on standby: new on node a" in next(explainer.explain(request)).text


def test_the_list_of_addresses_has_the_fixed_ones_that_no_pod_has():
    dump = json.dumps([lan(HUB, DB), claim("db-0", "192.0.2.10/24", pool="lan", namespace="data")])
    rows = json.loads(CliRunner().invoke(command(None), ["-f", "-", "-o", "json"], input=dump).stdout)
    assert [(row["address"], row["pod"], row["state"]) for row in rows] == [
        ("192.0.2.10", "db-0", "InUse"),
        ("192.0.2.11", "db-1", "Fixed"),
        ("192.0.2.50", "app=hub", "Fixed"),
    ]
