"""An entry under ``plugins`` grants what it lists, and nothing else."""

import pytest

from tests.cluster.chart.rendering import mistakes, pod_of, render
from tests.cluster.harness.programs import helm

AGENT, CONTROLLER = "DaemonSet/dragoman-agent", "Deployment/dragoman-controller"
RULE = {"apiGroups": [""], "resources": ["configmaps"], "resourceNames": ["ports"], "verbs": ["get"]}
ENTRY = {
    "image": "tty:1",
    "privileged": True,
    "hostPaths": [{"path": "/dev/ttyS0", "mountPath": "/host/tty", "type": "CharDevice"}],
    "rules": {"agent": [RULE]},
}


@pytest.fixture(scope="module")
def plain():
    return render({})


def host_access(objects, name=AGENT):
    pod = pod_of(objects, name)
    paths = [volume["hostPath"] for volume in pod["volumes"] if "hostPath" in volume]
    return pod["containers"][0]["securityContext"], paths


def test_an_image_alone_grants_nothing(plain):
    objects = render({"plugins.netdev2.image": "tty:1"})

    # Admission learns that the name is no misspelling of netdev.
    changed = {AGENT, CONTROLLER, "ValidatingAdmissionPolicy/dragoman-network-spec"}
    assert {name for name in objects if objects[name] != plain.get(name)} == changed
    for name in (AGENT, CONTROLLER):
        assert host_access(objects, name) == host_access(plain, name)


def test_grants_reach_only_the_agents_own_container(plain):
    objects = render({"plugins.tty": ENTRY, "global.imageRegistry": "mirror.example.com"})

    context, paths = host_access(objects)
    assert (context["privileged"], context["readOnlyRootFilesystem"]) == (True, True)
    assert {"path": "/dev/ttyS0", "type": "CharDevice"} in paths
    assert objects["ClusterRole/dragoman-agent"]["rules"] == [*plain["ClusterRole/dragoman-agent"]["rules"], RULE]
    assert objects["ClusterRole/dragoman-controller"] == plain["ClusterRole/dragoman-controller"]
    copy, install = pod_of(objects, AGENT)["initContainers"]
    assert copy["image"] == "mirror.example.com/tty:1"
    assert copy["securityContext"] == install["securityContext"] == host_access(plain, CONTROLLER)[0]


def test_a_disabled_entry_keeps_only_the_rights_that_old_pods_still_need(plain):
    objects = render({"plugins.tty": ENTRY | {"enabled": False}, "plugins.usb.image": "usb:1"})

    assert host_access(objects) == host_access(plain)
    assert RULE in objects["ClusterRole/dragoman-agent"]["rules"]
    assert pod_of(objects, AGENT)["initContainers"][-1]["args"] == ["/wheels/usb", "/wheels/tty"]


@pytest.mark.parametrize("read_only", [True, False])
def test_a_path_of_two_plugins_is_mounted_once(read_only):
    first, second = {"path": "/opt/x", "readOnly": True}, {"path": "/opt/x/", "readOnly": read_only}
    objects = render({"plugins.tty.hostPaths": [first], "plugins.usb.hostPaths": [second]})

    mounts = pod_of(objects, AGENT)["containers"][0]["volumeMounts"]
    assert [mount.get("readOnly", False) for mount in mounts if "/opt/x" in mount["mountPath"]] == [read_only]


def test_the_examples_entries_fit_the_chart():
    files = sorted(helm.DEPLOY.parent.glob("docs/examples/*/values.yaml"))
    objects = helm.objects(helm.template({}, *(f"--values={file}" for file in files)))

    images = [container["image"] for container in pod_of(objects, AGENT)["initContainers"][:-1]]
    assert images == [f"{file.parent.name}:0.1.0" for file in files]


def test_mistakes_in_an_entry_are_refused():
    message = mistakes(
        {
            "plugins.tty": ENTRY | {"hostPaths": [{"path": "/dev/kvm"}]},
            "plugins.usb.imagePullPolicy": "Always",
            f"plugins.{'x' * 51}.image": "x",
            "agent.securityContext.privileged": False,
        }
    )

    for cause in ("/dev/kvm needs a type", "needs plugins.usb.image", "at most 50", "privileged contradicts"):
        assert cause in message
    assert "resourceName" in mistakes({"plugins.tty.rules.agent": [RULE | {"resourceName": ["ports"]}]})
