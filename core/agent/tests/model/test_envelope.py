"""The data of a status entry round-trips, and anything else is rejected."""

import contextlib
import json
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman.model.allocations import envelope
from dragoman.model.allocations.envelope import BadEnvelope, UnknownVersion
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims.claim import AllocationResult, Claim, Consumer
from dragoman_hookspecs import (
    Attached,
    Capacity,
    Companion,
    CounterConsumption,
    Device,
    InPlace,
    JsonObject,
    Link,
    LinkSource,
    NodeAllocatable,
    NodeAllocatableMapping,
    NodeAllocatableOverhead,
    Prepared,
    RequestPolicy,
    Taint,
    Version,
)
from dragoman_kit.claims import StatusData

texts = st.text(max_size=6)
json_values = st.recursive(
    st.none() | st.booleans() | st.integers(-(2**53), 2**53) | texts,
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(texts, inner, max_size=2),
    max_leaves=4,
)
json_objects = st.dictionaries(texts, json_values, max_size=3)
scalars = [st.booleans(), st.integers(-(2**53), 2**53), texts, texts.map(Version)]
attributes = st.one_of(*scalars, *(st.lists(each, max_size=2).map(tuple) for each in scalars))
policies = st.builds(RequestPolicy, default=st.none() | texts, valid_values=st.lists(texts, max_size=2).map(tuple))
devices = st.builds(
    Device,
    name=st.just("nic0"),
    identity=texts,
    link_source=st.none() | st.sampled_from(LinkSource),
    takes_over=st.tuples(texts),
    depends_on=st.tuples(texts),
    private=st.dictionaries(texts, json_values, max_size=2),
    attributes=st.dictionaries(texts, attributes, max_size=3),
    capacity=st.dictionaries(texts, st.builds(Capacity, value=texts, policy=st.none() | policies), max_size=2),
    allow_multiple_allocations=st.booleans(),
    counters=st.lists(
        st.builds(CounterConsumption, counter_set=texts, counters=st.dictionaries(texts, texts, max_size=2)), max_size=1
    ).map(tuple),
    taints=st.lists(st.builds(Taint, key=texts, value=texts), max_size=2).map(tuple),
    node_allocatable=st.dictionaries(
        texts,
        st.builds(
            NodeAllocatable,
            mapping=st.none() | st.builds(NodeAllocatableMapping, device_multiplier=texts),
            overhead=st.none() | st.builds(NodeAllocatableOverhead, per_pod=texts),
        ),
        max_size=1,
    ),
    binding_conditions=st.lists(texts, max_size=1).map(tuple),
    binding_failure_conditions=st.lists(texts, max_size=1).map(tuple),
    link=st.none() | texts,
)
companions = st.just(()) | st.tuples(st.builds(Companion, kind=texts, name=texts))
targets = (
    st.none()
    | st.builds(Link, name=texts, identity=texts, companions=companions)
    | st.builds(Link, name=texts, identity=texts, created_in_pod=st.just(True), redundant_ports=st.tuples(texts))
    | st.builds(InPlace, name=texts)
)
rows = st.builds(
    AllocationRow,
    key=st.builds(
        AllocationKey,
        claim_uid=st.just("u"),
        request=st.just("r/sub"),
        driver=st.just("d"),
        pool=st.just("n1"),
        device=st.just("nic0"),
        share_id=st.just("") | st.just("share-1"),
    ),
    claim=st.just(Claim(uid="u", namespace="ns", name="c", results=()).ref),
    position=st.integers(0, 9),
    state=st.just(AllocationState.PREPARED),
    manager=texts,
    distribution=texts,
    plugin_version=texts,
    device=devices,
    parameters=json_objects,
    consumed_capacity=st.dictionaries(texts, texts, max_size=2),
    admin_access=st.booleans(),
    logical_pool=st.none() | texts,
    reserved_for=st.lists(st.builds(Consumer, resource=texts, name=texts, uid=texts), max_size=2).map(tuple),
    pod_claim_name=st.none() | texts,
    plan=json_objects,
    prepared=st.builds(Prepared, state=json_objects, target=targets),
)
attached = st.builds(
    Attached, interface=texts, mac=st.none() | texts, ips=st.lists(texts, max_size=2).map(tuple), state=json_objects
)


def attachment_of(row: AllocationRow, seen: Attached | None, snapshot: JsonObject | None) -> AttachmentRow:
    return AttachmentRow(
        key=AttachmentKey(allocation=row.key, sandbox_id="s1"),
        state=AttachmentState.ATTACHED,
        pod_uid="p1",
        pod_namespace="ns",
        pod_name="pod",
        netns_path="/run/netns/s1",
        netns_cookie="4:7",
        snapshot=snapshot,
        attached=seen,
    )


def round_tripped(data: JsonObject) -> Any:
    """The data as the next run reads it from the API server."""
    return json.loads(json.dumps(data))


def claim_and_result(row: AllocationRow) -> tuple[Claim, AllocationResult]:
    result = AllocationResult(
        request=row.key.request,
        driver=row.key.driver,
        pool=row.key.pool,
        device=row.key.device,
        share_id=row.key.share_id or None,
        consumed_capacity=row.consumed_capacity,
        admin_access=row.admin_access,
    )
    claim = Claim(
        uid="u",
        namespace="ns",
        name="c",
        results=(result,),
        reserved_for=row.reserved_for,
        pod_claim_name=row.pod_claim_name,
    )
    return claim, result


@pytest.mark.variation
@settings(derandomize=True, max_examples=150, deadline=None)
@given(row=rows)
def test_a_row_is_restored_from_its_entry_and_the_claim(row: AllocationRow) -> None:
    decoded = decode(round_tripped(envelope.encode(row)), row)
    assert decoded.row == row
    assert decoded.attachment is None


@pytest.mark.variation
@settings(derandomize=True, max_examples=60, deadline=None)
@given(row=rows, seen=st.none() | attached, snapshot=st.none() | json_objects)
def test_an_attachment_is_restored_with_its_boot_id(
    row: AllocationRow, seen: Attached | None, snapshot: JsonObject | None
) -> None:
    attachment = attachment_of(row, seen, snapshot)
    decoded = decode(round_tripped(envelope.encode(row, attachment, "boot-1")), row)
    assert decoded.attachment is not None
    assert decoded.boot_id == "boot-1"
    assert decoded.attachment == attachment


@pytest.mark.variation
@settings(derandomize=True, max_examples=60, deadline=None)
@given(row=rows, seen=attached)
def test_the_kit_decodes_what_the_agent_writes(row: AllocationRow, seen: Attached) -> None:
    data = StatusData.decode(round_tripped(envelope.encode(row, attachment_of(row, seen, None))))
    assert (data.manager, data.pool, data.config) == (row.manager, row.logical_pool, row.parameters)
    assert (data.device, data.host_link, data.depends_on) == (
        row.prepared.state,
        row.device.link,
        row.device.depends_on,
    )
    assert (data.is_link, data.target is None) == (isinstance(row.prepared.target, Link), row.prepared.target is None)
    assert (data.attachment.pod_uid, data.attachment.attached.ips, data.autoconfigured) == ("p1", seen.ips, ())


def plain_row(**changes: Any) -> AllocationRow:
    row = AllocationRow(
        key=AllocationKey(claim_uid="u", request="r", driver="d", pool="n1", device="nic0"),
        claim=Claim(uid="u", namespace="ns", name="c", results=()).ref,
        position=0,
        state=AllocationState.PREPARED,
        manager="host-device",
        distribution="dragoman-host",
        plugin_version="1.0",
        device=Device(name="nic0", identity="mac:02:00:00:00:00:01", link="eth1"),
        plan={"mtu": 1500},
        prepared=Prepared(target=Link(name="eth1", identity="mac:02:00:00:00:00:01")),
    )
    return replace(row, **changes)


def decode(data, row=None):
    row = row or plain_row()
    return envelope.decode(data, *claim_and_result(row), row.position)


@pytest.mark.parametrize(
    ("manager", "parent", "parameters", "wire"),
    [
        ("macvlan", "bond0.100", {}, ("bond0", 100)),
        ("macvlan", "bond0", {"vlan": 100}, ("bond0", 100)),
        ("macvlan", "bond0.100", {"vlan": 7}, ("bond0.100", 7)),
        ("bridge", "br.100", {}, ("br.100", 0)),
    ],
)
def test_a_vlan_link_is_the_same_wire_as_that_vlan_of_its_trunk(manager, parent, parameters, wire) -> None:
    assert StatusData(manager=manager, depends_on=(parent,)).wire(parameters) == wire


def full_entry() -> JsonObject:
    row = plain_row(logical_pool="fast", parameters={"podIfName": "net1"})
    seen = Attached(interface="net1", mac="02:00:00:00:00:01", ips=("192.0.2.1/24",))
    return envelope.encode(row, attachment_of(row, seen, {"name": "eth1"}), "boot-1")


@pytest.mark.variation
@settings(derandomize=True, max_examples=200, deadline=None)
@given(data=json_values, key=st.sampled_from([*full_entry(), envelope.CUT]))
def test_any_entry_is_parsed_or_rejected(data: object, key: str) -> None:
    for attempt in (data, {**full_entry(), key: data}):
        StatusData.decode(attempt)
        with contextlib.suppress(BadEnvelope):
            assert decode(attempt).row.device.name == "nic0"


@settings(derandomize=True, max_examples=100, deadline=None)
@given(data=json_values, key=st.sampled_from(["sandbox", "netns", "netnsCookie", "attached", "bootID"]))
def test_any_attachment_is_parsed_or_rejected(data: object, key: str) -> None:
    entry = full_entry()
    entry["attachment"] = {**entry["attachment"], key: data}
    try:
        decoded = decode(entry)
    except BadEnvelope:
        return
    assert decoded.attachment is not None


@pytest.mark.parametrize("key", ["manager", "distribution", "pluginVersion", "identity", "plan", "device", "target"])
def test_an_entry_without_an_essential_part_is_rejected(key: str) -> None:
    entry = full_entry()
    del entry[key]
    with pytest.raises(BadEnvelope, match=f"nic0 is malformed: '{key}' is missing"):
        decode(entry)


@pytest.mark.parametrize("version", ["status.dragoman.dev/v2", "", None, 1])
def test_another_version_is_refused_by_name(version: object) -> None:
    with pytest.raises(UnknownVersion, match="start the release that wrote it"):
        decode({**full_entry(), "apiVersion": version})


def test_keys_of_a_newer_release_are_left_alone() -> None:
    entry = full_entry()
    newer = {**entry, "colour": "red", "advertised": {**entry["advertised"], "colour": "red"}}
    assert decode(newer) == decode(entry)


def test_an_entry_that_lost_dispensable_parts_reports_which() -> None:
    entry = {key: value for key, value in full_entry().items() if key not in envelope.DISPENSABLE}
    decoded = decode({**entry, envelope.CUT: list(envelope.DISPENSABLE)})
    assert decoded.cut == set(envelope.DISPENSABLE)
    assert decoded.row.device == Device(name="nic0", identity="mac:02:00:00:00:00:01", link="eth1")
    assert decoded.attachment is not None
    assert decoded.attachment.snapshot is None


def test_an_entry_that_lost_the_state_of_the_device_is_refused() -> None:
    entry = full_entry()
    del entry["device"]
    with pytest.raises(BadEnvelope, match="too large and lost device"):
        decode({**entry, envelope.CUT: ["config", "device"]})


def test_a_device_that_is_not_prepared_yet_cannot_be_restored() -> None:
    with pytest.raises(BadEnvelope, match="device"):
        decode(envelope.encode(plain_row(prepared=None)))
