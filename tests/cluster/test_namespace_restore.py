"""The manual's steps to restore a namespace, with Kubernetes' own controllers and the chart's policies."""

import json
import re

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import controller
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.tools import Failed
from tests.objects import velero
from tests.objects.addresses import address_pool

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

CLAIM_CRD = "ipamclaims.k8s.cni.cncf.io"
KINDS = f"pods,statefulsets,controllerrevisions,resourceclaims,resourceclaimtemplates,{multus.CRD},{CLAIM_CRD}"
CRDS = ("addresspools", "addressblocks", "addressreservations", "configfragments", "nodereports")
TEMPLATES = (
    "controller-access",
    "ipam-claim-crd",
    "multus-crd",
    "multus-controller",
    "network-controller",
    "multus-admission",
)
RANGE = {"type": "host-local", "subnet": "198.18.8.0/22"}
LAN = {"type": "macvlan", "master": "uplink0", "allowPersistentIPs": True, "ipam": RANGE}
KEPT = ("db-0", "db-1", "named", "guest-0")


@pytest.fixture
def shop(case):
    node, rules = case.node, {case.namespace: {"parents": ["uplink0"], "subnets": [RANGE["subnet"]]}}
    settings = {"namespaces": [case.namespace], "rules": rules}
    controller.install(node)
    shown = (f"--show-only=templates/{name}.yaml" for name in TEMPLATES)
    documents = [(helm.DEPLOY / "crds" / f"{name}.yaml").read_text() for name in CRDS]
    documents.append(helm.template({"multus": settings, "crds.ipamClaims": True}, *shown))
    api, manifests = node.api.within(helm.NAME), helm.objects("\n---\n".join(documents)).values()
    added = [body for body in manifests if not api.get(body["kind"], body["metadata"]["name"])]
    for body in manifests:
        api.apply(body)
    node.kubectl("wait", "--for=condition=Established", "--timeout=180s", "customresourcedefinitions", "--all")
    multus.wait_for_policies(case.api)
    running = controller.Controller(node, multus=settings)
    running.start()
    case.api.apply(address_pool("kept", "198.18.4.0/22", stable=True))
    yield case
    delete_namespace(case)
    running.terminate()
    del node.parts["controller"]
    case.api.delete("AddressPool", "kept")
    node.kubectl("delete", "deviceclasses,configfragments,addresspools", "--selector=multus.dragoman.dev/driver")
    for body in added:
        api.delete(body["kind"], body["metadata"]["name"])
    controller.install(node)  # without the rights for Multus


def stateful_set(pod, replicas=1):
    name = pod["metadata"]["name"]
    metadata = {"labels": {"app": name}, "annotations": pod["metadata"].get("annotations")}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "podManagementPolicy": "Parallel"}
    spec["template"] = {"metadata": metadata, "spec": pod["spec"]}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": spec}


def workloads():
    request = objects.request("net", "shared")
    config = [objects.config({"addressFrom": {"pool": "kept"}, "podIfName": "net1"})]
    ipam_claim = {"apiVersion": "k8s.cni.cncf.io/v1alpha1", "kind": "IPAMClaim", "metadata": {"name": "guest"}}
    return [
        objects.template("net", request, config=config),
        objects.claim("uplink", request, config=config),
        multus.definition("lan", LAN),
        ipam_claim | {"spec": {"network": "lan", "interface": "net1"}},
        stateful_set(objects.pod("db", objects.of_template("net")), replicas=3),
        objects.pod("named", objects.of_claim("uplink")),
        stateful_set(multus.annotated("guest", json.dumps([{"name": "lan", "ipam-claim-reference": "guest"}]))),
        stateful_set(multus.annotated("plain", "lan")),
    ]


def addresses(case, *pods):
    case.until(lambda: all(case.api.get("Pod", pod) for pod in pods), "the pods exist")
    case.running(*pods)
    return [re.findall(r"inet (\S+)", case.exec(pod, "ip", "address", "show", "net1")) for pod in pods]


def reserved_for(case):
    return sorted(body["metadata"]["name"].split(".")[1] for body in case.api.list("AddressReservation"))


def delete_namespace(case):
    case.api.delete("Namespace", case.namespace)
    case.until(lambda: not case.api.get("Namespace", case.namespace), "the namespace is gone")
    case.node.kubectl("delete", "addressreservations", "--all")  # They are retained after their owners.


def create_unless_present(case, body):
    """Velero skips what exists, such as a template that the controller has generated meanwhile."""
    try:
        # A StatefulSet can adopt a ControllerRevision only if Go has encoded its JSON.
        case.node.kubectl("create", "--filename=-", stdin=json.dumps(body))
    except Failed as error:
        if "AlreadyExists" not in str(error):
            raise


def address_of_a_namesake(case, backup):
    """Return what a copy of db-0 gets in another tenant's namespace."""
    other = Case(case.node, case.agent, f"{case.namespace}-other")
    other.open()
    for body in backup:
        if body["metadata"]["name"] in ("db-0", "net"):
            other.create(body | {"metadata": body["metadata"] | {"namespace": other.namespace}})
    (found,) = addresses(other, "db-0")
    other.close()
    return found


def test_restored_pods_have_their_addresses_before_and_after_their_adoption(shop):
    shop.create(*workloads())
    before = addresses(shop, *KEPT)
    addresses(shop, "db-2", "plain-0")
    dump = shop.node.kubectl("get", f"{KINDS},addressreservations", "-n", shop.namespace, "-o", "json")
    backup = velero.in_order(body for body in json.loads(dump)["items"] if ".db-2." not in body["metadata"]["name"])
    delete_namespace(shop)

    shop.open()
    for body in backup:
        if body["kind"] == "IPAMClaim":  # The reservations are there, and none of their owners.
            assert address_of_a_namesake(shop, backup) not in before
        if body["kind"] == "StatefulSet":
            assert addresses(shop, *KEPT) == before
            without_reservation, plain = addresses(shop, "db-2", "plain-0")
        create_unless_present(shop, body)
    assert len(plain) == 1

    members = ("db-0", "db-2", "guest-0")
    shop.until(lambda: all(shop.pod(pod)["metadata"].get("ownerReferences") for pod in members), "they are adopted")
    listed = shop.node.kubectl("get", "resourceclaims", "-n", shop.namespace).splitlines()
    copies = [line.split()[0] for line in listed if "pending" in line]
    assert len(copies) == 5
    shop.node.kubectl("delete", "resourceclaims", "-n", shop.namespace, *copies)
    shop.node.kubectl("delete", "pods", "-n", shop.namespace, *members)
    assert addresses(shop, *KEPT, "db-2") == [*before, without_reservation]

    shop.api.patch("StatefulSet", "db", {"spec": {"replicas": 1}})
    shop.until(lambda: not shop.api.get("Pod", "db-1") and not shop.api.get("Pod", "db-2"), "it is scaled down")
    shop.api.patch("StatefulSet", "db", {"spec": {"replicas": 3}})
    assert addresses(shop, *KEPT, "db-2") == [*before, without_reservation]

    shop.api.delete("StatefulSet", "db")
    shop.api.patch("AddressPool", "kept", {"spec": {"stable": False}})
    shop.until(lambda: reserved_for(shop) == ["guest", "uplink"], "the addresses that no pod has are freed")
