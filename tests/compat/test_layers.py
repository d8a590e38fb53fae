"""Layers without the item ``dynaconf_merge`` mean what they meant before it had a meaning."""

import json
import random
import subprocess
import sys

import pytest

from tests.compat.releases import V0_1_4

LOAD = """
import json, sys
from dragoman.config.layers import Layer, Stack
from dragoman.config.loading import check

for layers in json.load(sys.stdin):
    loaded = check(Stack([Layer(f"file {number}", data) for number, data in enumerate(layers)]))
    print(json.dumps([loaded.raw, loaded.origins, loaded.warnings, len(loaded.losses)], sort_keys=True))
"""
KEYS = ["ifaces", "Ifaces", "a.b", "dynaconf_merge", "a[0]"]
SCALARS = [None, True, 0, "", "eth1", "@del", "@merge [1]", "dynaconf_merge_unique"]


def section(rng, depth):
    return {key: value(rng, depth) for key in rng.sample(KEYS, rng.randrange(4))}


def value(rng, depth):
    if not depth:
        return rng.choice(SCALARS)
    items = [value(rng, depth - 1) for _ in range(rng.randrange(3))]
    return rng.choice([rng.choice(SCALARS), items, section(rng, depth - 1)])


def layer(rng):
    whole = {
        "pools": [{"name": name, "filter": {"ifNames": [name]}} for name in rng.sample("abc", rng.randrange(3))],
        "blockedPlugins": rng.sample(["vlan", "bond"], rng.randrange(3)),
        "logging": {"level": rng.choice(["debug", "info"])},
        "deviceManagerConfigs": {"modem": section(rng, 2)},
    }
    return {key: None if rng.random() < 0.1 else whole[key] for key in rng.sample(list(whole), 3)}


@pytest.mark.variation
@pytest.mark.parametrize("release", [V0_1_4])
def test_generated_stacks_give_the_same_settings_origins_and_warnings(released_python):
    rng = random.Random(1)
    stacks = json.dumps([[layer(rng) for _ in range(rng.randint(1, 4))] for _ in range(200)])

    def load(python):
        return subprocess.check_output([python, "-c", LOAD], input=stacks, text=True).splitlines()

    released = load(released_python)
    assert len(released) == 200
    assert load(sys.executable) == released
