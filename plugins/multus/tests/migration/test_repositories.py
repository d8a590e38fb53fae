"""``convert -f`` and its report on a repository."""

import json

import pytest
from click.testing import CliRunner

from dragoman_kit import documents
from dragoman_multus._command import command
from plugins.multus.tests.definitions import MAC, MACVLAN, definition, manifest, pod
from plugins.multus.tests.repositories import PLACES, deployment, release, write

BLUE, GREEN, RED = (definition(MACVLAN, name=name) for name in ("blue", "green", "red"))
TEMPLATE = "{{- if .Values.on }}\nannotations:\n  k8s.v1.cni.cncf.io/networks: %s\n{{- end }}\n"
WITH_MAC = json.dumps([{"name": "blue", "mac": MAC}])


@pytest.fixture
def convert(tmp_path):
    def run(*options, **files):
        arguments = ["convert", "-f", write(tmp_path, **files), *options]
        return CliRunner().invoke(command(None), arguments, catch_exceptions=False)

    return run


@pytest.fixture
def report(convert):
    return lambda *options, **files: json.loads(convert("--report", "-ojson", *options, **files).stdout)


def answers(report):
    return [row["canMove"] for row in report["objects"]]


def classes(printed):
    return [body["metadata"]["name"] for body in printed if body["kind"] == "DeviceClass"]


@pytest.mark.parametrize(
    "user",
    [
        *(place("blue") for place in PLACES.values()),
        release('[{"name": "blue", "ips": ["${ADDRESS}"]}]'),
        TEMPLATE % "blue",
        "{{- if .Values.vm }}\nnetworks:\n- multus:\n    networkName: blue\n",
        pod("blue,missing"),
        manifest("VirtualMachine", spec={"networks": [{"multus": {"networkName": "apps/blue"}}]}),
        manifest("CephCluster", spec={"network": {"provider": "multus", "selectors": {"public": "apps/blue"}}}),
        manifest("Setting", "storage-network", value="apps/blue"),
        manifest("ResourceClaim", spec={"parameters": {"netAttachDefName": "blue"}}),
        definition(MACVLAN | {"mtu": 1400}),
    ],
)
def test_a_definition_that_is_still_named_stays_with_its_workloads_and_their_other_networks(convert, user):
    result = convert(blue=BLUE, green=GREEN, red=RED, pod=pod("blue,green"), user=user)
    printed = list(documents.parse(result.stdout_bytes))
    assert printed[:3] == [BLUE, GREEN, pod("blue,green")]
    assert classes(printed) == ["multus.apps.red"]
    [note] = [line for line in result.stderr.splitlines() if "apps/blue: stays" in line]
    assert "user.yaml" in note


@pytest.mark.parametrize(
    ("user", "stays"),
    [
        (release("${NETWORK}"), True),
        (TEMPLATE % "{{ .Values.network }}", True),
        (release("blue", namespace="other"), False),
        (release("blue-2"), False),
        (manifest("Service", "blue", spec={"selector": {"network": "blue"}}), False),
    ],
)
def test_a_variable_may_name_any_definition_and_a_similar_name_does_not(convert, user, stays):
    assert (BLUE in list(documents.parse(convert(blue=BLUE, user=user).stdout_bytes))) == stays


@pytest.mark.parametrize("place", PLACES)
def test_an_annotation_can_move_wherever_it_stands(convert, place):
    result = convert("--report", blue=BLUE, user=PLACES[place]("blue"))
    assert (result.exit_code, "2 of 2 objects can move" in result.stdout) == (0, True)
    [shown] = [part for part in result.stdout.split("\n\n") if part.startswith("# Chart values")]
    expected = {"coexist": True, "namespaces": ["apps"], "rules": {"apps": {"parents": ["eth1"]}}}
    assert list(documents.parse(shown.encode())) == [{"multus": expected}]


@pytest.mark.parametrize(
    ("user", "answer"),
    [
        (release('[{"name": "blue",}]'), False),
        (release('[{"name": "blue", "deviceID": "a"}]'), False),
        ({"defaultSettings": {"storageNetwork": "apps/blue"}}, False),
        (release('[{"name": "blue", "mac": "${MAC}"}]'), None),
        (release("missing"), None),
        (release("", extraObjects=[GREEN]), None),
        (TEMPLATE % "blue", None),
        (json.dumps(GREEN)[:-1], None),
    ],
)
def test_what_cannot_move_differs_from_what_the_files_do_not_show(convert, report, user, answer):
    assert answers(report(blue=BLUE, user=user)) == [True, answer]
    assert convert("--report").exit_code == 1


def test_the_values_hold_up_no_workload(report):
    users = {"a": release("apps/blue", "shop"), "b": release("apps/overlay", "shop"), "c": release("blue")}
    found = report(blue=BLUE, overlay=definition({"type": "flannel"}, name="overlay"), d=pod("missing"), **users)
    rules = {"apps": {"parents": ["eth1"], "usableBy": ["shop"]}}
    assert found["values"]["multus"] == {
        "coexist": True,
        "namespaces": ["shop"],
        "leftToMultus": ["overlay"],
        "rules": rules,
    }


@pytest.mark.parametrize(
    ("networks", "options", "rules"),
    [
        ("blue", [], {"NAMESPACE": {"parents": ["eth1"]}}),
        ("net/blue", [], {"net": {"parents": ["eth1"], "usableBy": ["NAMESPACE"]}}),
        ("blue", ["-n", "home"], {"home": {"parents": ["eth1"]}}),
    ],
)
def test_a_namespace_that_kustomize_sets_is_not_taken_for_default(report, networks, options, rules):
    found = report(*options, blue=definition(MACVLAN, namespace=None), user=release(networks, None))
    assert (answers(found), found["values"]["multus"]["rules"]) == ([True, True], rules)
    assert ("kustomize build" in str(found["notes"])) == (not options)


def test_each_overlay_of_a_definition_is_judged_and_allowed(report):
    found = report(a=BLUE, b=definition(MACVLAN | {"master": "eth2"}), user=pod("blue"))
    assert (answers(found), found["values"]["multus"]["rules"]) == ([True] * 3, {"apps": {"parents": ["eth1", "eth2"]}})
    assert "kustomize build" in str(found["notes"])


def test_many_workloads_fit_one_screen(convert):
    result = convert("--report", blue=BLUE, **{f"app{n}": release("apps/blue", f"team{n}") for n in range(40)})
    assert "41 of 41" in result.stdout
    assert len(result.output.splitlines()) < 24


@pytest.mark.parametrize(
    ("user", "warned"),
    [
        (deployment(WITH_MAC), True),
        (deployment("blue"), False),
        (deployment(WITH_MAC, strategy={"type": "Recreate"}), False),
        (deployment(WITH_MAC, strategy={"rollingUpdate": {"maxSurge": 0}}), False),
        (deployment(WITH_MAC) | {"kind": "DaemonSet"}, False),
        (release(WITH_MAC, controllers={"main": {"strategy": "RollingUpdate"}}), True),
        (release(WITH_MAC, controllers={"main": {"strategy": "RollingUpdate", "type": "statefulset"}}), False),
        (release(WITH_MAC), False),
    ],
)
def test_a_fixed_mac_gets_a_note_if_two_pods_have_it_during_an_update(convert, user, warned):
    assert convert("--report", blue=BLUE, user=user).stdout.count(f"both have the MAC {MAC}") == warned


@pytest.mark.parametrize(("name", "named"), [("sriovnetwork.k8snetworkplumbingwg.io", True), ("gpu.nvidia.com", False)])
def test_a_claim_of_another_network_driver_is_named_beside_a_vf(convert, name, named):
    devices = {"requests": [{"name": "one", "exactly": {"deviceClassName": name}}]}
    result = convert(
        fast=definition({"type": "sriov"}, resource="example.com/fast"),
        claim=manifest("ResourceClaimTemplate", "vf", spec={"spec": {"devices": devices}}),
        user=pod("blue", resourceClaims=[{"name": "old", "resourceClaimTemplateName": "vf"}]),
    )
    assert (f"claim old already gets a device from {name}" in result.stderr) == named


def flux(path, **spec):
    head = {"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization"}
    return head | {"metadata": {"name": "any", "namespace": "flux-system"}, "spec": {"path": path, **spec}}


@pytest.fixture
def folders(tmp_path):
    """Two definitions in one folder, and a workload in another. None has a namespace."""
    for name in ("nets", "camera"):
        (tmp_path / "apps" / name).mkdir(parents=True)
    spare = definition(MACVLAN | {"master": "eth2"}, name="spare", namespace=None)
    write(tmp_path / "apps/nets", blue=definition(MACVLAN, namespace=None), spare=spare)
    write(tmp_path / "apps/camera", user=release("network/blue", None))
    return tmp_path / "apps"


@pytest.mark.parametrize("path", ["./apps/nets", "apps/nets/", "/apps/nets"])
def test_a_folder_has_the_namespace_of_the_innermost_kustomization_that_names_it(report, folders, path):
    write(folders, nets=flux(path, targetNamespace="network"), rest=flux("./apps", targetNamespace="home"))
    assert report()["values"]["multus"] == {
        "coexist": True,
        "namespaces": ["home"],
        "rules": {"network": {"parents": ["eth1", "eth2"], "usableBy": ["home"]}},
    }


@pytest.mark.parametrize("namespaces", [[], ["staging", "production"]])
def test_folders_of_unknown_namespaces_have_different_placeholders(report, folders, namespaces):
    write(folders, **{name: flux("./apps/nets", targetNamespace=name) for name in namespaces})
    found = report()
    assert found["values"]["multus"]["rules"] == {
        "network": {"parents": ["eth1"], "usableBy": ["NAMESPACE(camera)"]},
        "NAMESPACE(nets)": {"parents": ["eth2"]},
    }
    assert "merge their lists" in str(found["notes"])


@pytest.mark.parametrize(
    "pointer",
    [
        flux("./elsewhere"),
        {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "spec": {"source": {"path": "elsewhere"}}},
        {"resources": ["../elsewhere"]},
    ],
)
def test_input_that_only_points_to_other_folders_gets_no_all_clear(convert, pointer):
    result = convert("--report", kustomization=pointer)
    assert (result.exit_code, "elsewhere" in result.stdout, "No Multus" in result.stdout) == (1, True, False)


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("KubeVirt", {"configuration": {"migrations": {"network": "blue"}}}),
        ("HyperConverged", {"liveMigrationConfig": {"network": "blue"}}),
    ],
)
def test_the_namespace_of_kubevirt_s_migration_network_is_served(report, convert, kind, spec):
    files = {"blue": BLUE, "operator": manifest(kind, spec=spec)}
    assert report(**files)["values"]["multus"]["namespaces"] == ["apps"]
    assert BLUE in list(documents.parse(convert(**files).stdout_bytes))
