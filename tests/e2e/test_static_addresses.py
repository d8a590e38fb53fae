"""A claim's static address must not belong to a pool on its wire, on the node and in ``config check``."""

import json
import shutil

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from tests.e2e.trial import UPLINK
from tests.objects.addresses import address_pool
from tests.objects.selectors import spellings

pytestmark = pytest.mark.variation

OTHER = "uplink1"
RANGE = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "start": "192.0.2.100", "end": "192.0.2.110"}
DUMPED = ("addresspools", "deviceclasses", "resourceclaimtemplates", "resourceclaims")


async def start_node(make_trial):
    ifaces = [{"parentIfName": parent, "count": 16, "shared": True} for parent in (UPLINK, OTHER)]
    trial = await make_trial(deviceManagerConfigs={"macvlan": {"ifaces": ifaces}})
    kernel.create_uplinks([OTHER])
    for name, parent, parameters in [
        ("lan", UPLINK, None),
        ("other-wire", OTHER, None),
        ("routers", UPLINK, {"allowed": {"addresses": {"values": ["192.0.2.1"]}}}),
        ("fixed", UPLINK, {"addresses": ["192.0.2.110/24"]}),
    ]:
        trial.apply(objects.device_class(name, spellings("parentIfName", parent)[0], parameters))
    await trial.start()
    return trial


def start(trial, name, device_class, address):
    trial.start_pod(name, {"addresses": [f"{address}/24"]}, objects.request("net", device_class))


async def test_only_addresses_of_a_pool_on_the_same_wire_are_refused_and_config_check_finds_them(make_trial):
    trial = await start_node(make_trial)
    trial.apply(address_pool("lan", RANGE))
    trial.start_pod("db", {"addressFrom": {"pool": "lan"}}, objects.request("net", "lan"))
    await trial.running("db")
    await trial.attached("db")

    refused = {"thief": ("lan", "192.0.2.105"), "false-router": ("lan", "192.0.2.1")}
    accepted = {
        "outside": ("lan", "192.0.2.9"),
        "successor": ("lan", "192.0.2.9"),
        "elsewhere": ("other-wire", "192.0.2.105"),
        "router": ("routers", "192.0.2.1"),
        "fixed": ("fixed", "192.0.2.110"),
    }
    for name, (device_class, address) in (refused | accepted).items():
        start(trial, name, device_class, address)
    await trial.running(*accepted)
    await trial.until(lambda: "is one that AddressPool lan assigns" in str(trial.events("thief")), "it is refused")
    await trial.until(lambda: "is a gateway of AddressPool lan" in str(trial.events("false-router")), "it is refused")
    assert {trial.phase(name) for name in refused} == {"Pending"}

    dump = trial.node.folder / "dump.json"
    items = [body for plural in DUMPED for body in trial.api.list(plural)]
    dump.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    checked = await trial.run("config", "check", str(dump))
    findings = [line for line in (checked.out + checked.err).splitlines() if "static address" in line]
    assert checked.code == 1, checked
    assert {name for name in refused | accepted if any(f"/{name}" in line for line in findings)} == set(refused)
    assert len(findings) == 2 * len(refused)  # the template and the claim


async def test_a_prepared_claim_gets_its_link_back_after_a_reboot_with_a_lost_ledger(make_trial):
    trial = await start_node(make_trial)
    trial.apply(address_pool("open", "198.51.100.0/24"))
    start(trial, "static", "lan", "192.0.2.105")
    trial.start_pod("pooled", {"addressFrom": {"pool": "open"}}, objects.request("net", "lan"))
    await trial.running("static", "pooled")
    await trial.attached("static", "pooled")

    async with trial.node.powered_off():
        trial.apply(address_pool("lan", RANGE))
        trial.api.update(address_pool("open", "198.51.100.0/24", namespaces=[]))
        shutil.rmtree(trial.node.state_dir)
    await trial.start()
    await trial.running("static", "pooled")

    assert [link.addresses for link in trial.pod_links("static").values()] == [["192.0.2.105/24"]]
