"""Helpers for the contract suite: for pods' links, for recoveries, and for checking a device's description.

A manager describes a device with the hooks ``container_edits`` and ``device_metadata``. A plugin's test class reads the
hardware without the manager, and returns an ``ObservedDevice``. ``assert_described`` compares the two.

A ``Bench`` calls the hooks of one manager, as the agent would.
"""

import contextlib
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace

from dragoman_hookspecs import AttributeValue, ContainerEdits, Link, Metadata, Record, Recovered
from dragoman_kit.netlink import Netlink, address_entry
from dragoman_testkit.bench import Bench, durable, host_links
from dragoman_testkit.netns import Pod

_POD_MAC = "02:00:00:00:f0:02"
_MIN_IPV6_MTU = 1280


@dataclass(frozen=True, slots=True, kw_only=True)
class ObservedDevice:
    """A device's current state, read without the manager. What is left out is not checked."""

    device_nodes: Collection[str] | None = None
    """The host paths of all device nodes that a container needs."""
    mac: str | None = None
    """The MAC that the workload gets."""
    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """The attributes that a boot or a rebind can change."""
    settings: object = None
    """Any comparable value for what a pod can change besides its link, such as ethtool settings or an XDP program.

    ``assert_described`` ignores it. The life cycle tests compare it between one pod and the next.
    """


def is_created_in_pod(record: Record) -> bool:
    """Return whether the device's link exists only inside a pod."""
    target = record.prepared.target if record.prepared else None
    return isinstance(target, Link) and target.created_in_pod


def link_names(pod: Pod) -> set[str]:
    """Return the names of a pod's links."""
    with pod.entered():
        return set(host_links())


def reconfigure_link(record: Record, pod: Pod) -> None:
    """Change the name, MTU, addresses and, if the device allows it, the MAC of a link in a pod, as a workload may."""
    assert record.attached is not None
    with pod.entered(), Netlink() as netlink:
        link = netlink.link(record.attached.interface)
        assert link is not None
        netlink.set_link(link.index, up=False)
        with contextlib.suppress(OSError):
            netlink.set_link(link.index, address=_POD_MAC)
        netlink.set_link(link.index, ifname="renamed", mtu=_MIN_IPV6_MTU, up=True)
        netlink.add_address(address_entry("198.51.100.200/24") | {"index": link.index})


def describe(bench: Bench, record: Record) -> tuple[ContainerEdits, Metadata]:
    """Call the hooks from which the agent writes a device's CDI spec and metadata."""
    edits = bench.describe("container_edits", record) if bench.has("container_edits") else ContainerEdits()
    metadata = bench.describe("device_metadata", record) if bench.has("device_metadata") else Metadata()
    assert isinstance(edits, ContainerEdits)
    assert isinstance(metadata, Metadata)
    return edits, metadata


@contextlib.contextmanager
def recovered(bench: Bench, record: Record, answer: Recovered) -> Iterator[Record]:
    """Yield the record as the agent would store it after a recovery, and check that it can be described.

    ``answer`` is the manager's result of ``recover_devices`` for this record.

    A common mistake is a recovery that drops keys of the device's state. So if the block fails, a note that names the
    dropped keys is added to the error.
    """
    assert record.prepared is not None
    prepared = answer.prepared or record.prepared
    stored_state = durable(prepared.state)  # after a round trip through JSON
    stored = replace(record, prepared=replace(prepared, state=stored_state))
    try:
        describe(bench, stored)
        yield stored
    except Exception as error:
        # The key "gone" is the kit's mark of a lost link, which a recovery is right to drop.
        if dropped := sorted(record.prepared.state.keys() - prepared.state.keys() - {"gone"}):
            error.add_note(
                f"recover_devices returned a state without {', '.join(dropped)}. An inherited recover_devices does "
                "not call setup_device: override it too, and add your keys to each result that has a new state."
            )
        raise


def assert_described(bench: Bench, record: Record, observed: ObservedDevice) -> None:
    """Assert that container edits, metadata and the result of the attach agree with the hardware."""
    edits, metadata = describe(bench, record)
    if observed.device_nodes is not None:
        nodes = {node.host_path or node.path for node in edits.device_nodes}
        assert nodes == set(observed.device_nodes), "container_edits must name the present device nodes"
        named = set(re.findall(r"/dev/[\w/.-]+", " ".join(edits.env.values())))
        assert named <= nodes | {node.path for node in edits.device_nodes}, "a variable names another device node"

    if observed.mac is not None:
        macs = set()
        if record.attached:
            macs.add(record.attached.mac)
        if metadata.network_data:
            macs.add(metadata.network_data.hardware_address)
        assert macs - {None} == {observed.mac}, "the reported MAC must be the one that the workload gets"

    attributes = {**record.allocation.device.attributes, **metadata.attributes}
    reported = {name: attributes.get(name) for name in observed.attributes}
    assert reported == dict(observed.attributes), "device_metadata must override published attributes that changed"
