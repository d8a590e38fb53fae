"""Plugins cannot import each other, so these tests tie a parameter's readers to its owner."""

import dataclasses

import pytest

import dragoman_bridge
import dragoman_macvlan
import dragoman_netdev
import dragoman_sriov
from dragoman.cli import descriptors
from dragoman.model.claims.parameters import decode
from dragoman.plugins import PluginState, Sections, contexts, load
from dragoman.settings.documents import check_document
from dragoman_hookspecs import Context, Controller
from dragoman_multus._controller.settings import SourceCheck
from dragoman_policy._plugin import source_check


@pytest.mark.parametrize(
    ("manager", "written", "feature"),
    [
        (dragoman_macvlan.plugin, {"parentRdma": True}, "parent_rdma"),
        (dragoman_bridge.plugin, {"vlanTrunk": [7]}, "vlan_trunk"),
        (dragoman_netdev.plugin, {"needVhostNet": True}, "need_vhost_net"),
        (dragoman_sriov.plugin, {"needVhostNet": True}, "need_vhost_net"),
    ],
)
def test_other_plugins_see_a_feature_that_a_managers_parameter_turns_on(manager, written, feature):
    assert decode(written, manager.parameters).enables(feature)
    assert not decode({}, manager.parameters).enables(feature)


def with_rule(parameters):
    return {"multus": {"rules": {"red": {"sourceCheck": parameters}}}}


def test_a_multus_rule_has_the_keys_and_defaults_of_the_source_check():
    assert dataclasses.asdict(SourceCheck()) == dataclasses.asdict(source_check.parameters())


@pytest.mark.parametrize(
    ("parameters", "path"),
    [({"macs": ["01:00:5e:00:00:01"]}, "macs[0]"), ({"addresses": [f"10.0.{n}.0/24" for n in range(65)]}, "addresses")],
)
def test_a_rule_that_the_nodes_would_refuse_passes_neither_the_check_nor_the_controller(tmp_path, parameters, path):
    (fault,) = check_document({"pluginConfigs": with_rule(parameters)}, descriptors.find()).faults
    assert fault.path == f"pluginConfigs.multus.rules.red.sourceCheck.{path}"

    context = contexts(Context(node_name="a", driver_name="d.io", state_dir=tmp_path, cdi_dir=tmp_path))
    statuses = load(sections=Sections(others=with_rule(parameters)), context=context, only=Controller).statuses
    assert [each.state for each in statuses if each.settings_key == "multus"] == [PluginState.INVALID_SETTINGS]


def test_without_its_owner_the_rule_is_said_to_be_unchecked():
    report = check_document({"pluginConfigs": with_rule({})}, descriptors.find(blocked=["dragoman-policy"]))
    (note,) = report.verdict.unchecked
    assert (report.faults, "sourceCheck: is not checked" in note) == ([], True)
