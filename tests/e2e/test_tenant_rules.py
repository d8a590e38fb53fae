"""Multus definitions and their rules, with the whole agent and real links. The lab adds VLANs and ipvlan."""

import json
import os

import pytest

from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_testkit import objects
from tests.e2e import tenants
from tests.e2e.harness import UPLINK

pytestmark = pytest.mark.variation

SEEDS = range(int(os.environ.get("DRAGOMAN_TENANT_SEEDS", "1")))


@pytest.mark.parametrize("seed", SEEDS)
async def test_no_accepted_definition_reaches_a_parent_or_address_outside_its_rule(make_harness, seed):
    generated = tenants.generate(seed, tenants.PLAIN_KINDS, 12)
    harness = await make_harness()
    tenants.cable(generated, filtering=False)
    await harness.start()
    assert await tenants.breaches(harness, generated) == []


def fragment(name, created, **config):
    metadata = {"namespace": "kube-system", "name": name, "creationTimestamp": created}
    body = {"metadata": metadata, "spec": {"config": json.dumps({"type": "macvlan", "master": UPLINK, **config})}}
    return evaluate(body, MultusSettings(namespaces=("default",)), objects.DRIVER).objects[0]


async def test_the_older_definition_keeps_its_parent_although_its_fragment_is_newer(make_harness):
    def offered():
        modes = (each["attributes"].get("mode") for each in harness.published().values())
        return {each["string"] for each in modes if each}

    harness = await make_harness()
    harness.apply(fragment("experiment", "2021-01-01T00:00:00Z", mode="passthru"))
    await harness.start()
    await harness.until(lambda: offered() == {"passthru"}, "the only definition is offered")

    harness.apply(first := fragment("production", "2020-01-01T00:00:00Z"))
    await harness.until(lambda: offered() == {"bridge"}, "the older definition takes over")

    harness.apply(fragment("production", "2020-01-01T00:00:00Z", mode="vepa"))
    harness.api.delete("configfragments", first["metadata"]["name"])
    await harness.until(lambda: offered() == {"vepa"}, "it keeps the parent after an edit")

    await harness.agent.kill()
    await harness.api.stop()
    await harness.agent.start()
    devices = [each["device"] for each in await harness.agent.ask("devices") if each["device"].startswith("macvlan")]
    await harness.api.start()
    assert devices == [name for name in harness.published() if name.startswith("macvlan")] != []
