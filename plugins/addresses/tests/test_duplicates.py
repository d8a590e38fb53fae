import pytest

from dragoman_addresses.controller.claims import duplicates, usages


def claim(pod, address="2001:db8::1/64", parent="eth1", vlan=100, namespace="a"):
    data = {
        "apiVersion": "status.dragoman.dev/v1",
        "advertised": {"attributes": {"parentIfName": {"string": parent}}},
        "config": {"addresses": [address], "vlan": vlan},
        "attachment": {"podName": pod, "podUID": f"uid-{pod}"},
    }
    foreign = [{"data": None}, {"data": {"apiVersion": "other/v1"}}, {}]
    return usages(
        {"metadata": {"name": pod, "namespace": namespace}, "status": {"devices": [*foreign, {"data": data}]}}
    )


def test_both_pods_are_warned_however_the_address_is_spelt():
    found = {use.pod: text for use, text in duplicates([*claim("one"), *claim("two", "2001:DB8:0::1/48")])}

    assert "on eth1, VLAN 100 is also used by pod two" in found["one"]
    assert "pod one" in found["two"]


@pytest.mark.parametrize("other", [{"vlan": 200}, {"parent": "eth2"}, {"address": "2001:db8::2/64"}])
def test_another_network_or_address_is_no_conflict(other):
    assert list(duplicates([*claim("one"), *claim("two", **other)])) == []


def test_another_tenants_pod_is_not_named():
    found = {use.pod: text for use, text in duplicates([*claim("one"), *claim("secret", namespace="b")])}

    assert "secret" not in found["one"]
