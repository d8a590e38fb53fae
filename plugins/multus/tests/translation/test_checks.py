"""What ``dragoman config check`` reports about a definition."""

import pytest

from dragoman_hookspecs import ConfigWarning
from dragoman_multus._checks import check_definitions

from .definitions import MACVLAN, definition, ipam

SUBNET = "192.0.2.0/24"


@pytest.mark.parametrize(
    ("config", "path", "words"),
    [
        ({"type": "macvlan", "mastr": "eth1"}, "mastr", "did you mean master?"),
        (MACVLAN | {"ipam": {"range": SUBNET}}, "ipam.range", "ipam has no type"),
        (ipam("whereabouts", range=SUBNET, range_start="192.0.3.1"), "ipam.range_start", "not an address in"),
        (ipam("whereabouts", range="192.0.2.0"), "ipam.range", SUBNET),
        (ipam("host-local", subnet=SUBNET, rangeStart="192.0.2.9", rangeEnd="192.0.2.8"), "ipam.rangeEnd", "before"),
        (MACVLAN | {"mtu": "1500"}, "mtu", "remove the quotes"),
        ({"type": "bridge", "hairpinMode": "false"}, "hairpinMode", "remove the quotes"),
        ({"type": "sriov", "deviceID": "0000:3b:00.1", "spoofchk": False}, "spoofchk", '"on", "off", not false'),
        ('{"type":\N{NO-BREAK SPACE}"macvlan"}', "spec.config", "no-break space"),
        ("{\N{LEFT DOUBLE QUOTATION MARK}type", "spec.config", "left double quotation mark"),
    ],
)
def test_a_mistake_gets_one_warning_with_its_cause(config, path, words):
    ((warning,),) = check_definitions([definition(config)])
    assert (type(warning), warning.path) == (ConfigWarning, path)
    assert words in warning.message


def test_a_misspelt_config_key_is_named():
    ((_, warning),) = check_definitions([definition(MACVLAN) | {"spec": {"confg": "{}"}}])
    assert (warning.path, "did you mean config?" in warning.message) == ("spec.confg", True)


def test_a_note_on_how_a_correct_definition_is_served_is_no_warning():
    config = ipam("host-local", subnet=SUBNET, rangeStart="192.0.2.9", rangeEnd="192.0.2.9", dataDir="/run/cni")
    assert check_definitions([definition(config | {"args": {"cni": {"labels": []}, "team": "db"}})]) == [[]]
