"""The devices of a claim's allocation, each with its class and parameters."""

import pytest

from dragoman_kit.claims import allocated_devices

DRIVER = "net.example.com"
RESULT = {"request": "net/fast", "driver": DRIVER, "pool": "node-a", "device": "eth1", "shareID": "1"}
SPEC = {"devices": {"requests": [{"name": "net", "firstAvailable": [{"name": "fast", "deviceClassName": "lan"}]}]}}


def claim(*results, config=(), spec=SPEC):
    return {"spec": spec, "status": {"allocation": {"devices": {"results": list(results), "config": list(config)}}}}


def entry(source, request, **parameters):
    return {"source": source, "requests": [request], "opaque": {"driver": DRIVER, "parameters": parameters}}


def test_a_device_has_the_class_and_the_merged_parameters_of_its_request():
    config = [
        entry("FromClaim", "net", mtu=9000),
        entry("FromClass", "net/fast", mtu=1500, vlan=7),
        entry("FromClaim", "other", vlan=8),
    ]
    (device,) = allocated_devices(claim(RESULT | {"driver": "gpu.example.com"}, RESULT, config=config), DRIVER)

    assert (device.device_class, device.parameters) == ("lan", {"mtu": 9000, "vlan": 7})
    assert device.has_status(RESULT)
    assert not device.has_status(RESULT | {"shareID": "2"})


@pytest.mark.parametrize(
    "body",
    [
        claim(RESULT, spec=None),
        claim(RESULT, config=[{"opaque": {"driver": DRIVER}}]),
        claim(RESULT | {"request": 7}),
        claim(None, RESULT),
    ],
)
def test_a_malformed_claim_still_has_its_device(body):
    assert [(device.pool, device.name) for device in allocated_devices(body, DRIVER)] == [("node-a", "eth1")]
