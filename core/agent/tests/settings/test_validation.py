"""Checks of NodeConfigs and ClusterConfigs, host-only fields, and redaction."""

import json
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from dragoman.cli import descriptors
from dragoman.settings.documents import check_document
from dragoman.settings.installed import Installed
from dragoman.settings.redaction import redact, redact_settings
from dragoman.settings.spelling import section_keys
from dragoman_hookspecs import HOST_ONLY, DeviceManager


@dataclass(frozen=True, kw_only=True)
class Port:
    name: str
    login: str = field(default="", metadata=HOST_ONLY)


@dataclass(frozen=True, kw_only=True)
class Acme:
    site: str
    ports: tuple[Port, ...] = ()
    programs: tuple[Path, ...] | None = None


INSTALLED = Installed([DeviceManager(type="acme-nic", settings_key="acme", settings=Acme, create=object)])


def faults(kind, spec):
    report = check_document({"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "spec": spec}, INSTALLED)
    return {fault.path: fault.message for fault in report.faults}


def acme(section):
    return {"deviceManagerConfigs": {"acme": section}}


def pool(manager):
    return {"pools": [{"name": "p", "filter": {"deviceManagers": [manager]}}]}


@pytest.mark.parametrize(
    ("spec", "path"),
    [
        ({"paths": {"cdiDir": "/x"}}, "paths"),
        ({"paths": None}, "paths"),
        ({"kubernetes": {"kubeconfig": "/x"}}, "kubernetes"),
        ({"nodeName": "other"}, "nodeName"),
        ({"blockedPlugins": []}, "blockedPlugins"),
        ({"monitoring": {"listen": ":80"}}, "monitoring.listen"),
        ({"monitoring": None}, "monitoring.listen"),
        (acme({"site": "s", "programs": ["/x"]}), "deviceManagerConfigs.acme.programs"),
        (acme({"site": "s", "ports": [{"name": "a", "login": "x"}]}), "deviceManagerConfigs.acme.ports[0].login"),
        (acme(None), "deviceManagerConfigs.acme.programs"),
        ({"deviceManagerConfigs": None}, "deviceManagerConfigs.acme.programs"),
    ],
)
def test_only_a_file_may_set_or_reset_a_host_only_field(spec, path):
    assert check_document(spec, INSTALLED).faults == []
    assert list(faults("NodeConfig", spec)) == [f"spec.{path}"]
    assert list(faults("ClusterConfig", {"spec": spec})) == [f"spec.spec.{path}"]


@pytest.mark.parametrize(
    "spec",
    [
        {"driverName": "a.example.com", "draRegistrationTimeout": 5, "monitoring": {"trafficCounters": True}},
        acme({"enabled": True}) | pool("acme-nic"),
        pool("sr-iov"),
        {"deviceManagerConfigs": {"thirdParty": {"any": ["thing"]}}} | pool("third-party"),
    ],
)
def test_valid_specs(spec):
    assert faults("ClusterConfig", {"spec": spec}) == {}


@pytest.mark.parametrize(
    ("spec", "path", "words"),
    [
        ({"nodeSelecter": {}, "spec": {}}, "spec.nodeSelecter", "nodeSelector"),
        ({"nodeSelector": {"role": "x"}, "spec": {}}, "spec.nodeSelector.role", "matchLabels"),
        ({"nodeSelector": {"matchLabels": {"a b": "x"}}, "spec": {}}, "spec.nodeSelector.matchLabels", "label key"),
        (
            {"nodeSelector": {"matchExpressions": [{"key": "a", "operator": "In"}]}, "spec": {}},
            "spec.nodeSelector.matchExpressions[0].values",
            "empty",
        ),
        (None, "spec.spec", "missing"),
        ({"spec": None}, "spec.spec", "object"),
        ({"spec": pool("sriov")}, "spec.spec.pools[0].filter.deviceManagers[0]", "did you mean sr-iov"),
        ({"spec": acme({"ports": [{}]})}, "spec.spec.deviceManagerConfigs.acme.ports[0].name", "missing"),
    ],
)
def test_an_error_is_named_by_its_path_in_the_object(spec, path, words):
    assert words in faults("ClusterConfig", spec)[path]


@pytest.mark.parametrize(
    "spec",
    [
        acme({"ports": [{"name": "a", "login": "hunter2"}]}),
        acme({"apiKey": "hunter2"}),
        acme({"site": "https://me:hunter2@example.com/"}),
        acme({"site": "https://example.com/?token=hunter2"}),
        {"pluginConfigs": {"notInstalled": {"harmless": "hunter2"}}},
    ],
)
def test_secrets_are_removed_from_a_copy(spec):
    assert "hunter2" not in json.dumps(redact_settings(spec, INSTALLED.descriptors))
    assert "hunter2" in json.dumps(spec)


def test_ordinary_values_are_not_redacted():
    value = {"settings_key": "acme", "taints": [{"key": "down"}], "server": "https://example.com:6443/a"}
    assert redact(value) == value


def test_the_keys_of_all_standard_plugins_are_known_where_they_are_not_installed():
    assert section_keys(Installed()) == section_keys(descriptors.find())
