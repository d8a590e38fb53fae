"""``config check`` follows the names between the given objects, and knows that it may see only part of a cluster."""

import re
from pathlib import Path

import pytest
import yaml

from dragoman.cli import command_plugins, descriptors
from dragoman_check._check.files import check_files
from dragoman_kit.commands.manifests import File
from plugins.check.tests.integration.config_objects import network
from plugins.check.tests.integration.edited_objects import written

ROOT = Path(__file__).parents[4]
EXAMPLES = [
    *sorted(ROOT.glob("deploy/examples/*.yaml")),
    *sorted(ROOT.glob("docs/examples/*.yaml")),
    *sorted(ROOT.glob("docs/examples/*/pod.yaml")),
    ROOT / "docs/examples/tutorial",
]
NAME = r"(?P<name>[\w.-]+)"
OBJECT = r"kind: {}\s+metadata:[\s{{]+name: "
REFERENCES = {
    "deviceClassName: |policy-for-class: |dragoman.dev/network: ": OBJECT.format("DeviceClass"),
    "resourceClaimTemplateName: ": OBJECT.format("ResourceClaimTemplate"),
    "resourceClaimName: ": OBJECT.format("ResourceClaim"),
    "serviceName: ": OBJECT.format("Service"),
    r"addressFrom: \{pool: ": OBJECT.format("AddressPool"),
    r"cncf.io/networks: (\w+/)?|networkName: ": OBJECT.format("NetworkAttachmentDefinition"),
    r'\.pool == "|  pool: ': r"pools:\s+- \{?name: ",
    r'\.entry == "': r"- \{name: ",
    r'\.parentIfName == "|parentIfNames: \[': "parentIfName: ",
    r"(requests|members): \[(?!\{)|claims:[\s\[{-]+name: ": "name: ",
    r"podSelector:\s+matchLabels: \{app: |selector: app=": r"labels: \{app: ",
    "- port: ": r"ports: \[\{name: ",
}
"""What stands before a reference, and before its target."""


@pytest.fixture(scope="module")
def check():
    installed = descriptors.find()

    def run(*texts, in_folder=False):
        files = [File(Path(f"{index}.yaml"), text.encode(), in_folder) for index, text in enumerate(texts)]
        checks, _ = command_plugins.checks()
        results = check_files(files, installed, None, checks)
        return list(map(str, results.faults)), results.warnings

    return run


def read(path):
    files = sorted(path.glob("*.yaml")) if path.is_dir() else [path]
    return re.sub(" *#.*", "", "---\n".join(file.read_text() for file in files))


@pytest.mark.variation
@pytest.mark.parametrize("before", REFERENCES)
def test_each_misspelt_reference_in_the_examples_is_named(check, before):
    tried = 0
    for example in EXAMPLES:
        text = read(example)
        targets = {match["name"] for match in re.finditer(REFERENCES[before] + NAME, text)}
        for match in re.finditer(f"(?:{before}){NAME}", text):
            if match["name"] in targets:
                tried += 1
                findings = check(f"{text[: match.end()]}x{text[match.end() :]}")
                assert f"{match['name']}x" in str(findings), (example, match[0])
    assert tried


@pytest.mark.extended
@pytest.mark.variation
def test_the_examples_pass_and_so_does_each_object_alone(check):
    for example in EXAMPLES:
        for text in (read(example), *read(example).split("---\n")):
            assert "is not among" not in str(check(text)), example


def manifest(version, kind, name, spec, **metadata):
    return yaml.safe_dump({"apiVersion": version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec})


def opaque(parameters):
    return [{"opaque": {"driver": "net.dragoman.dev", "parameters": parameters}}]


def device_class(name, **parameters):
    return manifest("resource.k8s.io/v1", "DeviceClass", name, {"config": opaque(parameters)})


def template(wanted="lan", **parameters):
    devices = {"requests": [{"name": "net", "exactly": {"deviceClassName": wanted}}], "config": opaque(parameters)}
    return manifest("resource.k8s.io/v1", "ResourceClaimTemplate", "link", {"spec": {"devices": devices}})


def pod(name="app", field="resourceClaimTemplateName", **spec):
    spec = {"containers": [{"name": "app"}], "resourceClaims": [{"name": "net", field: "link"}], **spec}
    return manifest("v1", "Pod", name, spec)


def definition(**metadata):
    spec = {"config": '{"cniVersion": "1.0.0", "type": "macvlan", "master": "eth1"}'}
    return manifest("k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", "lan", spec, **metadata)


def deny(target, key="k8s.v1.cni.cncf.io/policy-for"):
    metadata = {"namespace": "shop", "annotations": {key: target}}
    return manifest("k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", "deny", {"podSelector": {}}, **metadata)


def values(**more):
    return yaml.safe_dump(
        {"settings": network("storage", "eth1"), "deviceClasses": {"lan": {"pool": "storage"}}, **more}
    )


ANNOTATED_POD = manifest(
    "v1", "Pod", "a", {"containers": [{"name": "a"}]}, annotations={"k8s.v1.cni.cncf.io/networks": "lan"}
)
WARNINGS = {
    "in the annotation dragoman.dev/policy-for-class": [deny("lan"), values()],
    "in the annotation k8s.v1.cni.cncf.io/policy-for": [deny("lan", "dragoman.dev/policy-for-class"), definition()],
    "of namespace shop, but among those of infra": [deny("lan"), definition(namespace="infra")],
    "did you mean lan?": [deny("other, infra/lna"), definition(namespace="infra")],
    "write resourceClaimTemplateName": [pod(field="resourceClaimName"), template()],
    "there is the device pool storage": [template("storage"), values()],
    "give the pod a claim": [ANNOTATED_POD, values()],
    "did you mean network/lan?": [ANNOTATED_POD.replace(": lan", ": network/lann"), definition()],
    "did you mean pool?": [read(ROOT / "deploy/examples/storage.yaml").replace("].pool ==", "].pol ==")],
    "spec.config: shops is not": [device_class("a", namespaces=["shops"]), deny("lan")],
    "spec.namespaces[0]: shops is not": [yaml.safe_dump(written("AddressPool", namespaces=["shops"])), deny("lan")],
    "did you mean vlan100?": [template("vlan010"), device_class("vlan100")],
    "plugins.sriov.enabled": [values(plugins={"sriov": {"enabled": False}}), read(ROOT / "deploy/examples/dpdk.yaml")],
    "plugins.macvlan.enabled": [values(plugins={"macvlan": {"enabled": False}})],
}


@pytest.mark.variation
@pytest.mark.parametrize("words", WARNINGS)
def test_a_name_whose_target_seems_to_be_given_gets_a_warning(check, words):
    faults, (warning,) = check(*WARNINGS[words])
    assert not faults
    assert words in warning


TAINT = {"deviceSelector": {"all": True}, "taint": {"key": "a", "effect": "NoSchedule"}}
VALID = {
    "a definition that may be in the cluster": [deny("backup"), definition()],
    "a namespace that Kustomize sets": [deny("lan"), definition()],
    "a class that stands for a definition": [deny("lan"), device_class("lan", reportAs={"name": "shop/lan"})],
    "the next team": [device_class("a", namespaces=["team-b"]), definition(namespace="team-a")],
    "another project's kind": [manifest("metallb.io/v1beta1", "AddressPool", "a", {})],
    "the next VLAN": [template("vlan200"), device_class("vlan100")],
    "another last label": [template("multus.shop.backup"), device_class("multus.shop.storage")],
    "a plugin without settings is off": [values(plugins={"sriov": {"enabled": False}})],
    "a taint for all devices": [manifest("resource.k8s.io/v1", "DeviceTaintRule", "all", TAINT)],
    "a container of 1.38": [pod(containers=[{"name": "app", "hostCgroupNamespace": True}])],
    "eth0 in an isolated pod": [template(podIfName="eth0"), pod(podNetwork="Isolated")],
}


@pytest.mark.variation
@pytest.mark.parametrize("case", VALID)
def test_valid_input_passes_without_a_warning(check, case):
    assert check(*VALID[case]) == ([], [])


def test_eth0_is_taken_if_any_pod_has_the_clusters_network(check):
    (fault,), _ = check(template(podIfName="eth0"), pod(podNetwork="Isolated"), pod("other"))
    assert "already has an interface eth0" in fault


def application(text, chart="dragoman"):
    return manifest("argoproj.io/v1alpha1", "Application", "a", {"source": {"chart": chart, "helm": {"values": text}}})


BROKEN = "agent: {port: 1\n"
RELEASE = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "a", {"chart": {"spec": {"chart": "dragoman"}}})


@pytest.mark.variation
@pytest.mark.parametrize(
    ("text", "errors"),
    [
        (application(BROKEN), 1),
        (application("agent.port=1"), 1),
        (application(values() + BROKEN, chart=""), 1),
        (manifest("helm.cattle.io/v1", "HelmChart", "a", {"chart": "dragoman", "valuesContent": BROKEN}), 1),
        (yaml.safe_dump({"apiVersion": "v1", "kind": "ConfigMap", "data": {"values.yaml": values() + BROKEN}}), 1),
        (values() + BROKEN, 1),
        (f"{RELEASE}  values:\n    {BROKEN}", 1),
        (f"{RELEASE}  values: [a]", 1),
        (application(BROKEN, chart="other"), 0),
        (application("agent: {port: ${PORT}}"), 0),
        (values() + "{{- include 'more' . }}", 0),
        (BROKEN, 0),
    ],
)
def test_values_that_cannot_be_parsed_are_an_error_if_they_are_ours_and_no_template(check, text, errors):
    faults, _ = check(text, in_folder=True)
    assert len(faults) == errors
