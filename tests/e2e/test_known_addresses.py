"""A pool skips what the node and its other claims have, through the whole agent."""

import subprocess

import pytest

from tests.objects.addresses import address_pool

pytestmark = pytest.mark.variation

POOLED = {"podIfName": "net1", "addressFrom": {"pool": "lan"}}


def add_host_address_and_router():
    commands = [
        "link add known up type veth peer name known-wire",
        "link set known-wire up",
        "address add 192.0.2.1/29 dev known",
        "route add default via 192.0.2.2 metric 9999",
    ]
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


async def test_a_pod_gets_the_one_address_that_nothing_else_has(make_harness):
    harness = await make_harness(pluginConfigs={"addressPools": {"waitSeconds": 0}})
    add_host_address_and_router()
    harness.apply(*(address_pool(name, "192.0.2.0/29", network=name) for name in ("lan", "other")))
    await harness.start()
    routes = [{"destination": "198.51.100.0/24", "gateway": "192.0.2.4"}]
    harness.start_pod("static", {"addresses": ["192.0.2.3/29"], "routes": routes})
    await harness.running("static")

    own = {"addresses": ["192.0.2.5/29"]}
    harness.start_pod("first", POOLED | own)
    await harness.running("first")
    # The address from a pool is taken on that pool's network only.
    harness.start_pod("second", POOLED | {"addressFrom": {"pool": "other"}})
    await harness.running("second")

    assert {"192.0.2.5/29", "192.0.2.6/29"} <= set(harness.pod_links("first")["net1"].addresses)
    assert "192.0.2.6/29" in harness.pod_links("second")["net1"].addresses
    harness.start_pod("third", POOLED)
    await harness.until(lambda: "is exhausted" in str(harness.events("third")), "the third pod finds no address")
    await harness.attached("first", "second")
    holders = await harness.show("addresses", "192.0.2.6")
    assert [(each["network"], each["pod"]) for each in holders] == [("lan", "first"), ("other", "second")]
