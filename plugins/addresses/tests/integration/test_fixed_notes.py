"""The notes of ``status`` and ``config check`` on fixed addresses that miss their pods."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_addresses._fixed_commands import status as fixed_status
from dragoman_hookspecs import ExplainStatus
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.pools.fixed import EXEMPT_LABEL
from tests.objects.addresses import address_pool, claim, node_object, with_role

RANGE = {"cidr": "192.0.2.0/24", "start": "192.0.2.200", "end": "192.0.2.250"}
LABELS, RENAMED = {"app": "hub"}, {"app.kubernetes.io/name": "hub"}
HUB = {"namespace": "default", "podLabels": LABELS, "addresses": ["192.0.2.50"]}
DB = {"namespace": "default", "statefulSet": "db", "addresses": ["192.0.2.10-192.0.2.11"]}
BEFORE, START, AFTER = (f"2026-01-0{day}T00:00:00Z" for day in (1, 2, 3))
OF_WORKLOAD = {"podUID": "any", "workload": {"kind": "Deployment", "name": "hub"}, "labels": LABELS}
LACKS = "fixes 192.0.2.50 for pod default/hub, but it has 192.0.2.200"
UNUSED = "no pod has 192.0.2.50"


class Objects:
    def __init__(self, bodies):
        self._bodies, self.listed = bodies, set()

    def list(self, kind, namespace=""):
        self.listed.add(kind.kind)
        of_kind = (body for body in self._bodies if body["kind"] == kind.kind)
        return [body for body in of_kind if namespace in ("", body["metadata"].get("namespace"))]


def running(name="hub", labels=LABELS, host=200, owner="", namespace="default", role=None, **parameters):
    """Return a pod and its claim."""
    owners = [{"apiVersion": "apps/v1", "kind": owner, "name": name.partition("-")[0]}] if owner else []
    metadata = {"namespace": namespace, "name": name, "uid": f"uid-{name}", "labels": labels, "ownerReferences": owners}
    pod = {"kind": "Pod", "metadata": metadata, "status": {"phase": "Running", "startTime": START}}
    return [pod, with_role(claim(name, f"192.0.2.{host}/24", pool="lan", namespace=namespace, **parameters), role)]


def reservation(created, use=None, **holder):
    annotations = {"dragoman.dev/last-use": json.dumps(use)} if use else {}
    spec = {"pool": "lan", "namespace": "default", "owner": {"kind": "FixedAddress", "name": "192.0.2.50"}} | holder
    metadata = {"name": "any", "creationTimestamp": created, "annotations": annotations}
    return {"kind": "AddressReservation", "metadata": metadata, "spec": spec}


def status(bodies, items=(HUB,), **options):
    objects = Objects([address_pool("lan", RANGE, "2001:db8::/64", fixed=list(items)), *bodies])
    request = ExplainStatus(objects=objects, driver="net.dragoman.dev", **options)
    return [f"{note.text}; {note.advice}" for note in fixed_status.notes(request)], objects.listed


STATUS_CASES = {
    "has it": (running(host=50), ""),
    "lacks it": (running(), f"{LACKS}; to get that address, recreate the pod"),
    "lacks it, and another holds it": ([*running(), reservation(AFTER, nodeName="b", lease="x")], "would wait"),
    "further link": ([*running(), running(host=50, parent="eth2")[1]], ""),
    "standby": (running(role="standby"), ""),
    "not attached yet": (running(attached=False), ""),
    "requested": (running(requestedAddresses=["192.0.2.200"]), ""),
    "requested in the other family": (running(requestedAddresses=["2001:db8::7"]), LACKS),
    "IPAMClaim": (running(ipamClaim={"name": "vm"}), ""),
    "exempt": (running(labels=LABELS | {EXEMPT_LABEL: ""}), ""),
    "Job under the rule": ([*running(owner="Job"), reservation(BEFORE, OF_WORKLOAD)], ""),
    "Job whose rule has expired": ([*running(owner="Job"), reservation(BEFORE)], ""),
    "ownerless pod whose rule has expired": ([*running(), reservation(BEFORE)], ""),
    "Job that is older than the item": (running(owner="Job"), LACKS),
    "workload's own pod": ([*running(owner="ReplicaSet"), reservation(BEFORE, OF_WORKLOAD)], LACKS),
    "renamed label": (running(labels=RENAMED), UNUSED),
    "renamed label of a Job": (running(labels=RENAMED, owner="Job"), ""),
    "other namespace": (running(labels=RENAMED, namespace="other"), ""),
    "neighbour of the holder": ([*running("web", RENAMED), *running(host=50)], ""),
    "held by a dead node": ([*running(labels=RENAMED), reservation(BEFORE, nodeName="b", lease="x")], ""),
    "held elsewhere": ([*running(labels=RENAMED), *running("old", host=50, namespace="other")], ""),
}


@pytest.mark.parametrize(("bodies", "words"), STATUS_CASES.values(), ids=STATUS_CASES)
def test_status_notes_a_pod_without_its_address_and_an_item_without_its_pod(bodies, words):
    notes, _ = status(bodies)
    assert [words in note for note in notes] == [True] * bool(words), notes


def test_status_compares_a_replica_with_its_own_slot_and_leaves_out_those_beyond_the_list():
    replicas = [body for n in range(3) for body in running(f"db-{n}", host=10 if n == 0 else 200, owner="StatefulSet")]
    (note,), _ = status(replicas, [DB])
    assert "fixes 192.0.2.11 for pod default/db-1," in note


def test_status_notes_a_pod_that_has_only_one_of_two_merged_items():
    (note,), _ = status(running(host=50), [HUB, HUB | {"addresses": ["2001:db8::50"]}])
    assert "fixes 192.0.2.50 and 2001:db8::50 for pod default/hub, but it has 192.0.2.50" in note


@pytest.mark.parametrize(
    ("seconds", "nodes", "controllers", "is_noted"),
    [(3, "ab", 1, True), (0, "ab", 1, False), (3, "a", 1, False), (3, "ab", 2, False), (3, "ab", 0, False)],
)
def test_status_notes_a_failover_that_depends_on_one_controller(seconds, nodes, controllers, is_noted):
    pool = with_record(address_pool("lan", RANGE, fixed=[HUB]), PoolRecord(failover_seconds=seconds))
    objects = Objects([pool, *map(node_object, nodes), *running(host=50)])
    request = ExplainStatus(objects=objects, driver="net.dragoman.dev", running_pods=lambda _: [{}] * controllers)

    assert ["only one controller runs" in note.text for note in fixed_status.notes(request)] == [True] * is_noted


def test_status_reads_no_pods_without_items_or_for_another_node():
    assert status(running(), items=()) == ([], {"ResourceClaim", "AddressPool"})
    assert status(running(), node="b") == ([], {"ResourceClaim", "AddressPool"})
    assert status(running(), is_local=True) == ([], set())


def workload(kind="Deployment", name="hub", labels=LABELS, namespace="default", network="lan", **spec):
    limits = {f"deviceclass.resource.kubernetes.io/{network}": 1} if network else {}
    containers = [{"name": "app", "image": "any", "resources": {"limits": limits}}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": {"template": template, **spec}}


BY_POD_NAME = HUB | {"podLabels": {"statefulset.kubernetes.io/pod-name": "db-0"}}
CHECK_CASES = {
    "matches": (HUB, [workload()], ""),
    "no workloads": (HUB, [], ""),
    "renamed label": (
        HUB,
        [workload(labels=RENAMED)],
        "workloads here (Deployment hub)",
    ),
    "one of two matches": (HUB, [workload(), workload(name="web", labels=RENAMED)], ""),
    "other namespace": (HUB, [workload(labels=RENAMED, namespace="other")], ""),
    "chart without namespace": (HUB | {"namespace": "home"}, [workload(namespace="")], ""),
    "label that Kubernetes adds": (BY_POD_NAME, [workload("StatefulSet", "db")], ""),
    "renamed set": (DB, [workload("StatefulSet", "postgres")], "for StatefulSet default/db, which matches none"),
    "replicas in the list": (DB, [workload("StatefulSet", "db", replicas=2)], ""),
    "one replica beyond": (DB, [workload("StatefulSet", "db", replicas=3)], "pod db-2 gets an ordinary one"),
    "two replicas beyond": (DB, [workload("StatefulSet", "db", replicas=4)], "pods db-2 to db-3 get"),
    "replicas without a link": (DB, [workload("StatefulSet", "db", replicas=4, network="")], ""),
}


@pytest.mark.parametrize(("item", "workloads", "words"), CHECK_CASES.values(), ids=CHECK_CASES)
def test_config_check_notes_an_item_without_a_workload_and_replicas_beyond_a_list(item, workloads, words):
    spec = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.200-192.0.2.250/24"], "fixed": [item]}
    network = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}
    files = json.dumps({"kind": "List", "items": [network, *workloads]})

    result = CliRunner().invoke(main, ["config", "check", "--strict", "-"], files)

    notes = [line for line in result.output.splitlines() if line.startswith("Note: network lan fixes")]
    assert (result.exit_code, [words in note for note in notes]) == (0, [True] * bool(words)), result.output
