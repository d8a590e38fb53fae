"""Every value has an effect or is refused, wherever the chart is rendered."""

import json
import random
import re
import shutil
import string
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
import yaml

from dragoman.model.spelling import near_miss
from tests.cluster.chart.rendering import mistakes, pod_of, render
from tests.cluster.harness.nodes.cluster import run_helm
from tests.cluster.harness.programs import helm, prometheus
from tests.cluster.harness.scenarios.flows import POLICY_CRD
from tests.cluster.harness.tools import Failed, environment, run

SCHEMA = json.loads((helm.CHART / "values.schema.json").read_text())
DEFAULTS = yaml.safe_load((helm.CHART / "values.yaml").read_text())
MONITORED = {f"monitoring.{name}.enabled": True for name in ("serviceMonitor", "alerts", "dashboard")}
WITH_HOOKS = {"uninstall.renderWithoutCluster": True}
NUMBERS = ["apiServer.port", "agent.port", "agent.maxSurge", "agent.minReadySeconds", "controller.replicas"]
NUMBERS += ["uninstall.timeout"]
NUMBERS += [
    f"agent.{kind}Probe.{key}"
    for kind in ("startup", "readiness", "liveness")
    for key in ("initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold")
]
POD = {
    "priorityClassName": "@",
    "resources": {"limits": {"cpu": "@"}},
    "tolerations": [{"key": "@"}],
    "affinity": {"nodeAffinity": {"a": "@"}},
    "extraEnv": [{"name": "@"}],
    "podSecurityContext": {"seLinuxChangePolicy": "@"},
    "securityContext": {"procMount": "@"},
    **{key: {"a": "@"} for key in ("nodeSelector", "podAnnotations", "podLabels")},
}
TEXTS = {
    **dict.fromkeys(["nameOverride", "driverName", "image.repository", "image.tag", "global.imageRegistry"], "@"),
    **dict.fromkeys(["apiServer.host", "deviceClasses.x.pool", "deviceClasses.x.extendedResourceName"], "@"),
    **{key: ["@"] for key in ("global.imagePullSecrets", "thirdPartyNames", "admission.extraParameters")},
    **{f"host.{key}": "/@/a" for key in ("kubeletRoot", "runtimeSocket", "nriSocket")},
    **{f"host.{key}Dir": "/@" for key in ("cdi", "netns", "state", "run", "dropIn")},
    **{f"monitoring.{key}.labels": {"a": "@"} for key in ("serviceMonitor", "alerts", "dashboard")},
    **{f"{part}.{key}": value for part in ("agent", "controller") for key, value in POD.items()},
    **{f"multus.{key}": ["@"] for key in ("namespaces", "leftToMultus")},
    "multus.resources": ["example.com/@"],
    "multus.trunks": {"@": [100]},
    "multus.rules": {"a": {"parents": ["@"]}},
    "imagePullSecrets": [{"name": "@"}],
    "deviceClasses.x.selectors": ["@"],
    "deviceClasses.x.parameters": {"podIfName": "@"},
    "plugins.x.hostPaths": [{"path": "/@"}],
    "plugins.x.image": "@",
    "plugins.x.parameters": ["@"],
    "plugins.x.rules.agent": [{"apiGroups": [""], "resources": ["@"], "verbs": ["get"]}],
    "plugins.x.rules.controller": [{"apiGroups": [""], "resources": ["@"], "verbs": ["get"]}],
    "settings": {"deviceManagerConfigs": {"optics": {"a": "@"}}},
}
"""``@`` is replaced by a word that must then be in the output."""
LITERALS = {
    "image.digest": "sha256:" + "0" * 64,
    "plugins.x.capabilities": ["SYS_RAWIO"],
    "admission.actions": ["Audit"],
    "monitoring.serviceMonitor.interval": "77s",
    **{key: 54321 + index for index, key in enumerate(NUMBERS)},
}


def leaves(schema, path=""):
    """Yield the path and schema of each value. The chart passes those in TEXTS on as a whole."""
    below = schema.get("properties")
    if path in ("plugins", "deviceClasses"):
        below = {"x": schema["additionalProperties"]}
    if path in TEXTS or not below:
        yield path, schema
    else:
        for key, each in below.items():
            yield from leaves(each, f"{path}.{key}".lstrip("."))


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, "system-cluster-critical"),
        ({"agent.priorityClassName": "platform"}, "platform"),
        ({"agent.priorityClassName": ""}, None),
        ({"controller.priorityClassName": ""}, None),
    ],
)
def test_the_controller_has_a_system_priority_only_where_the_agent_has(values, expected):
    objects = render(values | WITH_HOOKS | {"multus.namespaces": ["a"]})
    assert pod_of(objects, "Deployment/dragoman-controller").get("priorityClassName") == expected
    assert "priorityClassName" not in pod_of(objects, "Job/dragoman-multus-clean"), "it runs without GKE's quota"


@pytest.mark.parametrize(
    ("given", "added"),
    [
        ([], ["not-ready", "unreachable"]),
        ([{"operator": "Exists", "effect": "NoSchedule"}, {"key": "infra"}], ["not-ready", "unreachable"]),
        ([{"key": "node.kubernetes.io/unreachable", "effect": "NoExecute", "tolerationSeconds": 99}], ["not-ready"]),
        ([{"operator": "Exists"}], []),
    ],
)
def test_the_controller_soon_leaves_a_lost_node_unless_its_values_cover_that_taint(given, added):
    pod = pod_of(render({"controller.tolerations": given}), "Deployment/dragoman-controller")
    short = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 10}
    assert pod["tolerations"] == given + [short | {"key": f"node.kubernetes.io/{name}"} for name in added]


def test_several_controllers_prefer_different_nodes_unless_they_have_an_affinity():
    objects = render({"controller.replicas": 2})
    apart = pod_of(objects, "Deployment/dragoman-controller")["affinity"]["podAntiAffinity"]
    (preference,) = apart["preferredDuringSchedulingIgnoredDuringExecution"]
    own = objects["Deployment/dragoman-controller"]["spec"]["selector"]
    assert preference["podAffinityTerm"] == {"topologyKey": "kubernetes.io/hostname", "labelSelector": own}

    given = {"nodeAffinity": {"a": "b"}}
    objects = render({"controller.replicas": 2, "controller.affinity": given})
    assert pod_of(objects, "Deployment/dragoman-controller")["affinity"] == given


def test_every_text_and_number_reaches_the_output():
    words = {key: f"word{index}x" for index, key in enumerate(TEXTS)}
    values = {key: json.loads(json.dumps(value).replace("@", words[key])) for key, value in TEXTS.items()}
    words |= {key: str(value[0] if isinstance(value, list) else value) for key, value in LITERALS.items()}

    text = helm.template(MONITORED | WITH_HOOKS | values | LITERALS)

    assert [key for key, word in words.items() if word not in text] == []
    switches = ("boolean", ["boolean", "null"])
    others = {path for path, each in leaves(SCHEMA) if each.get("type") not in switches and "enum" not in each}
    assert others == set(words)


@pytest.mark.extended
def test_every_switch_changes_the_output_or_is_refused():
    entry = {"enabled": True, "writableSysfs": False, "privileged": False, "image": "x", "imagePullPolicy": "Never"}
    base = MONITORED | {"plugins.sriov.writableSysfs": False, "plugins.x": entry}
    base |= WITH_HOOKS | {"multus.namespaces": ["a"]}
    current = base | {f"plugins.x.{key}": value for key, value in entry.items()}
    changes = []
    for path, schema in leaves(SCHEMA):
        if path == "crds.keep":
            continue  # only accepted, because releases have stored it
        if choices := schema.get("enum") or (schema.get("type") == "boolean" and [True, False]):
            default = DEFAULTS
            for key in [] if path in current else path.split("."):
                default = default[key]
            changes += [{path: choice} for choice in choices if choice != current.get(path, default)]

    def output(change):
        try:
            return helm.without_checksums(helm.template(base | change))
        except Failed as error:
            return str(error)

    with ThreadPoolExecutor(2) as threads:
        unchanged, *changed = threads.map(output, [{}, *changes])

    assert [change for change, text in zip(changes, changed, strict=True) if text == unchanged] == []
    assert [change for change, text in zip(changes, changed, strict=True) if "exit code" in text] == [
        {"enabled": False},
        {"controller.enabled": False},
    ]


def test_values_that_the_chart_would_drop_are_refused():
    message = mistakes(
        {
            "plugins": {"sr-iov": {"enabled": False}, "dragoman-vlan": {"enabled": False}, "cni-ipam": {}},
            "agent": {"port": 9000, "podLabels": {"app.kubernetes.io/name": "a"}},
            "controller.podAnnotations": {"checksum/settings": "a"},
            "controller.extraEnv": [{"name": "DRAGOMAN_DRIVER_NAME", "value": "a.example.com"}],
            "apiServer.port": 443,
            "settings": {"nodeName": "a", "monitoring": {"listen": "127.0.0.1:9473"}},
            "monitoring.serviceMonitor.enabled": True,
        }
    )
    for words in (
        *("did you mean sriov?", "plugins.dragoman-vlan", "pluginConfigs.cniIpam", "agent.port is 9000"),
        *("agent.podLabels", "controller.podAnnotations", "controller.extraEnv", "apiServer.port"),
        *("settings.nodeName", "Prometheus cannot reach"),
    ):
        assert words in message


def test_multus_support_is_refused_where_pods_would_start_without_their_networks():
    values = {"multus": {"namespaces": ["a"], "coexist": False, "leftToMultus": ["b"]}, "plugins.multus.enabled": False}
    with pytest.raises(Failed) as refused:
        helm.template(values | {"settings.pluginConfigs.multus.namespaces": ["c"]}, "--kube-version=1.35.4")
    for words in ("1.36 or newer", "plugins.multus.enabled", "needs multus.coexist", "use the value multus.namespaces"):
        assert words in str(refused.value)
    assert "'parent' not allowed" in mistakes({"multus.rules.a.parent": ["eth1"]})


def test_a_class_without_a_pool_leaves_out_the_devices_of_definitions():
    classes = {"deviceClasses": {"any": {"selectors": ["true"]}}}
    off, on = (render(classes | more)["DeviceClass/any"] for more in ({}, {"multus.namespaces": ["a"]}))
    assert "dragoman.dev/fragments" not in str(off)
    assert on["spec"]["selectors"][1]["cel"]["expression"].endswith('.pool != "dragoman.dev/fragments"')


def test_the_agents_can_be_kept_from_writing_the_objects_of_whereabouts():
    def verbs(values):
        rules = render(values)["ClusterRole/dragoman-agent"]["rules"]
        return {verb for rule in rules if rule["apiGroups"] == ["whereabouts.cni.cncf.io"] for verb in rule["verbs"]}

    assert {"create", "update"} <= verbs({})
    assert {"list"} <= verbs({"plugins.addresses.writeWhereabouts": False}) <= {"get", "list", "watch"}
    assert "'writeWhereabouts' not allowed" in mistakes({"plugins.multus.writeWhereabouts": False})


def test_the_crd_of_definitions_is_installed_only_where_it_is_missing():
    crd, values = "network-attachment-definitions.k8s.cni.cncf.io", {"multus.namespaces": ["a"]}
    assert (
        render(values)[f"CustomResourceDefinition/{crd}"]["metadata"]["annotations"]["helm.sh/resource-policy"]
        == "keep"
    )
    assert crd not in helm.template(values, "--api-versions=k8s.cni.cncf.io/v1/NetworkAttachmentDefinition")
    assert crd not in helm.template({})


@pytest.mark.parametrize(
    ("values", "listen"),
    [
        ({}, "127.0.0.1:9473"),
        ({"agent.port": 9000}, "127.0.0.1:9000"),
        ({"monitoring.serviceMonitor.enabled": True}, ":9473"),
        ({"monitoring.dashboard.enabled": True}, ":9473"),
        ({"settings.monitoring.listen": ":9100"}, ":9100"),
    ],
)
def test_the_network_reaches_the_agents_port_only_for_monitoring(values, listen):
    settings = yaml.safe_load(render(values)["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])
    assert settings["monitoring"]["listen"] == listen


def test_mistakes_in_the_settings_are_refused():
    assert "'fliter' not allowed" in mistakes({"settings.pools": [{"name": "x", "fliter": {}}]})
    pool = {"name": "a", "filter": {"deviceManagers": ["sriov"], "ifNames": ["eth1"]}}
    settings = {"deviceManagerConfigs": {"macvaln": {}, "metadata": {}}, "pluginConfigs": {"cniipam": {}}}
    settings |= {"pools": [pool, pool], "requiredPlugins": ["dragoman-dumy", "sriov"]}
    message = mistakes({"settings": settings, "plugins.sriov.enabled": False})
    for name in ("macvlan", "cniIpam", "sr-iov", "dummy"):
        assert f"did you mean {name}?" in message
    for words in ("belongs under settings.pluginConfigs", "repeats the name a", "the interface eth1", "also blocked"):
        assert words in message


def test_sections_of_third_parties_and_nulls_reach_the_agent():
    managers = {name: {"links": [1]} for name in ("bridged", "macvtap", "vxlan", "wireguard", "netdev2")}
    settings = {"deviceManagerConfigs": managers, "monitoring": {"listen": "127.0.0.1:9000"}}
    settings["pools"] = [{"name": "a", "filter": {"deviceManagers": ["vxlan", "netdev2", "sr-iov"]}}]
    settings |= {"inventory": {"interval": None}, "blockedPlugins": ["Dragoman_Pool.Status"]}

    found = render({"settings": settings, "thirdPartyNames": ["netdev2"]})

    written = yaml.safe_load(found["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])
    assert written.get("inventory", {}).get("interval") is None
    assert all(written[key] == value for key, value in settings.items() if key != "inventory")
    assert found["Service/dragoman-agent"]["spec"]["ports"][0]["port"] == 9000


def test_helm_and_the_agent_agree_on_near_misses(tmp_path):
    known = ["vlan", "rxQueue", "macvlan", "ipvlan", "poolStatus", "addressPools"]
    rng, names = random.Random(18), set()
    while len(names) < 150:
        word = list(rng.choice(known))
        for _ in range(rng.randint(1, 3)):
            at, letter = rng.randrange(len(word)), rng.choice(string.ascii_letters + "-_")
            pair = word[at : at + 2]
            word[at : at + 2] = rng.choice([pair[1:], [letter, *pair], [letter, *pair[1:]], pair[::-1]])
        names.add("".join(word))
    shutil.copy(helm.CHART / "Chart.yaml", tmp_path)
    (tmp_path / "templates").mkdir()
    shutil.copy(helm.CHART / "templates" / "_spelling.tpl", tmp_path / "templates")
    line = '"{{ . }}": "{{ include "dragoman.nearMiss" (list . (sortAlpha $.Values.known)) }}"'
    (tmp_path / "templates" / "all.yaml").write_text(f"{{{{ range .Values.names }}}}\n{line}\n{{{{ end }}}}")

    verdicts = yaml.safe_load(helm.template({"names": sorted(names), "known": known}, chart=tmp_path))

    assert verdicts == {name: near_miss(name, known) or "" for name in names}
    assert set(verdicts.values()) == {"", *known}


def test_security_contexts_adapt_the_defaults():
    agent = {"appArmorProfile": {"type": "Unconfined"}, "readOnlyRootFilesystem": False}
    found = render(
        {
            **WITH_HOOKS,
            "agent.securityContext": agent | {"capabilities": {"add": ["IPC_LOCK"]}},
            "controller": {"securityContext": {"runAsUser": 1000680000}, "podSecurityContext": {"runAsGroup": 7}},
        }
    )
    context = pod_of(found, "DaemonSet/dragoman-agent")["containers"][0]["securityContext"]
    assert context | agent == context
    assert {"IPC_LOCK", "NET_ADMIN"} <= set(context["capabilities"]["add"])
    assert context["capabilities"]["drop"] == ["ALL"]
    for name in ("Deployment/dragoman-controller", "Job/dragoman-uninstall"):
        pod = pod_of(found, name)
        effective = pod["securityContext"] | pod["containers"][0]["securityContext"]
        assert (effective["runAsUser"], effective["runAsGroup"], effective["runAsNonRoot"]) == (1000680000, 7, True)


def test_openshift_chooses_the_uid_and_only_the_agent_is_privileged():
    found = render(WITH_HOOKS | {"host.preset": "openshift"})
    for name in ("Deployment/dragoman-controller", "Job/dragoman-uninstall"):
        assert not re.search("runAsUser|runAsGroup", json.dumps(found[name]))
    assert found["Role/dragoman-agent"]["rules"][0]["resourceNames"] == ["privileged"]
    assert [each["name"] for each in found["RoleBinding/dragoman-agent"]["subjects"]] == ["dragoman-agent"]
    assert "/var/run/crio" in json.dumps(found["DaemonSet/dragoman-agent"])


def test_without_a_cluster_no_hook_is_rendered_unless_a_value_asks_for_them():
    values = MONITORED | {"multus.namespaces": ["a"], "crds.ipamClaims": True}
    plain, hooked = render(values), render(values | WITH_HOOKS)

    hooks = {name for name, body in hooked.items() if "helm.sh/hook" in body["metadata"].get("annotations", {})}
    assert {"Job/dragoman-uninstall", "Job/dragoman-multus-clean"} <= hooks
    assert plain == {name: body for name, body in hooked.items() if name not in hooks}
    assert {body["kind"] for body in plain.values()}.isdisjoint({"Job", "Pod", "Lease"})
    unlabelled = {body["kind"] for body in plain.values() if "labels" not in body["metadata"]}
    assert unlabelled == {"CustomResourceDefinition"}, "the documented removal selects all others by a label"


@pytest.mark.parametrize("value", [None, True, False])
def test_the_hooks_ask_for_their_logs_under_helms_own_program(value):
    values = {"uninstall.renderWithoutCluster": True, "multus.namespaces": ["a"]}
    values |= {} if value is None else {"uninstall.printLogs": value}
    rendered = helm.objects(helm.template(values, "--api-versions=helm.toolkit.fluxcd.io/v2"))

    jobs = [rendered[f"Job/dragoman-{name}"]["metadata"]["annotations"] for name in ("uninstall", "multus-clean")]
    expected = None if value is False else "hook-failed,hook-succeeded"
    assert [job.get("helm.sh/hook-output-log-policy") for job in jobs] == [expected, expected]


def test_the_hooks_do_not_ask_for_their_logs_under_a_program_that_links_helm(tmp_path):
    """Such a program has Helm's version without its commit. No option of ``helm template`` can remove that."""
    chart = shutil.copytree(helm.CHART, tmp_path / "chart")
    helpers = chart / "templates/_uninstall.tpl"
    helpers.write_text(helpers.read_text().replace(".Capabilities.HelmVersion.GitCommit", '""'))

    rendered = helm.template({"uninstall.renderWithoutCluster": True, "uninstall.printLogs": True}, chart=chart)
    assert "helm.sh/hook: pre-delete" in rendered
    assert "hook-output-log-policy" not in rendered


@pytest.mark.parametrize("values", [{}, {"crds.keep": False}])
def test_helm_and_flux_keep_every_crd(values):
    crds = [each["metadata"] for each in render(values).values() if each["kind"] == "CustomResourceDefinition"]
    assert "addressreservations.dragoman.dev" in {each["name"] for each in crds}
    assert {each["annotations"].get("helm.sh/resource-policy") for each in crds} == {"keep"}
    assert {each["annotations"].get("kustomize.toolkit.fluxcd.io/prune") for each in crds} == {"disabled"}


def test_argo_cd_keeps_the_crds_and_the_policy_that_protects_pools():
    kept = {
        name
        for name, each in render({}).items()
        if each["metadata"].get("annotations", {}).get("argocd.argoproj.io/sync-options") == "Delete=false,Prune=false"
    }
    crds = {name for path in helm.DEPLOY.glob("crds/*.yaml") for name in helm.objects(path.read_text())}
    policy = {f"ValidatingAdmissionPolicy{kind}/dragoman-pools-in-use" for kind in ("", "Binding")}
    assert kept == crds | policy | {f"CustomResourceDefinition/{POLICY_CRD}"}


def test_a_copy_works_as_a_subchart_under_several_names(tmp_path):
    shutil.copytree(helm.CHART, tmp_path / "charts" / "dragoman", symlinks=True)
    dependency = {"name": "dragoman", "version": "*"}
    dependencies = [dependency | {"condition": "dragoman.enabled"}]
    dependencies += [dependency | {"alias": name, "condition": f"{name}.enabled"} for name in ("labNet", "unused")]
    chart = {"apiVersion": "v2", "name": "platform", "version": "1.0.0", "dependencies": dependencies}
    (tmp_path / "Chart.yaml").write_text(json.dumps(chart))
    second = {"driverName": "lab.example.com", "crds": {"install": False}, "controller": {"enabled": False}}
    second["image"] = {"repository": "localhost:5000/dragoman", "tag": 20260101}
    shared = {"imageRegistry": "registry.example.com", "imagePullSecrets": ["mirror"], "region": "north"}
    (tmp_path / "values.yaml").write_text(
        json.dumps({"global": shared, "labNet": second, "unused": {"enabled": False}})
    )

    found = render({}, chart=tmp_path, release="dragoman-stack")

    agents = [name for name in found if name.startswith("DaemonSet/")]
    assert sorted(agents) == ["DaemonSet/dragoman-stack-agent", "DaemonSet/dragoman-stack-labnet-agent"]
    first, other = (found[name]["spec"] for name in sorted(agents))
    assert first["selector"] != other["selector"]
    assert first["template"]["spec"]["imagePullSecrets"] == [{"name": "mirror"}]
    assert first["template"]["spec"]["containers"][0]["image"].startswith("registry.example.com/dragoman:")
    assert other["template"]["spec"]["containers"][0]["image"] == "localhost:5000/dragoman:20260101"
    assert "CustomResourceDefinition/addresspools.dragoman.dev" in found


def test_an_upgrade_that_reuses_the_values_of_the_release_gets_the_new_defaults(node, tmp_path):
    run(["git", "-C", helm.DEPLOY.parent, "archive", f"--output={tmp_path / 'old.tar'}", "14ee1fc", "deploy"])
    run(["tar", "--extract", f"--file={tmp_path / 'old.tar'}", f"--directory={tmp_path}"])
    shutil.copytree(tmp_path / "deploy" / "chart", released := node.disk / "released-chart")
    # No pod runs, and nothing concerns the agent of the other tests.
    values = {"driverName": "old.example.com", "crds.install": False, "controller.replicas": 0}
    values |= {"agent.nodeSelector": {"none": "true"}, "monitoring.serviceMonitor.enabled": True}
    # As in a Prometheus Operator before 0.86, a ServiceMonitor has no serviceDiscoveryRole.
    prometheus.install_kinds(node)

    def command(*words):
        return run_helm(node, *map(str, words), "--namespace=default")

    command("install", "old", released, *helm.options(values))
    try:
        with pytest.raises(Failed, match=r"the agents run as old\.example\.com"):
            command("upgrade", "old", helm.CHART, "--reuse-values", "--set=driverName=odl.example.com")
        command("upgrade", "old", helm.CHART, "--reuse-values")
        upgraded = helm.objects(command("get", "manifest", "old"))
    finally:
        command("uninstall", "old", "--no-hooks")
    values |= {"agent.minReadySeconds": 5, "monitoring.serviceMonitor.discoveryRole": "Inherit"}
    # Helm keeps the old defaults of the values that the release had.
    values |= {f"{pod}.resources.requests": {"cpu": "20m", "memory": "128Mi"} for pod in ("agent", "controller")}
    values |= {"controller.priorityClassName": ""}
    fresh = helm.template(values, "--namespace=default", "--no-hooks", release="old")
    del upgraded["Lease/dragoman-controller"]  # It is rendered only with a cluster.
    assert upgraded == helm.objects(fresh)


def test_a_pod_keeps_the_paths_of_its_own_mounts():
    values = {"host.cdiDir": "/run/specs", "agent.extraEnv": [{"name": "DRAGOMAN_PATHS__RUNDIR", "value": "/run/a"}]}
    (agent,) = helm.objects(helm.template(values))["DaemonSet/dragoman-agent"]["spec"]["template"]["spec"]["containers"]
    variables = {each["name"]: each.get("value") for each in agent["env"]}
    assert variables["DRAGOMAN_PATHS__CDI_DIR"] == "/run/specs"
    assert variables["DRAGOMAN_PATHS__KUBELET_ROOT"] == "/var/lib/kubelet"
    assert "DRAGOMAN_PATHS__RUN_DIR" not in variables


def test_a_folder_of_the_host_is_the_agents_drop_in_folder_only_on_request():
    def drop_in_mounts(pod):
        return [mount for mount in pod["containers"][0]["volumeMounts"] if mount["mountPath"] == folder]

    folder, values = "/etc/dragoman/conf.d", {"host.dropInDir": "/srv/drop ins"}
    assert drop_in_mounts(pod_of(render({}), "DaemonSet/dragoman-agent")) == []

    pod = pod_of(render(values), "DaemonSet/dragoman-agent")
    (mount,) = drop_in_mounts(pod)
    (volume,) = [volume for volume in pod["volumes"] if volume["name"] == mount["name"]]
    assert (mount["readOnly"], volume["hostPath"]) == (True, {"path": "/srv/drop ins", "type": "DirectoryOrCreate"})

    assert "dropInDir" in mistakes({"host.dropInDir": "conf.d"})
    assert "both mount" in mistakes(values | {"plugins.optics.hostPaths": [{"path": folder}]})


def test_the_values_of_the_production_page_render_a_class_and_settings_that_pass_config_check(tmp_path):
    found = render(yaml.safe_load((helm.DEPLOY.parent / "docs/examples/production-values.yaml").read_text()))
    (tmp_path / "class.yaml").write_text(yaml.safe_dump(found["DeviceClass/storage"]))
    settings = found["ConfigMap/dragoman-settings"]["data"]["settings.yaml"]
    (tmp_path / "settings.yaml").write_text(settings)

    run([sys.executable, "-m", "dragoman", "config", "check", *tmp_path.iterdir()], env=environment())
    assert {"PrometheusRule", "ServiceMonitor"} <= {each["kind"] for each in found.values()}
