"""Which pods that were placed before an edit may have the edited pool's addresses."""

import json

import pytest

from dragoman_kit.annotations import SERVED_ANNOTATION
from dragoman_kit.generated import annotation
from dragoman_kit.pools.versions import SUPERSEDED_ANNOTATION, class_digest, digest
from dragoman_network._controller._versions import marked_pool
from dragoman_network._state._stored import Stored, by_key
from dragoman_network.translate import translate

LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/30"]}
ROUTED = {"gateways": ["192.0.2.1"], "routes": [{"destination": "default"}]}
OTHER = {"ranges": ["198.51.100.0/24"]}
FURTHER = ROUTED | {"ranges": ["192.0.2.0/30", "198.51.100.0/24"], "gateways": ["192.0.2.1", "198.51.100.1"]}


def is_first_superseded(*edits, is_of_0_1_8=False):
    versions = [translate({"metadata": {"name": "lan"}, "spec": LAN | edit}, "d") for edit in edits]
    stored = Stored("lan", by_key(*versions[0].objects) if is_of_0_1_8 else {})
    for version in versions[is_of_0_1_8:]:
        stored = Stored("lan", by_key(marked_pool(version.pool, version, stored), version.device_class))
    first = class_digest(versions[0].entries[0], versions[0].parameters)
    return first in annotation(stored.pool, SUPERSEDED_ANNOTATION).split()


@pytest.mark.parametrize(
    ("edits", "expected"),
    [
        (({}, {"parent": "eth2"}), False),
        (({}, {"ranges": ["192.0.2.0/24"]}), False),
        (({}, OTHER | {"namespaces": ["a"], "nodeSelector": {"matchLabels": {"rack": "a"}}}), False),
        ((ROUTED, FURTHER), False),
        (({}, OTHER | {"parent": "eth2"}, {}), False),
        (({}, OTHER | {"parent": "eth2"}), True),
        (({}, OTHER | {"mtu": 1400}), True),
        (({}, {"parent": "eth2"}, OTHER | {"parent": "eth2"}), True),
        (({}, OTHER | {"parent": "eth2"}, OTHER | {"parent": "eth3"}), True),
        (({"type": "sriov", "vlan": 7}, OTHER | {"type": "sriov", "vlan": 8}), True),  # the same devices
        ((ROUTED, ROUTED | OTHER | {"gateways": ["198.51.100.1"]}), True),
        ((FURTHER, ROUTED), True),  # neither the class nor the pool has the routes
    ],
)
def test_a_class_is_superseded_if_neither_its_version_nor_the_new_one_is_possible(edits, expected):
    assert is_first_superseded(*edits) == expected


def test_the_class_of_a_pool_without_annotations_is_superseded_too():
    assert is_first_superseded({}, OTHER | {"parent": "eth2"}, is_of_0_1_8=True)


def test_the_class_in_force_is_superseded_by_a_pool_that_replaces_a_missing_one():
    specs = (LAN, LAN | OTHER | {"parent": "eth2"})
    old, new = (translate({"metadata": {"name": "lan"}, "spec": spec}, "d") for spec in specs)
    pool = marked_pool(new.pool, new, Stored("lan", by_key(old.device_class)))
    assert annotation(pool, SUPERSEDED_ANNOTATION) == class_digest(old.entries[0], old.parameters)


def test_the_class_in_which_0_1_9_gave_multicast_a_gateway_outlasts_the_upgrade_and_a_wider_range():
    spec = LAN | {"gateways": ["192.0.2.1"], "routes": [{"destination": "224.0.0.0/4"}]}
    specs = spec, spec | {"ranges": ["192.0.2.0/24"]}
    upgraded, widened = (translate({"metadata": {"name": "lan"}, "spec": each}, "d") for each in specs)
    routes = [{"destination": "224.0.0.0/4", "gateway": "192.0.2.1"}]
    old_class = class_digest(upgraded.entries[0], upgraded.parameters | {"routes": routes})
    pool = marked_pool(upgraded.pool, upgraded, Stored("lan", {}))
    ((_, link, _),) = json.loads(annotation(pool, SERVED_ANNOTATION))
    pool["metadata"]["annotations"][SERVED_ANNOTATION] = json.dumps([[old_class, link, digest(routes)]])

    for version in (upgraded, widened):
        pool = marked_pool(version.pool, version, Stored("lan", by_key(pool)))
        assert old_class in annotation(pool, SERVED_ANNOTATION)
        assert not annotation(pool, SUPERSEDED_ANNOTATION)
