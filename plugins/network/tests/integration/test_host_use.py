"""What a Network says about links that their nodes use, also while its agents are too old to look at that."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit.causes import NodeCauses
from dragoman_kit.generated import fragment_entries
from dragoman_kit.offers import Nodes, Offer, diagnose
from dragoman_network import _needs, _status
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER

NICS = {"type": "netdev", "selectors": [{"drivers": ["ice"]}]}
VFS = {"type": "sriov", "parent": "pf0", "mtu": 9000}
BRIDGE = {"type": "bridge", "parent": "br0", "mtu": 9000}
NIC = {"deviceManager": "netdev", "ifName": "ens2", "mac": "02:00:00:00:00:0a"}
VF = {"deviceManager": "sr-iov", "pfName": "pf0"}
PORT = {"deviceManager": "bridge", "parentIfName": "br0", "hasUplink": True, "defaultMtu": 1500}


def network(spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}


def published(spec, attributes, node="a"):
    types = {str: "string", int: "int", bool: "bool"}
    attributes = attributes | {"entry": translate(network(spec), DRIVER).entries[0]}
    device = {"name": "device", "attributes": {key: {types[type(each)]: each} for key, each in attributes.items()}}
    pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
    body = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": node}}
    return body | {"spec": {"driver": DRIVER, "nodeName": node, "pool": pool, "devices": [device]}}


@pytest.mark.parametrize(
    ("spec", "attributes", "warning"),
    [
        (NICS, NIC, "ens2 of node a is skipped if"),
        (NICS, NIC | {"hostAddress": ""}, ""),
        (NICS | {"dhcp": True}, NIC, ""),
        (NICS | {"selectors": [{"macs": ["02:00:00:00:00:0A"]}]}, NIC, ""),
        (VFS, VF, "has raised PF pf0 of node a to 9000"),
        (VFS, VF | {"parentMtu": 9000}, ""),
        (VFS | {"mtu": 1400}, VF, ""),
        (BRIDGE, PORT, "9000 is above the MTU of bridge br0 on node a"),
        (BRIDGE, PORT | {"defaultMtu": 9000}, ""),
    ],
)
def test_the_check_names_the_links_that_an_upgrade_may_take_away(spec, attributes, warning):
    documents = yaml.safe_dump_all([network(spec), published(spec, attributes)])
    result = CliRunner().invoke(main, ["config", "check", "--strict", "-"], documents)
    assert result.exit_code == (1 if warning else 0), result.output
    assert warning in result.output


def test_the_status_says_why_a_pf_is_not_raised():
    translation = translate(network(VFS), DRIVER)
    needs = fragment_entries(translation.links[0].fragment)["sriov"][1]["name"]
    withheld = [{"cause": "the node uses pf0", "facts": {"reason": "HostUsesLink"}, "entries": [needs]}]
    report = {"spec": {"driver": DRIVER, "nodeName": "a"}, "status": {"withheld": withheld}}
    nodes, (link,) = Nodes([NodeCauses.of(report, DRIVER)]), translation.links

    def verdict(*slices):
        offers = [offer for body in slices for offer in Offer.all_in(body)]
        return _status.verdict([(link, diagnose(_needs.of_link(link).need, offers, nodes))])

    small, large = published(VFS, VF | {"parentMtu": 1500}), published(VFS, VF | {"parentMtu": 9000}, node="b")
    assert verdict(small) == ("MtuTooLarge", "on node a, the node uses pf0")
    assert verdict(small, large) == ("Ready", "on node a, the node uses pf0")
