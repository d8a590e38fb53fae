"""The annotations of fragments and pools are stored formats, so the tests spell them out."""

import json

import pytest

from dragoman_kit.annotations import (
    FragmentAnnotations,
    FragmentRecord,
    PoolAnnotations,
    PoolRecord,
    ServedClass,
    with_record,
)
from dragoman_kit.annotations._record import with_fields_of, with_retired
from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import ipset

RECORD, RETIRED = "dragoman.dev/record", "dragoman.dev/retired"
SPANS = ["2001:db8::5", "192.0.2.7", "192.0.2.10-192.0.2.19"]
OF_SERVICES = PoolRecord(service_addresses=ipset.IpSet(map(ipset.parse, SPANS)))


def annotated(annotations, **metadata):
    return {"metadata": {"name": "lan", "annotations": annotations, **metadata}, "spec": {}}


def recorded(**fields):
    return annotated({RETIRED: "", RECORD: json.dumps({"retired": ""} | fields)})


@pytest.mark.parametrize(
    ("key", "text", "name", "expected"),
    [
        ("network.dragoman.dev/rivals", "a,b", "rivals", ["a", "b"]),
        ("network.dragoman.dev/rivals", "", "rivals", []),
        ("network.dragoman.dev/vlan", "100", "vlan", 100),
        ("network.dragoman.dev/vlan", "9" * 5000, "vlan", 0),
        ("network.dragoman.dev/namespaces", "red,blue", "namespaces", NamespaceAccess(("red", "blue"))),
        ("network.dragoman.dev/namespaces", ",", "namespaces", NamespaceAccess()),
        ("network.dragoman.dev/namespaces", "", "namespaces", None),
        ("network.dragoman.dev/kept-for-claims-until", "2026-01-02T03:04:05Z", "is_kept", True),
        ("multus.dragoman.dev/definition", "default/storage", "definition", "default/storage"),
    ],
    ids=lambda value: str(value)[:30],
)
def test_a_fragments_annotation_is_read(key, text, name, expected):
    assert getattr(FragmentAnnotations(annotated({key: text})), name) == expected


@pytest.mark.parametrize(
    ("key", "text", "name", "expected"),
    [
        ("dragoman.dev/link", "eth1/7", "link", ("eth1", 7)),
        ("dragoman.dev/link", "eth1", "link", None),
        ("dragoman.dev/superseded-classes", "aa bb", "superseded_classes", ["aa", "bb"]),
        ("network.dragoman.dev/served-classes", '[["a", "b", "c"]]', "served_classes", [ServedClass("a", "b", "c")]),
        ("network.dragoman.dev/served-classes", "[[7]]", "served_classes", []),
        (
            "network.dragoman.dev/node-selector",
            '{"matchLabels":{"site":"a"}}',
            "node_selector",
            LabelSelector(match_labels={"site": "a"}),
        ),
        ("network.dragoman.dev/node-selector", "{", "node_selector", None),
        (
            "dragoman.dev/entry-nodes",
            '{"a":{"key":"rack","operator":"Exists"},"b":null}',
            "entry_nodes",
            {"a": LabelRequirement(key="rack", operator="Exists"), "b": None},
        ),
        ("dragoman.dev/entry-nodes", "[", "entry_nodes", {}),
        (RETIRED, "", "is_retired", False),
    ],
)
def test_a_pools_annotation_is_read(key, text, name, expected):
    assert getattr(PoolAnnotations(annotated({key: text})), name) == expected


def test_a_pool_of_0_1_8_names_its_driver_in_the_label_and_lists_nothing():
    labels = {"network.dragoman.dev/driver": "net.example.com"}
    pool = PoolAnnotations(annotated({"network.dragoman.dev/network": "lan"}, labels=labels))

    assert (pool.network, pool.driver) == ("lan", "net.example.com")
    assert (pool.link, pool.node_selector, pool.entry_nodes, pool.served_classes) == (None, None, None, [])
    assert pool.record == PoolRecord()


def test_a_record_is_stored_beside_an_empty_retired_annotation_and_an_empty_one_takes_neither():
    pool = with_record(annotated({"example.com/note": "x"}), OF_SERVICES)

    stored = pool["metadata"]["annotations"]
    assert (stored[RETIRED], json.loads(stored[RECORD])) == ("", {"retired": "", "serviceAddresses": SPANS})
    assert PoolAnnotations(pool).record == OF_SERVICES
    assert with_record(pool, PoolRecord()) == annotated({"example.com/note": "x"})


def test_unknown_fields_are_ignored_and_are_not_written_again():
    pool = recorded(serviceAddresses=SPANS, later={"a": [1]})

    assert PoolAnnotations(pool).record == OF_SERVICES
    assert FragmentAnnotations(pool).record == FragmentRecord()
    assert "later" not in with_record(pool, OF_SERVICES)["metadata"]["annotations"][RECORD]


def test_the_fields_of_a_wanted_record_join_those_of_the_stored_one():
    merged = with_fields_of(recorded(a=1, b=1), recorded(b=2))

    assert json.loads(merged["metadata"]["annotations"][RECORD]) == {"retired": "", "a": 1, "b": 2}
    assert with_fields_of(merged, annotated({})) == merged


def test_a_field_from_the_spec_goes_if_the_wanted_record_lacks_it():
    assert with_fields_of(recorded(failoverSeconds=3), annotated({})) == annotated({})
    merged = with_fields_of(recorded(a=1, failoverSeconds=3), annotated({}))
    assert json.loads(merged["metadata"]["annotations"][RECORD]) == {"retired": "", "a": 1}


@pytest.mark.parametrize(
    "body",
    [
        *(annotated({RETIRED: "", RECORD: text}) for text in ("", "{", "[]", "null", "\ud800", 7, '{"a":' * 100_000)),
        *(recorded(serviceAddresses=spans) for spans in (None, "192.0.2.7", [7], ["junk"], ["192.0.2.9-192.0.2.1"])),
        annotated([]),
        {},
    ],
)
def test_a_malformed_record_is_empty(body):
    assert PoolAnnotations(body).record == PoolRecord()


@pytest.mark.parametrize(("is_retired", "text"), [(True, "true"), (False, "")])
def test_a_record_repeats_the_retired_annotation_as_0_1_10_requires(is_retired, text):
    pool = with_retired(with_record(annotated({RETIRED: "true"}), OF_SERVICES), is_retired=is_retired)

    stored = pool["metadata"]["annotations"]
    assert (stored[RETIRED], json.loads(stored[RECORD])["retired"]) == (text, text)
    assert PoolAnnotations(pool).record == OF_SERVICES


def test_a_record_counts_without_the_retired_annotation():
    assert PoolAnnotations(annotated({RECORD: json.dumps({"serviceAddresses": SPANS})})).record == OF_SERVICES
