import random
import string

import pytest

from dragoman.model.spelling import near_miss

KNOWN = ["bridge", "dummy", "ipvlan", "macvlan", "rxQueue", "sriov", "vlan", "clusterConfig", "net.dragoman.dev"]


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("macvaln", "macvlan"),
        ("MacVLAN", "macvlan"),
        ("mac-vlans", "macvlan"),
        ("sr-iov", "sriov"),
        ("rx_queue", "rxQueue"),
        ("dumy", "dummy"),
        ("ipvlam", "ipvlan"),
        ("clutserConfigs", "clusterConfig"),
        ("net.dragonman.dev", "net.dragoman.dev"),
        ("net.dragoman.io", "net.dragoman.dev"),
        ("dragoman.dev", "net.dragoman.dev"),
        ("net.dragoman", "net.dragoman.dev"),
    ],
)
def test_a_misspelling_names_what_was_meant(name, meant):
    assert near_miss(name, KNOWN) == meant


@pytest.mark.parametrize(
    "name", [*KNOWN, "", "bridged", "macvtap", "ipvtap", "bond", "gpu.dragoman.dev", "dra.net", "x" * 10_000]
)
def test_known_and_unrelated_names_are_no_misspellings(name):
    assert near_miss(name, KNOWN) is None


def test_the_closest_name_wins():
    assert near_miss("ip-vlan", ["apvlan", "ipvlan"]) == "ipvlan"


def test_any_single_typing_error_is_found():
    rng = random.Random(1)
    for _ in range(500):
        word = "".join(rng.sample(string.ascii_lowercase, rng.randint(4, 12)))
        at = rng.randrange(len(word) - 1)
        head, first, second, tail = word[:at], word[at], word[at + 1], word[at + 2 :]
        for middle in (second, "0" + second, "0" + first + second, second + first):
            assert near_miss(head + middle + tail, [word]) == word
        assert near_miss(head + "012" + tail, [word]) is None
