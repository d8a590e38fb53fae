"""The rules of a pool's ``fixed``, and what the commands say about it."""

import json

import pytest
from click.testing import CliRunner
from hypothesis import given
from hypothesis import strategies as st

from dragoman_addresses import _fixed_checks, _fixed_explainer
from dragoman_addresses._command import command
from dragoman_addresses._explainer import explain_holders
from dragoman_addresses._preview import preview
from dragoman_addresses.spec import read_pool, read_pools
from dragoman_hookspecs import ExplainSubject, InvalidConfig, PreviewChange
from dragoman_kit.pools import ipset
from tests.objects.addresses import address_pool, claim, node_object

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


def workload(kind="Deployment", **spec):
    container = {"resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}}
    template = {"metadata": {"labels": {"app": "hub"}}, "spec": {"containers": [container]}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "hub"}, "spec": {"template": template, **spec}}


def rolling(**values):
    return {"rollingUpdate": values}


@pytest.mark.parametrize(
    ("last", "body", "words"),
    [
        (50, workload(), "could never finish"),
        (52, workload(replicas=3), "could never finish"),
        (53, workload(replicas=4, strategy=rolling(maxUnavailable=0)), "could never finish"),
        (50, workload(replicas=2, strategy={"type": "Recreate"}), "only 1 of the 2 replicas"),
        (50, workload("DaemonSet"), "the others wait"),
        (50, workload("DaemonSet", updateStrategy=rolling(maxSurge=1)), "could never finish"),
        (50, workload(strategy={"type": "Recreate"}), ""),
        (50, workload(strategy=rolling(maxSurge=0)), ""),
        (50, workload(strategy=rolling(maxUnavailable=1)), ""),
        (51, workload(), ""),
        (53, workload(replicas=4), ""),
        (50, workload("StatefulSet"), ""),
        (50, workload() | {"metadata": {"name": "hub", "namespace": "other"}}, ""),
    ],
)
def test_a_rollout_is_named_if_it_could_never_finish(last, body, words):
    sources = _fixed_checks.Sources()
    sources.add([LAN_CLASS])
    pool = read_pool(lan(HUB | {"addresses": [f"192.0.2.50-192.0.2.{last}"]}))

    messages = [fault.message for fault in _fixed_checks.stalls(body, sources, {"lan": pool})]
    assert [words in message for message in messages] == ([True] if words else [])


@pytest.mark.parametrize(("start", "replicas", "pods"), [(0, 3, []), (1, 1, []), (1, 2, ["db-2"]), (5, 1, ["db-5"])])
def test_a_replica_is_named_if_the_first_ordinal_puts_it_beyond_the_list(start, replicas, pods):
    sources = _fixed_checks.Sources()
    sources.add([LAN_CLASS])
    body = workload("StatefulSet", replicas=replicas, ordinals={"start": start}) | {"metadata": {"name": "db"}}

    warnings = _fixed_checks.stalls(body, sources, {"lan": read_pool(lan(DB))})
    assert [warning.message.split()[1] for warning in warnings] == pods


def test_an_item_that_no_pod_can_match_gets_a_warning():
    narrower = HUB | {"podLabels": {"app": "hub", "role": "main"}, "addresses": ["192.0.2.60"]}

    def paths(*items):
        return [fault.path for fault in _fixed_checks.unreachable_items(read_pool(lan(*items, namespaces=["default"])))]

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
    assert not list(_fixed_checks.unreachable_items(pool))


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
    (warning,) = _fixed_checks.unreachable_items(read_pool(lan(HUB, *further)))
    assert (warning.path, words in warning.message) == (f"spec.fixed[{len(further)}]", True), warning


def test_a_diff_names_who_gains_loses_or_waits_for_an_address():
    others = (LAN_CLASS, workload(), claim("web", "192.0.2.50/24", pool="lan"))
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
    (answer,) = (*explain_holders(request), *_fixed_explainer.explain(request))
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
    assert explained(waiting, old, stuck=True) == "its fixed address 192.0.2.50 is in use by pod default/old on node b"
    assert "still has this pod's fixed address" in explained(waiting, old, node_object("b", "Unknown"), stuck=True)


def test_the_list_of_addresses_has_the_fixed_ones_that_no_pod_has():
    dump = json.dumps([lan(HUB, DB), claim("db-0", "192.0.2.10/24", pool="lan", namespace="data")])
    rows = json.loads(CliRunner().invoke(command(None), ["-f", "-", "-o", "json"], input=dump).stdout)
    assert [(row["address"], row["pod"], row["state"]) for row in rows] == [
        ("192.0.2.10", "db-0", "InUse"),
        ("192.0.2.11", "db-1", "Fixed"),
        ("192.0.2.50", "app=hub", "Fixed"),
    ]
