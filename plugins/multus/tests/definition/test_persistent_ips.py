import json

import pytest

from dragoman_hookspecs import InvalidConfig
from plugins.multus.tests.definitions import MACVLAN, class_config, ipam, network, paths
from plugins.multus.tests.pod_claims import claim, own_parameters

RANGE = ipam("whereabouts", range="192.0.2.0/24")
ALLOWS = {"allowPersistentIPs": True}
ENTRY = {"name": "blue", "ipam-claim-reference": "web.lan"}


@pytest.mark.parametrize(
    ("config", "name"),
    [
        (RANGE | ALLOWS | {"name": "tenant"}, "tenant"),
        (ipam("host-local", subnet="192.0.2.0/24") | ALLOWS, "blue"),
        ({"name": "tenant", "plugins": [RANGE, {"type": "tuning"}]} | ALLOWS, "tenant"),
        ({"name": "tenant", "plugins": [RANGE | ALLOWS]} | ALLOWS, "tenant"),
    ],
)
def test_the_class_names_the_network_and_the_pod_its_claim(config, name):
    translated = network(json.dumps(config))
    found, parameters = claim([ENTRY], translated), class_config(translated)
    assert (parameters["ipamClaim"], parameters["allowed"]["ipamClaim.name"]) == ({"network": name}, {})
    assert (own_parameters(found), found.notes, translated.warnings) == ([{"ipamClaim": {"name": "web.lan"}}], (), [])


@pytest.mark.parametrize(
    ("config", "noted"),
    [(RANGE, []), (MACVLAN | ALLOWS, ["allowPersistentIPs"]), (RANGE | {"allowPersistentIPs": False}, [])],
)
def test_the_reference_is_ignored_with_a_note_unless_a_range_allows_it(config, noted):
    translated = network(config)
    found = claim([ENTRY], translated)
    assert (paths(translated.notes), "ipamClaim.name" in class_config(translated)["allowed"]) == (noted, False)
    assert (own_parameters(found), paths(found.notes)) == ([{}], ["networks[0].ipam-claim-reference"])


def test_a_reference_must_be_the_name_of_an_object():
    with pytest.raises(InvalidConfig, match=r"networks\[0\].*ipamClaim\.name"):
        claim([ENTRY | {"ipam-claim-reference": "other/web.lan"}], network(RANGE | ALLOWS))


@pytest.mark.parametrize("top", [{}, {"allowPersistentIPs": False}])
def test_the_key_inside_plugins_is_a_warning_and_still_serves_a_written_reference(top):
    translated = network(json.dumps({"plugins": [RANGE | ALLOWS]} | top))
    (warning,) = translated.warnings
    assert (warning.path, "move it to the top" in warning.message) == ("plugins[0].allowPersistentIPs", True)
    assert own_parameters(claim([ENTRY], translated)) == [{"ipamClaim": {"name": "web.lan"}}]


def test_two_interfaces_need_two_references_where_those_count():
    with pytest.raises(InvalidConfig, match=r"net1 and net2 both name IPAMClaim web\.lan.*its own definition"):
        claim([ENTRY, ENTRY], network(RANGE | ALLOWS))
    assert not claim([ENTRY, ENTRY | {"ipam-claim-reference": "web.wan"}], network(RANGE | ALLOWS)).notes
    assert own_parameters(claim([ENTRY, ENTRY], network(RANGE))) == [{}, {}]
