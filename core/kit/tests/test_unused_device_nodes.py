"""Which containers count as users of a claim's device nodes."""

import pytest

from dragoman_kit.device_nodes import RequestNodes, unused

PRIVILEGED, LISTING = {"securityContext": {"privileged": True}}, {"resources": {"claims": [{"name": "nic"}]}}


@pytest.mark.parametrize(
    ("main", "init", "warns"), [({}, PRIVILEGED, True), (PRIVILEGED, {}, False), ({}, PRIVILEGED | LISTING, False)]
)
def test_a_privileged_init_container_does_not_hide_that_the_others_lack_the_nodes(main, init, warns):
    spec = {"containers": [{"name": "app", **main}], "initContainers": [{"name": "setup", **init}]}
    nodes = RequestNodes(names=["nic"], request="rail", paths=["/dev/infiniband"])
    assert (unused(spec, [nodes]) is not None) is warns
