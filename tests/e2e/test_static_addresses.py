"""A claim's static address must not belong to a pool on its wire, on the node and in ``config check``."""

import json
import shutil

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from tests.e2e.harness import UPLINK
from tests.objects.addresses import address_pool
from tests.objects.selectors import spellings

pytestmark = pytest.mark.variation

OTHER = "uplink1"
RANGE = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "start": "192.0.2.100", "end": "192.0.2.110"}
DUMPED = ("addresspools", "deviceclasses", "resourceclaimtemplates", "resourceclaims")


async def start_node(make_harness):
    ifaces = [{"parentIfName": parent, "count": 16, "shared": True} for parent in (UPLINK, OTHER)]
    harness = await make_harness(deviceManagerConfigs={"macvlan": {"ifaces": ifaces}})
    kernel.create_uplinks([OTHER])
    for name, parent, parameters in [
        ("lan", UPLINK, None),
        ("other-wire", OTHER, None),
        ("routers", UPLINK, {"allowed": {"addresses": {"values": ["192.0.2.1"]}}}),
        ("fixed", UPLINK, {"addresses": ["192.0.2.110/24"]}),
    ]:
        harness.apply(objects.device_class(name, spellings("parentIfName", parent)[0], parameters))
    await harness.start()
    return harness


def start(harness, name, device_class, address):
    harness.start_pod(name, {"addresses": [f"{address}/24"]}, objects.request("net", device_class))


async def test_only_addresses_of_a_pool_on_the_same_wire_are_refused_and_config_check_finds_them(make_harness):
    harness = await start_node(make_harness)
    harness.apply(address_pool("lan", RANGE))
    harness.start_pod("db", {"addressFrom": {"pool": "lan"}}, objects.request("net", "lan"))
    await harness.running("db")
    await harness.attached("db")

    refused = {"thief": ("lan", "192.0.2.105"), "false-router": ("lan", "192.0.2.1")}
    accepted = {
        "outside": ("lan", "192.0.2.9"),
        "successor": ("lan", "192.0.2.9"),
        "elsewhere": ("other-wire", "192.0.2.105"),
        "router": ("routers", "192.0.2.1"),
        "fixed": ("fixed", "192.0.2.110"),
    }
    for name, (device_class, address) in (refused | accepted).items():
        start(harness, name, device_class, address)
    await harness.running(*accepted)
    await harness.until(lambda: "is one that AddressPool lan assigns" in str(harness.events("thief")), "it is refused")
    await harness.until(
        lambda: "is a gateway of AddressPool lan" in str(harness.events("false-router")), "it is refused"
    )
    assert {harness.phase(name) for name in refused} == {"Pending"}

    dump = harness.node.folder / "dump.json"
    items = [body for plural in DUMPED for body in harness.api.list(plural)]
    dump.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    checked = await harness.run("config", "check", str(dump))
    findings = [line for line in (checked.out + checked.err).splitlines() if "static address" in line]
    assert checked.code == 1, checked
    assert {name for name in refused | accepted if any(f"/{name}" in line for line in findings)} == set(refused)
    assert len(findings) == 2 * len(refused)  # the template and the claim


async def test_a_prepared_claim_gets_its_link_back_after_a_reboot_with_a_lost_ledger(make_harness):
    harness = await start_node(make_harness)
    harness.apply(address_pool("open", "198.51.100.0/24"))
    start(harness, "static", "lan", "192.0.2.105")
    harness.start_pod("pooled", {"addressFrom": {"pool": "open"}}, objects.request("net", "lan"))
    await harness.running("static", "pooled")
    await harness.attached("static", "pooled")

    async with harness.node.powered_off():
        harness.apply(address_pool("lan", RANGE))
        harness.api.update(address_pool("open", "198.51.100.0/24", namespaces=[]))
        shutil.rmtree(harness.node.state_dir)
    await harness.start()
    await harness.running("static", "pooled")

    assert [link.addresses for link in harness.pod_links("static").values()] == [["192.0.2.105/24"]]
