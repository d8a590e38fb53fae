"""The chart's policies for Multus's annotation on a real API server, and the sandbox's imitation of them."""

import contextlib
import copy
import json
import time

import pytest

from dragoman_multus._pod.admission import MAX_LENGTH, admit
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver.agent import request_token
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus, neighbours
from tests.cluster.harness.projects.multus import NETWORKS, STATUS, annotated
from tests.cluster.harness.waiting import until

pytestmark = multus.NEEDS_MUTATING_POLICIES

OURS, DIVERTED = "multus.dragoman.dev/networks", "multus.dragoman.dev/default-network-status"
REQUESTED = "multus.dragoman.dev/requested-networks"
VF, GPU, BRIDGE = "example.com/vf", "example.com/gpu", "bridge.network.kubevirt.io/br1"
CONVERTED = {"multus.dragoman.dev/converted": "true"}
UNSCHEDULABLE = {"nodeSelector": {"none": "true"}}


@contextlib.contextmanager
def policies(node, namespace, *others, aligned=(), **values):
    """Yield the API in a new namespace that the chart's policies cover, with ``others`` applied too."""
    node.repair()
    api = node.api.within(namespace)
    node.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    api.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}})
    values = {"multus": {"namespaces": [namespace], "resources": [VF], **values}}
    values["plugins.numa.resources"] = list(aligned)
    manifests = [*helm.objects(helm.template(values, "--show-only=templates/multus-admission.yaml")).values(), *others]
    try:
        for manifest in reversed(manifests):  # those that wait_for_policies sees come last
            node.api.apply(manifest)
        multus.wait_for_policies(api)
        yield api
    finally:
        for manifest in manifests:
            node.api.delete(manifest["kind"], manifest["metadata"]["name"])
        api.request("DELETE", api.path("Pod"))
        node.api.delete("Namespace", namespace)


def stored(api, pod):
    """Return what would be stored, without the fields that differ each time."""
    found = api.request("POST", api.path("Pod"), pod, query={"dryRun": "All"})
    found["spec"]["tolerations"].sort(key=json.dumps)
    return {key: found["metadata"].get(key) for key in ("labels", "annotations")} | found["spec"]


def with_limits(pod):
    pod["spec"]["containers"][0]["resources"]["limits"] = {VF: "2", GPU: "1", BRIDGE: "1"}
    pod["spec"]["containers"].append(objects.container("sidecar"))
    pod["spec"]["initContainers"] = [objects.container("init") | {"resources": {"limits": {VF: "1"}}}]
    return pod


def with_sysctls(pod, *names, value="1"):
    pod["spec"]["securityContext"] = {"sysctls": [{"name": name, "value": value} for name in names]}
    return pod


def test_without_multus_the_policy_and_the_sandbox_convert_alike(node):
    terms = [{"matchExpressions": [{"key": "zone", "operator": "In", "values": [each]}]} for each in "ab"]
    affinity = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}
    stale = annotated("copy", "lan", objects.of_template("multus-1", "multus"))
    stale["metadata"]["annotations"] |= {OURS: "old", STATUS: "[]", REQUESTED: "new"}
    links = ("net1", "all", "a/7", "default", "net9", "tunl0")
    sysctls = [*(f"net.ipv4.conf.{link}.tag" for link in links), "net/ipv6/neigh/a.7/locktime", "kernel.sem"]
    converted = [
        with_sysctls(annotated("sysctls", "default/lan,lan@a.7"), *sysctls),
        with_sysctls(annotated("long-with-sysctl", "z," * 4000), sysctls[0]),
        with_sysctls(admit(with_sysctls(annotated("again", "lan"), sysctls[0]), ()), sysctls[0], value="2"),
        annotated("short", "lan, other/storage@san0,lan"),
        annotated("json", json.dumps([{"name": "lan", "ips": ["2001:DB8::1/64"], "x": "é\\😀'"}], indent=2)),
        annotated("unicode", "é😀\t" + "".join(map(chr, range(32, 127)))),
        annotated("long", "z" * MAX_LENGTH),
        annotated("own-claim", "lan", objects.of_claim("gpu")),
        with_limits(annotated("limits", "lan")),
        annotated("bound", "lan", nodeName="node-2"),
        annotated("bound-in-a-zone", "lan", nodeName="node-2", affinity=affinity),
        annotated("longhorn", "lan@lhnet1"),
        stale,
        objects.pod("debug", objects.of_template("multus-1", "multus"), objects.of_claim("gpu"), labels=CONVERTED),
    ]
    untouched = [annotated("empty", text) for text in ("", " \n", "[ ]", "null")]
    untouched += [with_limits(objects.pod("plain")), annotated("host", "lan", hostNetwork=True)]
    untouched += [objects.pod("own", objects.of_template("multus-lan", "multus"))]
    # Once the policies are in force, other namespaces refuse annotated pods.
    expected = [(pod, stored(node.api, pod), stored(node.api, admit(pod, [VF]))) for pod in (*converted, *untouched)]
    with policies(node, "multus-gone", coexist=False) as api:
        for pod, as_written, by_the_sandbox in expected:
            assert stored(api, pod) == by_the_sandbox, pod["metadata"]["name"]
            assert (by_the_sandbox == as_written) is (pod in untouched)
        pod = objects.pod("default")
        pod["metadata"]["annotations"] = {"v1.multus-cni.io/default-network": "calico"}
        with pytest.raises(ApiError, match="does not replace eth0"):
            until(lambda: not stored(api, pod), "the pod is refused")


def test_without_multus_an_annotated_pod_of_another_namespace_is_refused(node):
    mirror = annotated("mirror", "lan", nodeName="node-2")
    mirror["metadata"]["annotations"]["kubernetes.io/config.mirror"] = "hash"
    accepted = [objects.pod("plain"), annotated("empty", "[]"), annotated("host", "lan", hostNetwork=True), mirror]
    with policies(node, "multus-only", coexist=False):
        with pytest.raises(ApiError, match="does not serve its namespace"):
            until(lambda: not stored(node.api, annotated("web", "lan")), "the pod is refused")
        for pod in accepted:
            assert "resourceClaims" not in stored(node.api, pod)


def test_beside_multus_a_pod_gets_its_networks_from_exactly_one_of_them(node):
    with policies(node, "multus-runs", leftToMultus=["ovn.blue"]) as api:
        manifest = with_sysctls(with_limits(annotated("web", "lan", **UNSCHEDULABLE)), "net.ipv4.conf.net1.rp_filter")
        pod = api.apply(manifest)
        assert (pod["metadata"]["annotations"][OURS], NETWORKS in pod["metadata"]["annotations"]) == ("lan", False)
        for container in (*pod["spec"]["initContainers"], *pod["spec"]["containers"]):
            assert container["resources"]["claims"] == [{"name": "multus"}]
        assert VF not in json.dumps(pod["spec"])
        assert pod["spec"]["containers"][0]["resources"]["limits"] == {GPU: "1"}

        again = api.apply(manifest)
        assert (again["spec"], again["metadata"]["annotations"]) == (pod["spec"], pod["metadata"]["annotations"])
        for key in (OURS, "multus.dragoman.dev/sysctls"):
            with pytest.raises(ApiError, match="recreate the pod"):
                api.patch("Pod", "web", {"metadata": {"annotations": {key: "lan,lan"}}})

        twin = copy.deepcopy(pod) | {"metadata": {"name": "twin", "annotations": pod["metadata"]["annotations"]}}
        assert stored(api, twin)["resourceClaims"] == pod["spec"]["resourceClaims"]
        twin["metadata"]["annotations"] = {OURS: "lan", NETWORKS: "mesh"}
        with pytest.raises(
            ApiError, match=r"differ.*manifest, and also list it in the chart value multus\.leftToMultus"
        ):
            stored(api, twin)
        with pytest.raises(ApiError, match="longer than 8192 characters"):
            stored(api, annotated("long", "a" * (MAX_LENGTH + 1)))
        with pytest.raises(ApiError, match="together longer"):
            stored(api, with_sysctls(annotated("long", "a" * MAX_LENGTH), "net.ipv4.conf.net1.tag"))

        left = [
            "ovn.blue",
            "lan, infra / ovn.blue @net7 ,lan",
            '[{"name": "lan"}, {"name":"ovn.blue"}]',
            '[{"cni-args": {"a": [{"b": "}\\""}]}, "ips": [],\n "Name" : "ovn.blue"}]',
            '[{"namespace": "default", "name": "lan", "interface": "lhnet1"}]',
            "lan,storage@lhnet2",
        ]
        longhorn = annotated("manager", "lan", labels={"longhorn.io/component": "instance-manager"})
        for each in (*(annotated("left", text, nodeName="node-2") for text in left), longhorn):
            assert stored(api, each) == stored(node.api, each), each["metadata"]
        for text in (
            "ovn-blue,ovn.blue2",
            "ovn.blue/lan,lan@ovn.blue,lhnet1,lan@lhnet12",
            '[{"name": "lan", "namespace": "ovn.blue", "interface": "ovn.blue", "ovn.blue": 1}]',
            '[{"name": "lhnet1", "cni-args": {"name": "ovn.blue", "interface": "lhnet1", "a": "b,ovn.blue,c"}}]',
        ):
            assert OURS in stored(api, annotated("similar", text))["annotations"], text


@pytest.mark.parametrize("coexist", [True, False])
def test_a_patch_of_the_annotation_is_accepted_and_its_repeat_changes_nothing(node, coexist):
    def patched(text):
        """As KubeVirt's SyncPodAnnotations in pkg/controller/controller.go."""
        patch = json.dumps(
            [{"op": "add", "path": f"/metadata/annotations/{NETWORKS.replace('/', '~1')}", "value": text}]
        )
        api.raw("PATCH", api.path("Pod", "vm"), text=patch, content="application/json-patch+json")
        return api.get("Pod", "vm")["metadata"]

    with policies(node, f"multus-patch-{coexist}".lower(), coexist=coexist) as api:
        api.create(annotated("vm", "lan", schedulerName="none"))
        first = patched("lan,storage")
        assert first["annotations"] == {OURS: "lan", REQUESTED if coexist else NETWORKS: "lan,storage"}
        time.sleep(1.1)  # managedFields has the time of a write, in seconds
        assert patched("lan,storage")["resourceVersion"] == first["resourceVersion"]
        assert patched("")["annotations"] == {OURS: "lan", REQUESTED if coexist else NETWORKS: ""}
        assert REQUESTED not in patched("lan")["annotations"]


def test_a_network_that_a_webhook_adds_stays_with_multus_through_updates(node):
    def patched(name, **metadata):
        return api.patch("Pod", name, {"metadata": metadata})["metadata"]["annotations"]

    with policies(node, "multus-mesh", leftToMultus=["istio-cni"]) as api, neighbours.mesh(node, api.namespace):
        split = {OURS: "lan", NETWORKS: "default/istio-cni"}
        assert api.create(annotated("web", "lan", **UNSCHEDULABLE))["metadata"]["annotations"] == split
        assert patched("web", labels={"a": "b"}) == split
        assert patched("web", annotations={NETWORKS: "lan"}) == split, "as kubectl apply of the same manifest"
        assert patched("web", annotations={NETWORKS: "wan"}) == split | {REQUESTED: "wan"}

        advised = "lan, default/istio-cni"
        assert not api.create(annotated("both", advised, **UNSCHEDULABLE))["spec"].get("resourceClaims")
        assert patched("both", labels={"a": "b"}) == {NETWORKS: advised}


def test_a_pod_can_be_updated_after_the_replaced_resources_have_changed(node):
    def limits(pod):
        return set(pod["spec"]["containers"][0]["resources"]["limits"])

    manifest = with_limits(annotated("web", "lan", **UNSCHEDULABLE))
    with policies(node, "multus-resources") as api:
        api.apply(manifest)
        values = {"multus": {"namespaces": [api.namespace], "resources": [GPU]}}
        for each in helm.objects(helm.template(values, "--show-only=templates/multus-admission.yaml")).values():
            node.api.apply(each)
        probe = with_limits(annotated("probe", "lan"))
        until(lambda: is_converted_to(api, probe, {VF}), "the new policies are loaded")
        assert limits(api.patch("Pod", "web", {"metadata": {"labels": {"a": "b"}}})) == {GPU}
        assert limits(api.apply(manifest)) == {GPU}


def is_converted_to(api, pod, limits):
    with contextlib.suppress(ApiError):  # the mutating and the validating policy load one after the other
        return set(stored(api, pod)["containers"][0]["resources"].get("limits", ())) == limits


@pytest.mark.extended
def test_a_sidecar_that_is_injected_later_waits_for_the_links_too(node):
    sidecar = f'{{"name": dyn("late"), "image": dyn("a"), "resources": dyn({{"limits": {{"{VF}": "1"}}}})}}'
    patch = {"expression": f'[JSONPatch{{op: "add", path: "/spec/containers/-", value: {sidecar}}}]'}
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    spec = {"matchConstraints": {"resourceRules": [rule], "objectSelector": {"matchLabels": {"inject": "true"}}}}
    spec |= {"reinvocationPolicy": "Never", "mutations": [{"patchType": "JSONPatch", "jsonPatch": patch}]}
    spec["matchConditions"] = [{"name": "once", "expression": "size(object.spec.containers) == 1"}]
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": "later"}}
    injector = [
        head | {"kind": "MutatingAdmissionPolicy", "spec": spec},
        head | {"kind": "MutatingAdmissionPolicyBinding", "spec": {"policyName": "later"}},
    ]
    with policies(node, "multus-sidecar", *injector) as api:
        pod = annotated("web", "lan", labels={"inject": "true"})
        (late,) = until(lambda: stored(api, pod)["containers"][1:], "the sidecar is injected")
        assert late["resources"] == {"claims": [{"name": "multus"}]}


def test_the_status_that_multus_writes_is_kept_apart(node):
    def write(api, text):
        found = api.patch("Pod", "web", {"metadata": {"annotations": {STATUS: text}}}, "status")["metadata"]
        return found["annotations"].get(STATUS), found["annotations"].get(DIVERTED)

    rbac = {"apiVersion": "rbac.authorization.k8s.io/v1", "metadata": {"name": "status"}}
    rules = [{"apiGroups": [""], "resources": ["pods/status"], "verbs": ["patch"]}]
    subjects = [{"kind": "ServiceAccount", "name": "dragoman-agent", "namespace": helm.NAME}]
    with policies(node, "multus-status", resources=[]) as api:
        api.create(rbac | {"kind": "Role", "rules": rules})
        api.create(rbac | {"kind": "RoleBinding", "roleRef": {"kind": "Role", "name": "status"}, "subjects": subjects})
        api.create(annotated("web", "lan", **UNSCHEDULABLE))
        assert write(api, "default only") == (None, "default only")

        agent = api.bearing(request_token(node))
        until(lambda: multus.is_allowed(agent, "patch", "pods", "status"), "the role is in force")
        assert write(agent, "complete") == ("complete", "default only")
        assert write(api, "new sandbox") == ("complete", "new sandbox")


@pytest.mark.extended
def test_each_limit_for_an_aligned_resource_becomes_one_for_its_tokens(node):
    limit = "numa.dragoman.dev/example.com_vf"
    with policies(node, "multus-aligned", aligned=[VF, GPU]) as api:
        manifest = with_limits(annotated("web", "lan", **UNSCHEDULABLE))
        spec = api.apply(manifest)["spec"]
        for part in ("limits", "requests"):
            amounts = [each["resources"].get(part) for each in (*spec["initContainers"], *spec["containers"])]
            assert amounts == [{limit: "1"}, {limit: "2", GPU: "1"}, None]
        assert api.apply(manifest)["spec"] == spec
        assert limit not in json.dumps(stored(api, with_limits(objects.pod("plain"))))
