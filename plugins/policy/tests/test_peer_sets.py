"""The objects that carry a query's answer."""

import json

import pytest

from dragoman_kit.labels import LabelSelector
from dragoman_policy._controller.peer_sets import SHARD_SIZE, distribute
from dragoman_policy._peers import Answer, Member, PodQuery, read_shard, write_shard
from plugins.policy.tests.cluster import DRIVER


def some(first, last):
    return {Member(f"10.0.{each // 256}.{each % 256}") for each in range(first, last)}


def test_a_member_never_moves_and_a_gap_is_filled_first():
    first = distribute(some(0, 2500), {})
    assert [len(first[index]) for index in range(3)] == [1000, 1000, 500]

    second = distribute(some(0, 2500) - first[0] | some(3000, 3010), first)
    assert second == {0: some(3000, 3010), 1: first[1], 2: first[2]}
    assert distribute(first[2], second) == {0: set(), 2: first[2]}


def test_the_largest_shard_is_far_below_the_limit_of_etcd():
    members = {Member(f"2001:db80:aaaa:bbbb:cccc:dddd:eeee:{0x1000 + each:x}", 65535) for each in range(SHARD_SIZE)}
    body = write_shard(DRIVER, "0" * 24, 3, Answer(members))
    assert len(json.dumps(body)) < 51_000
    assert read_shard(body).answer.members == members


@pytest.mark.parametrize(
    "spec", [None, {}, {"shard": 1}, {"shard": 0, "members": ["10.0.0.0/8 x"]}, {"shard": 0, "members": [1]}]
)
def test_a_malformed_object_is_no_answer(spec):
    assert read_shard(write_shard(DRIVER, "0" * 24, 0, Answer()) | {"spec": spec}) is None


def test_the_id_of_a_query_is_the_same_in_every_release():
    """printf %s '{"networks": ["shop/lan"], "namespace": "shop", "podSelector": ["app In '"'web'"'"]}' | sha256sum"""
    query = PodQuery(
        networks=frozenset({"shop/lan"}), namespace="shop", pods=LabelSelector(match_labels={"app": "web"})
    )
    assert query.id == "3a186f3fcb9f316cf7f417a1"
