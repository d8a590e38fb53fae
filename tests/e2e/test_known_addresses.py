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


async def test_a_pod_gets_the_one_address_that_nothing_else_has(make_trial):
    trial = await make_trial(pluginConfigs={"addressPools": {"waitSeconds": 0}})
    add_host_address_and_router()
    trial.apply(*(address_pool(name, "192.0.2.0/29", network=name) for name in ("lan", "other")))
    await trial.start()
    routes = [{"destination": "198.51.100.0/24", "gateway": "192.0.2.4"}]
    trial.start_pod("static", {"addresses": ["192.0.2.3/29"], "routes": routes})
    await trial.running("static")

    own = {"addresses": ["192.0.2.5/29"]}
    trial.start_pod("first", POOLED | own)
    await trial.running("first")
    # The address from a pool is taken on that pool's network only.
    trial.start_pod("second", POOLED | {"addressFrom": {"pool": "other"}})
    await trial.running("second")

    assert {"192.0.2.5/29", "192.0.2.6/29"} <= set(trial.pod_links("first")["net1"].addresses)
    assert "192.0.2.6/29" in trial.pod_links("second")["net1"].addresses
    trial.start_pod("third", POOLED)
    await trial.until(lambda: "is exhausted" in str(trial.events("third")), "the third pod finds no address")
    await trial.attached("first", "second")
    holders = await trial.show("addresses", "192.0.2.6")
    assert [(each["network"], each["pod"]) for each in holders] == [("lan", "first"), ("other", "second")]
