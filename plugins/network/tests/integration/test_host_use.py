"""What a Network says about links that their nodes use."""

from dragoman_kit.causes import NodeCauses
from dragoman_kit.generated import fragment_entries
from dragoman_kit.offers import Nodes, Offer, diagnose
from dragoman_network._state import _needs, _status
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER

VFS = {"type": "sriov", "parent": "pf0", "mtu": 9000}
VF = {"deviceManager": "sr-iov", "pfName": "pf0"}


def network(spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}


def published(spec, attributes, node="a"):
    types = {str: "string", int: "int", bool: "bool"}
    attributes = attributes | {"entry": translate(network(spec), DRIVER).entries[0]}
    device = {"name": "device", "attributes": {key: {types[type(each)]: each} for key, each in attributes.items()}}
    pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
    body = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": node}}
    return body | {"spec": {"driver": DRIVER, "nodeName": node, "pool": pool, "devices": [device]}}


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
