"""``failoverSeconds`` reaches the record of a Network's pool, and changes nothing else. Commands say what it does."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit.annotations import RECORD_ANNOTATION, PoolAnnotations
from dragoman_kit.pools.spec import read_spec
from plugins.network.tests.integration.world import LAN

ITEM = {"namespace": "infra", "podLabels": {"app": "dns"}, "addresses": ["192.0.2.53"]}
HUB = {"namespace": "home", "addresses": ["192.0.2.80"]}
FIXED = LAN | {"fixed": [ITEM]}


def network(**spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": FIXED | spec}


def seconds(world):
    return PoolAnnotations(world.find("addresspools") or {}).record.failover_seconds


def without_record(world):
    pool = world.find("addresspools")
    others = [*world.api.list("configfragments"), *world.api.list("deviceclasses")]
    annotations = pool["metadata"]["annotations"].keys() - {RECORD_ANNOTATION, "dragoman.dev/retired"}
    return pool["metadata"]["generation"], {key: pool["metadata"]["annotations"][key] for key in annotations}, others


async def test_setting_changing_and_removing_it_writes_only_the_record(world):
    async with world.controller():
        await world.settle(FIXED)
        before = without_record(world)

        for value in (3, 10, 0):
            await world.settle(FIXED | ({"failoverSeconds": value} if value else {}))
            assert (seconds(world), without_record(world)) == (value, before)
        assert RECORD_ANNOTATION not in world.find("addresspools")["metadata"]["annotations"]


async def test_an_items_value_goes_before_the_networks_and_stays_out_of_the_pools_spec(world):
    def of_items():
        pool = world.find("addresspools")
        items = PoolAnnotations(pool).record.with_failover(read_spec(pool["spec"]).fixed)
        return [item.failover_seconds for item in items]

    async with world.controller():
        await world.settle(LAN | {"fixed": [ITEM, HUB]})
        before = without_record(world)

        for own, default, expected in ((3, None, [3, 0]), (3, 9, [3, 9]), (None, None, [0, 0])):
            await world.settle(LAN | {"fixed": [ITEM | {"failoverSeconds": own}, HUB], "failoverSeconds": default})
            assert (of_items(), without_record(world)) == (expected, before)
        assert RECORD_ANNOTATION not in world.find("addresspools")["metadata"]["annotations"]


async def test_a_refused_edit_leaves_the_value_in_force(world):
    async with world.controller():
        await world.settle(FIXED | {"failoverSeconds": 3})
        ready = await world.settle(FIXED | {"failoverSeconds": 9, "vlan": 5000})
        assert (ready["reason"], seconds(world)) == ("InvalidSpec", 3)


@pytest.mark.parametrize(
    ("edit", "code", "message"),
    [
        ({}, 0, ""),
        (
            {
                "fixed": [
                    ITEM | {"addresses": ["192.0.2.53-192.0.2.54"]},
                    ITEM | {"namespace": "b", "addresses": ["192.0.2.9"]},
                ]
            },
            0,
            "",
        ),
        ({"failoverSeconds": 0}, 1, "must be between 1 and 3600, not 0; for no failover, remove the key"),
        ({"failoverSeconds": 3601}, 1, "must be between 1 and 3600"),
        ({"failoverSeconds": "3s"}, 1, "must be a whole number"),
        ({"fixed": []}, 1, "needs fixed"),
        ({"fixed": [ITEM | {"mac": "02:00:00:00:00:53"}]}, 0, "has no effect, because no item of fixed"),
        ({"fixed": [ITEM | {"statefulSet": "dns"}]}, 0, "has no effect, because no item of fixed"),
        ({"fixed": [ITEM | {"addresses": ["192.0.2.53-192.0.2.54"]}]}, 0, "has no effect, because no item of fixed"),
        (
            {"dhcp": True, "ranges": ["2001:db8::/64"], "fixed": [ITEM | {"addresses": ["2001:db8::53"]}]},
            0,
            "has no effect, because a link with DHCP",
        ),
    ],
)
def test_config_check_refuses_a_wrong_value_and_warns_of_one_without_effect(edit, code, message):
    result = CliRunner().invoke(main, ["config", "check", "-"], json.dumps(network(**{"failoverSeconds": 3} | edit)))

    assert result.exit_code == code, result.output
    assert f"spec.failoverSeconds: {message}" in result.output if message else "failoverSeconds" not in result.output


OWN = ITEM | {"failoverSeconds": 3}
IPV6 = ITEM | {"addresses": ["2001:db8::53"]}


@pytest.mark.parametrize(
    ("edit", "code", "message"),
    [
        ({"fixed": [OWN, HUB]}, 0, ""),
        ({"fixed": [OWN, IPV6 | {"failoverSeconds": "3"}]}, 0, ""),
        ({"fixed": [OWN, IPV6], "failoverSeconds": 3}, 0, ""),
        ({"fixed": [OWN, IPV6]}, 1, "fixed[1].failoverSeconds: differs from that of fixed[0]"),
        ({"fixed": [ITEM | {"failoverSeconds": 0}]}, 1, "fixed[0].failoverSeconds: must be between 1 and 3600, not 0"),
        ({"fixed": [HUB, OWN | {"statefulSet": "dns"}]}, 0, "fixed[1].failoverSeconds: has no effect"),
    ],
)
def test_config_check_reads_an_items_value(edit, code, message):
    body = network(ranges=["192.0.2.0/24", "2001:db8::/64"], **edit)

    result = CliRunner().invoke(main, ["config", "check", "-"], json.dumps(body))

    assert result.exit_code == code, result.output
    assert message in result.output if message else "failoverSeconds" not in result.output
