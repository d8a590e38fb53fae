"""Multus's definitions and resource limits: a pod with a bond of two VFs, and one with a link in their VLAN."""

import json
import sys

import pytest
import yaml

from tests.cluster.harness.projects import multus
from tests.cluster.sriov.site import RESOURCE, tools_pod

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

BONDED, TAGGED = "203.0.113.2", "203.0.113.1"
PF_OF_BUS = {"02": "pf1", "81": "pf2"}
POLICY = {
    "apiVersion": "sriovnetwork.openshift.io/v1",
    "kind": "SriovNetworkNodePolicy",
    "metadata": {"name": "vf"},
    "spec": {"resourceName": "vf", "numVfs": 2, "nicSelector": {"pfNames": ["pf1", "pf2"]}},
}
BOND = {
    "type": "bond",
    "mode": "active-backup",
    "failOverMac": 1,
    "miimon": "100",
    "linksInContainer": True,
    "links": [{"name": "net1"}, {"name": "net2"}],
    "ipam": {"type": "static", "addresses": [{"address": f"{BONDED}/24"}]},
}
VLAN = {
    "type": "vlan",
    "master": "virt1",
    "vlanId": 7,
    "ipam": {"type": "static", "addresses": [{"address": f"{TAGGED}/24"}]},
}


@pytest.fixture(scope="module")
def site(session_site):
    site = session_site
    site.clean()
    site.configure()
    convert = [sys.executable, "-m", "dragoman", "multus", "convert", "-f", "-"]
    fragments = site.cluster.control_plane.run(*convert, stdin=yaml.safe_dump(POLICY))
    vf = multus.definition("vf", {"type": "sriov", "vlan": 7})
    vf["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": RESOURCE}
    site.cluster.kubectl("apply", "--filename=-", stdin=fragments)
    site.apply(vf, multus.definition("bond", BOND), multus.definition("vlan", VLAN))

    def healthy_vfs():
        return [name for name, each in site.published().items() if name[5:7] in PF_OF_BUS and not each.get("taints")]

    site.until(lambda: len(healthy_vfs()) == 4, "both cards offer their VFs")
    bonded, tagged = tools_pod("bonded"), tools_pod("tagged")
    bonded["metadata"]["annotations"] = {multus.NETWORKS: "vf,vf,bond@bond0"}
    bonded["spec"]["containers"][0]["resources"]["limits"] = {RESOURCE: 2}
    tagged["metadata"]["annotations"] = {multus.NETWORKS: "vlan"}
    site.apply(bonded, tagged)
    site.running("bonded", "tagged")
    yield site
    site.delete_pods()
    site.cluster.kubectl("delete", multus.CRD, "--all")


def active_pf(site):
    member = site.sh("bonded", "cat /sys/class/net/bond0/bonding/active_slave").strip()
    return member and PF_OF_BUS[site.link(member, "bonded")["parentdev"].split(":")[1]]


def test_the_vlan_link_reaches_the_bond(site):
    site.ping("tagged", BONDED)
    assert site.link("net1", "tagged")["linkinfo"]["info_data"]["id"] == 7
    assert [site.vlans_of_vfs(pf) for pf in ("pf1", "pf2")] == [[0, 7], [0, 7]]
    status = json.loads(site.case.pod("bonded")["metadata"]["annotations"][multus.STATUS])
    assert [each["interface"] for each in status] == ["eth0", "net1", "net2", "bond0"]


def test_a_pulled_cable_shows_in_the_pods_status_until_it_is_back(site):
    def complaints():
        [claim] = site.case.pod("bonded")["status"]["containerStatuses"][0]["allocatedResourcesStatus"]
        return [each["message"] for each in claim["resources"] if each["health"] == "Unhealthy"]

    site.guest.set_cable("pf2", plugged=False)
    try:
        assert "pf2 has no carrier" in str(site.until(complaints, "a VF is unhealthy"))
    finally:
        site.guest.set_cable("pf2", plugged=True)
    site.until(lambda: not complaints(), "it is healthy again")


def test_the_bond_fails_over_to_the_other_card(site):
    # An emulated VF keeps its carrier when the cable is pulled, so the PF goes down instead.
    first = active_pf(site)
    site.on_host(f"/bin/ip link set {first} down")
    try:
        site.until(lambda: active_pf(site) not in {"", first}, "the other card takes over")
        site.ping("tagged", BONDED)
    finally:
        site.on_host(f"/bin/ip link set {first} up")
