"""The annotation that turns a definition's probe off or on."""

import pytest

from dragoman_hookspecs import InvalidConfig
from plugins.multus.tests.definitions import ipam, network, parameters

KEY = "multus.dragoman.dev/detect-conflicts"


@pytest.mark.parametrize(("annotations", "expected"), [({}, None), ({KEY: "false"}, False), ({KEY: "true"}, True)])
def test_it_becomes_the_parameter_of_the_class(annotations, expected):
    assert parameters(network(ipam("dhcp"), annotations=annotations)).get("detectConflicts") is expected


def test_another_value_is_refused():
    with pytest.raises(InvalidConfig, match=r'detect-conflicts.*must be "true" or "false"'):
        network(ipam("dhcp"), annotations={KEY: "maybe"})
