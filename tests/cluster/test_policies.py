"""The admission policies and roles of ``deploy/``, on the real API server."""

import contextlib

import pytest

from dragoman.model.spelling import near_miss
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver import controller
from tests.cluster.harness.driver.agent import DRIVER, request_token
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

GPU = "gpu.example.com"
RBAC = "rbac.authorization.k8s.io"
MERGE, APPLY = "application/merge-patch+json", "application/apply-patch+yaml"
CONSUMER = {"apiGroup": "example.com", "resource": "jobs", "name": "job", "uid": "1"}


def refusal(api, method, path, body=None, content="application/json", **query):
    """Return the error of a dry run, or ""."""
    try:
        api.request(method, path, body, query={"dryRun": "All"} | query, content=content)
    except ApiError as error:
        return str(error)
    return ""


@contextlib.contextmanager
def applied(node, manifests):
    paths = []
    for manifest in manifests:
        node.api.apply(manifest)
        paths.append((manifest["kind"], manifest["metadata"]["name"]))
    yield
    for kind, name in paths:
        node.api.delete(kind, name)


def entry(driver, device="a", **more):
    return {"driver": driver, "pool": "pool", "device": device} | more


@pytest.fixture(scope="module")
def claims(session_node):
    """Claims with devices of two drivers, and an agent's account that RBAC lets write all of their status."""
    node = session_node
    node.repair()
    places = {"here": node.name, "elsewhere": "elsewhere", "anywhere": None}
    for name, place in places.items():
        node.api.create(objects.claim(name, objects.request("net", "lab", count=3)))
        results = [
            entry(driver, device, request="net") for driver, device in ((DRIVER, "a"), (DRIVER, "b"), (GPU, "a"))
        ]
        config = [{"source": "FromClass", "opaque": {"driver": GPU, "parameters": {"a": [1.5, None], "b": {}}}}]
        allocation = {"devices": {"results": results, "config": config}}
        if place:
            field = {"key": "metadata.name", "operator": "In", "values": [place]}
            allocation["nodeSelector"] = {"nodeSelectorTerms": [{"matchFields": [field]}]}
        status = {"allocation": allocation, "reservedFor": [CONSUMER], "devices": [entry(GPU, data={"load": 0.5})]}
        node.api.patch("ResourceClaim", name, {"status": status}, sub="status")
        node.api.request("PATCH", **status_apply(node.api, name, [entry(DRIVER)]))
    node.api.create(objects.claim("free", objects.request("net", "lab")))
    head = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "as-before-1.36"}}
    rule = {"apiGroups": ["resource.k8s.io"], "resources": ["resourceclaims/binding", "resourceclaims/driver"]}
    binding = {"roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": "as-before-1.36"}}
    binding["subjects"] = [{"kind": "ServiceAccount", "name": "dragoman-agent", "namespace": helm.NAME}]
    role = {"kind": "ClusterRole", "rules": [rule | {"verbs": ["*"]}]}
    with applied(node, [head | role, head | {"kind": "ClusterRoleBinding"} | binding]):
        account = node.api.bearing(request_token(node))
        until(lambda: "Policy" in patch_status(account, "here", {"reservedFor": None}), "only the policy refuses")
        yield account
    for name in (*places, "free"):
        node.api.delete("ResourceClaim", name)


def status_apply(api, name, devices):
    """Return the request that the agents of all releases send."""
    body = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": name}}
    body["status"] = {"devices": devices} if devices else {}
    query = {"fieldManager": DRIVER, "force": "true"}
    return {"path": f"{api.path('ResourceClaim', name)}/status", "body": body, "query": query, "content": APPLY}


def apply_status(api, name, devices):
    request = status_apply(api, name, devices)
    return refusal(api, "PATCH", request["path"], request["body"], APPLY, **request["query"])


def patch_status(api, name, status):
    return refusal(api, "PATCH", f"{api.path('ResourceClaim', name)}/status", {"status": status}, MERGE)


def test_an_agent_adds_changes_and_removes_its_entries_on_its_node(claims):
    for devices in ([entry(DRIVER), entry(DRIVER, "b")], [entry(DRIVER, data={"mtu": 9000})], []):
        assert apply_status(claims, "here", devices) == ""
    assert patch_status(claims, "here", {"devices": [entry(DRIVER, "b"), entry(GPU, data={"load": 0.5})]}) == ""
    assert apply_status(claims, "free", []) == ""


@pytest.mark.parametrize("name", ["elsewhere", "anywhere"])
@pytest.mark.parametrize("devices", [[], [entry(DRIVER, data={"mtu": 9000})], [entry(DRIVER), entry(DRIVER, "b")]])
def test_an_agent_leaves_the_claims_of_other_nodes_alone(claims, name, devices):
    assert "claims allocated on that node only" in apply_status(claims, name, devices)


@pytest.mark.parametrize("theirs", [[], [entry(GPU, data={"load": 1})]], ids=["removed", "changed"])
def test_an_agent_leaves_the_entries_of_other_drivers_alone(claims, theirs):
    assert f"of driver {DRIVER} only" in patch_status(claims, "here", {"devices": [entry(DRIVER), *theirs]})


@pytest.mark.parametrize("bound", [True, False], ids=["bound", "unbound"])
def test_no_token_of_the_agent_allocates_reserves_or_frees_a_claim(session_node, claims, bound):
    account = claims.bearing(request_token(session_node, bound=bound))
    allocation = claims.get("ResourceClaim", "here")["status"]["allocation"]
    for name, status in [
        ("here", {"reservedFor": None}),
        ("here", {"reservedFor": [CONSUMER, CONSUMER | {"uid": "2"}]}),
        ("elsewhere", {"allocation": None, "reservedFor": None, "devices": None}),
        ("free", {"allocation": allocation}),
    ]:
        assert "nothing of a claim but status.devices" in patch_status(account, name, status)


def test_a_token_without_a_node_writes_its_entries_anywhere(session_node, claims):
    assert apply_status(claims.bearing(request_token(session_node, bound=False)), "elsewhere", []) == ""


def test_metadata_cannot_be_changed_through_the_status(claims):
    change = {"metadata": {"labels": {"a": "b"}, "annotations": {"a": "b"}, "finalizers": ["example.com/hold"]}}
    path = f"{claims.path('ResourceClaim', 'here')}/status"
    assert claims.request("PATCH", path, change, content=MERGE)["metadata"].keys().isdisjoint(change["metadata"])


def test_the_controller_updates_only_its_own_lease(node):
    controller.install(node)
    account = node.api.bearing(controller.request_token(node))
    leases = f"/apis/coordination.k8s.io/v1/namespaces/{helm.NAME}/leases"
    for name in ("dragoman-controller", "another"):
        lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": name}}
        node.api.request("PATCH", f"{leases}/{name}", lease, query={"fieldManager": "tests"}, content=APPLY)

    def update(name):
        return refusal(account, "PUT", f"{leases}/{name}", node.api.request("GET", f"{leases}/{name}"))

    until(lambda: not update("dragoman-controller"), "the controller may update its Lease")
    assert "cannot update" in update("another")
    node.api.request("DELETE", f"{leases}/another")


OURS, SECOND, LISTED = "net.lighthouse.dev", "net2.lighthouse.dev", "net.lighthouses.dev"
"""Not the agent's driver, so that these policies cannot affect other tests."""
MISSPELT = ["net.lighthuose.dev", "nte.lihgthouse.dev", "net.lighthouse.io", "lighthouse.dev", "Net.LightHouse.dev"]
MISSPELT += ["net-lighthouse.dev", "net.lighthouse", "net.ligthouse.de", "nett.lighthousee.dev"]
OTHERS = [
    OURS,
    GPU,
    "gpu.lighthouse.dev",
    "net.lightning.dev",
    "dra.net",
    "net.example.dev",
    "a.net.lighthouse.dev.org",
]


@pytest.fixture(scope="module")
def _two_releases(session_node):
    def render(release, values):
        text = helm.template(values, "--show-only=templates/admission.yaml", release=release)
        return helm.objects(text).values()

    session_node.repair()
    # The value misspeltDriver, which release 0.1.7 has stored, has no effect.
    first = render("first", {"driverName": OURS, "admission.misspeltDriver": "Ignore", "thirdPartyNames": [LISTED]})
    second = render("second", {"driverName": SECOND, "admission.enabled": False})
    with applied(session_node, [*second, *first]):
        until(lambda: admit(session_node.api, "ResourceClaim", MISSPELT[0]), "the policy is in force")
        until(lambda: not admit(session_node.api, "ResourceClaim", SECOND), "the second release is registered")
        yield


def admit(api, kind, *drivers, selector=None):
    config = [{"opaque": {"driver": driver, "parameters": {"mtu": 1500}}} for driver in drivers]
    if kind == "DeviceClass":
        manifest = objects.device_class("admission-probe")
        manifest["spec"] = {"config": config, "selectors": [{"cel": {"expression": selector or "true"}}]}
    else:
        make = objects.claim if kind == "ResourceClaim" else objects.template
        manifest = make("admission-probe", objects.request("net", "lab"), config=config)
    return refusal(api, "POST", api.path(kind), manifest)


@pytest.mark.usefixtures("_two_releases")
@pytest.mark.parametrize("kind", ["DeviceClass", "ResourceClaim", "ResourceClaimTemplate"])
def test_a_misspelt_driver_is_named_and_other_drivers_pass(node, kind):
    assert [name for name in MISSPELT + OTHERS if near_miss(name, [OURS])] == MISSPELT
    for name in MISSPELT:
        assert f"opaque.driver {name} looks like a misspelling of {OURS}" in admit(node.api, kind, GPU, name)
    assert "misspelling" in admit(node.api, kind, SECOND, *[MISSPELT[0]] * 8)
    assert {name: admit(node.api, kind, name) for name in (*OTHERS, SECOND, LISTED)} == dict.fromkeys(
        (*OTHERS, SECOND, LISTED), ""
    )


@pytest.mark.usefixtures("_two_releases")
def test_the_selectors_of_a_class_show_which_driver_is_meant(node):
    name = MISSPELT[0]
    assert "misspelling" in admit(node.api, "DeviceClass", name, selector=f"device.driver == '{OURS}'")
    assert admit(node.api, "DeviceClass", name, selector=f'device.driver in ["{name}", "{OURS}"]') == ""


def test_a_pool_of_argo_cd_or_flux_cannot_be_deleted_while_it_is_in_use(node):
    pools = "/apis/dragoman.dev/v1alpha1/addresspools"
    node.api.apply(*helm.objects((helm.DEPLOY / "crds" / "addresspools.yaml").read_text()).values())
    pool = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "argo"}}
    pool["spec"] = {"ranges": [{"cidr": "198.51.100.0/24"}]}
    until(lambda: not refusal(node.api, "POST", pools, pool), "pools are served")
    node.api.request("POST", pools, pool)

    def delete(annotations, used, labels=None):
        for metadata in ({"annotations": None, "labels": None}, {"annotations": annotations, "labels": labels}):
            node.api.request("PATCH", f"{pools}/argo", {"metadata": metadata}, content=MERGE)
        node.api.request("PATCH", f"{pools}/argo/status", {"status": {"used": used}}, content=MERGE)
        return refusal(node.api, "DELETE", f"{pools}/argo")

    tracked = {"argocd.argoproj.io/tracking-id": "network:dragoman.dev/AddressPool:/argo"}
    with applied(node, helm.objects(helm.template({}, "--show-only=templates/pool-protection.yaml")).values()):
        assert "claims hold addresses of pool argo" in until(lambda: delete(tracked, 1), "the policy is in force")
        assert "claims hold addresses of pool argo" in refusal(node.api, "DELETE", pools)
        assert delete(tracked, 0) == delete(tracked, None) == ""
        assert delete(tracked | {"dragoman.dev/allow-delete": "true"}, 1) == ""
        for group in ("kustomize", "helm"):
            of_flux = {f"{group}.toolkit.fluxcd.io/name": "network"}
            assert "claims hold addresses of pool argo" in delete({}, 1, of_flux)
            assert delete({}, 0, of_flux) == ""
        assert delete({}, 1) == ""
        node.api.request("DELETE", f"{pools}/argo")
