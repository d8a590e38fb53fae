"""With the chart's Multus value, the controller's account writes only what the controller generates."""

import copy
import json

import pytest

from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._pod.admission import template_name
from dragoman_network.translate import DRIVER_LABEL, translate
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

NAMESPACE, RELEASE = "controller-policy", "limited"
LABEL, STATUS = "multus.dragoman.dev/driver", "multus.dragoman.dev/status"
LAN = {"type": "macvlan", "master": "eth1", "ipam": {"type": "whereabouts", "range": "192.0.2.0/24"}}
KINDS = ["AddressPool", "ConfigFragment", "DeviceClass", "ResourceClaimTemplate"]
TEMPLATES = ["controller-access", "multus-controller", "multus-crd", "network-controller"]


class Accounts:
    """The administrator's objects are deleted afterwards. The controller's requests are dry runs."""

    def __init__(self, admin, controller):
        self.admin, self._controller, self.created = admin, controller, []

    def store(self, body):
        self.created.append(stored := self.admin.create(body))
        return stored

    def may(self, method, body, subresource=""):
        """Return whether the policy lets the controller do this. Any other refusal is an error."""
        name = "" if method == "POST" else body["metadata"]["name"]
        path = self.admin.path(body["kind"], name) + subresource
        try:
            self._controller.request(method, path, None if method == "DELETE" else body, query={"dryRun": "All"})
        except ApiError as error:
            if "denied request: the controller" not in str(error):
                raise
            return False
        return True

    def clean(self):
        while self.created:
            body = self.created.pop()
            self.admin.delete(body["kind"], body["metadata"]["name"])


@pytest.fixture(scope="module")
def installed(session_node):
    session_node.repair()
    admin = session_node.api.within(NAMESPACE)
    admin.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    shown = (f"--show-only=templates/{name}.yaml" for name in TEMPLATES)
    text = helm.template({"multus.namespaces": []}, f"--namespace={NAMESPACE}", *shown, release=RELEASE)
    text += "".join(f"\n---\n{(helm.DEPLOY / 'crds' / f'{kind.lower()}s.yaml').read_text()}" for kind in KINDS[:2])
    manifests = [each for each in helm.objects(text).values() if not admin.get(each["kind"], each["metadata"]["name"])]
    try:
        for manifest in manifests:
            admin.apply(manifest)
        session_node.kubectl("wait", "--for=condition=Established", "customresourcedefinitions", "--all")
        token = session_node.kubectl("create", "token", f"{RELEASE}-dragoman-controller", f"--namespace={NAMESPACE}")
        accounts = Accounts(admin, admin.bearing(token.strip()))
        until(lambda: is_limited(accounts), "role and policy are in force")
        yield accounts
    finally:
        for manifest in manifests:
            admin.delete(manifest["kind"], manifest["metadata"]["name"])
        admin.delete("Namespace", NAMESPACE)
        until(lambda: not any(admin.get(each["kind"], each["metadata"]["name"]) for each in manifests), "it is gone")


def is_limited(accounts):
    try:
        return not accounts.may("POST", objects.device_class("probe"))
    except ApiError:
        return False


@pytest.fixture
def accounts(installed):
    yield installed
    installed.clean()


def generated(kind):
    """Return the object of that kind that the controller writes for a definition."""
    definition = multus.definition("lan", LAN)
    definition["metadata"]["namespace"] = "default"
    metadata = {"name": template_name("lan"), "labels": {LABEL: DRIVER}}
    metadata["annotations"] = {"multus.dragoman.dev/claim-hash": "0"}
    template = {"apiVersion": "resource.k8s.io/v1", "kind": KINDS[3], "metadata": metadata}
    template["spec"] = {"spec": claim_spec("multus.default.lan")}
    found = (*evaluate(definition, MultusSettings(namespaces=("*",)), DRIVER).objects, template)
    return copy.deepcopy(next(each for each in found if each["kind"] == kind))


def claim_spec(*classes):
    """A tuple of classes is a request with these choices."""

    def request(names):
        if isinstance(names, str):
            return {"exactly": {"deviceClassName": names}}
        return {"firstAvailable": [{"name": f"c{index}", "deviceClassName": name} for index, name in enumerate(names)]}

    requests = [{"name": f"net{index}", **request(names)} for index, names in enumerate(classes)]
    return {"devices": {"requests": requests}}


def changed(body, **metadata):
    return body | {"metadata": body["metadata"] | metadata}


@pytest.mark.parametrize("kind", KINDS)
def test_it_creates_repairs_and_deletes_its_own_objects(accounts, kind):
    own = generated(kind)
    assert accounts.may("POST", own)
    for body in (own, changed(own, labels={}), changed(own, annotations={})):
        stored = accounts.store(body)
        assert accounts.may("PUT", changed(stored, **own["metadata"]))
        assert accounts.may("DELETE", stored)
        assert not accounts.may("PUT", changed(stored, labels={LABEL: "gpu.example.com"}))
        accounts.clean()


@pytest.mark.parametrize("kind", KINDS)
def test_it_neither_writes_nor_adopts_other_objects(accounts, kind):
    own = generated(kind)
    others = [changed(own, labels={}, annotations={}), changed(own, labels={LABEL: "other.example.com"})]
    for body in (*others, changed(own, name="gpu"), changed(own, name="gpu", labels={})):
        assert not accounts.may("POST", body)
        stored = accounts.store(body)
        assert not accounts.may("PUT", changed(stored, labels={LABEL: DRIVER}))
        assert not accounts.may("PUT", changed(stored, annotations=own["metadata"]["annotations"]))
        assert not accounts.may("DELETE", stored)
        accounts.clean()


@pytest.mark.parametrize("kind", KINDS[:3])
def test_for_a_network_it_writes_only_objects_with_that_label_and_no_extended_resource(accounts, kind):
    network = {"metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}}
    own = next(each for each in translate(network, DRIVER).objects if each["kind"] == kind)
    assert accounts.may("POST", own)
    if kind == "DeviceClass":
        assert not accounts.may("POST", own | {"spec": own["spec"] | {"extendedResourceName": "example.com/gpu"}})
    stored = accounts.store(own)
    assert accounts.may("PUT", stored)
    assert accounts.may("DELETE", stored)
    assert not accounts.may("PUT", changed(stored, labels={}))
    accounts.clean()

    for labels in ({}, {DRIVER_LABEL: "other.example.com"}):
        stored = accounts.store(changed(own, labels=labels))
        assert not accounts.may("PUT", changed(stored, labels={DRIVER_LABEL: DRIVER}))
        assert not accounts.may("DELETE", stored)
        accounts.clean()


def test_it_writes_the_status_of_any_pool(accounts):
    stored = accounts.store(changed(generated("AddressPool"), name="storage", labels={}, annotations={}))
    assert accounts.may("PUT", stored | {"status": {"used": 1}}, "/status")


def test_it_changes_only_the_status_annotation_of_a_definition(accounts):
    stored = accounts.store(changed(multus.definition("lan", LAN), annotations={"kept": "x", STATUS: "Ready"}))
    assert accounts.may("PUT", changed(stored, annotations={"kept": "x", STATUS: "Refused"}))
    assert accounts.may("PUT", changed(stored, annotations={"kept": "x"}))
    refused = [
        stored | {"spec": {"config": json.dumps(LAN | {"master": "eth0"})}},
        changed(stored, annotations={STATUS: "Ready"}),
        changed(stored, annotations={"kept": "x", "k8s.v1.cni.cncf.io/resourceName": "example.com/gpu"}),
        changed(stored, labels={"a": "b"}),
        changed(stored, finalizers=["example.com/stay"]),
    ]
    assert [body for body in refused if accounts.may("PUT", body)] == []


def test_it_creates_and_deletes_only_the_unallocated_claims_of_converted_pods(accounts):
    accounts.admin.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}})
    pod = accounts.store(objects.pod("web", nodeSelector={"none": "true"}))["metadata"]
    owner = {"apiVersion": "v1", "kind": "Pod", "name": pod["name"], "uid": pod["uid"], "controller": True}

    def claim(*classes, pod_claim="multus", owners=(owner,)):
        metadata = {"generateName": "web-", "ownerReferences": list(owners)}
        metadata["annotations"] = {"resource.kubernetes.io/pod-claim-name": pod_claim}
        head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": metadata}
        return accounts.store(head | {"spec": claim_spec(*classes)})

    allocated = claim("multus.a.lan")
    result = {"request": "net0", "driver": "other.example.com", "pool": "p", "device": "d"}
    status = {"status": {"allocation": {"devices": {"results": [result]}}}}
    accounts.admin.patch("ResourceClaim", allocated["metadata"]["name"], status, sub="status")
    kept = [allocated, claim("multus.a.lan", "gpu"), claim(), claim("multus.a.lan", pod_claim="net")]
    kept += [claim("multus.a.lan", owners=()), claim(("multus.a.lan", "gpu"))]

    assert accounts.may("DELETE", claim("multus.a.lan", "multus.a.san"))
    assert accounts.may("DELETE", claim(("multus.a.vf", "multus.a.vf"), "multus.a.bond"))
    assert [accounts.may("DELETE", each) for each in kept] == [False] * len(kept)

    def may_create(stored):
        metadata = {key: stored["metadata"].get(key) for key in ("annotations", "ownerReferences")}
        return accounts.may("POST", stored | {"metadata": metadata | {"name": "again"}})

    assert may_create(claim("multus.a.lan"))
    assert [each for each in kept if each is not allocated and may_create(each)] == []
