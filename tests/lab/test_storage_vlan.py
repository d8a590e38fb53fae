"""The storage VLAN example on a kernel with 802.1Q."""

import ipaddress
from pathlib import Path

import pytest
import yaml

EXAMPLE = Path(__file__).parents[2] / "deploy" / "examples" / "storage-vlan.yaml"


@pytest.mark.extended
async def test_replicas_reach_the_gateway_in_the_vlan_from_their_own_addresses(lab):
    fragment, pool, device_class, template, deployment = yaml.safe_load_all(EXAMPLE.read_text())
    await lab.sh(
        """
        ip link add eth1 type veth peer name switch
        ip link set eth1 up
        ip link set switch up
        ip link add gateway link switch type vlan id 100
        ip address add 192.0.2.1/24 dev gateway
        ip link set gateway up
        """
    )
    own = {"parentIfName": "eth1", "shared": True, "count": 4}
    await lab.offer("eth1-mv", deviceManagerConfigs={"macvlan": {"ifaces": [own]}})
    template["metadata"]["namespace"] = "default"
    lab.apply(fragment, pool, device_class, template)
    names = ("backup-0", "backup-1")
    for name in names:
        metadata = {"name": name, "namespace": "default"}
        lab.apply(deployment["spec"]["template"] | {"apiVersion": "v1", "kind": "Pod", "metadata": metadata})
    await lab.running(*names)

    addresses = {ipaddress.ip_interface(each) for name in names for each in lab.pod_links(name)["storage0"].addresses}
    assert [str(each.network) for each in addresses] == ["192.0.2.0/24"] * 2
    assert [await lab.pings(name, "192.0.2.1") for name in names] == [True, True]
    assert "eth1-mv" in lab.published(), "the node's own device stays"
    lab.api.delete("addresspools", "storage")
    lab.api.delete("configfragments", "storage-vlan")
