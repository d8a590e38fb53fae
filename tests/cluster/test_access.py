"""What ``deploy/`` gives the agent's account is enough for its work, as the other tests show, and not more."""

from collections.abc import Callable

import pytest

from tests.cluster.harness.api import Api, ApiError, Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.nodes import files
from tests.cluster.harness.objects import claim, of_claim, pod, request
from tests.cluster.harness.programs import build
from tests.cluster.harness.programs.helm import DEPLOY
from tests.cluster.shared.wire import slice_of

NODE_NAME = "authentication.kubernetes.io/node-name"


def test_the_token_of_the_agent_is_associated_with_its_node(case: Case) -> None:
    review = case.api.request(
        "POST",
        "/apis/authentication.k8s.io/v1/tokenreviews",
        {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenReview",
            "spec": {"token": agents.request_token(case.node)},
        },
    )
    user = review["status"]["user"]
    assert user["username"] == "system:serviceaccount:dragoman:dragoman-agent"
    assert user["extra"][NODE_NAME] == [files.NODE]


@pytest.mark.skipif(build.minor() < 36, reason="before 1.36 device status is not authorized by driver")
def test_device_status_is_for_the_account_on_the_node_of_the_claim_only(case: Case) -> None:
    case.create(claim("nic", request("net", "lab")), pod("red", of_claim("nic")))
    case.running("red")
    case.until(lambda: case.claim("nic")["status"].get("devices"), "the agent has told its device")
    for bound, refused in ((True, False), (False, True)):
        account = case.api.bearing(agents.request_token(case.node, bound=bound))
        if refused:
            with pytest.raises(ApiError, match="resourceclaims/driver"):
                tell(account, case.claim("nic"))
        else:
            tell(account, case.claim("nic"))


def test_slices_of_other_nodes_are_not_for_the_account_on_this_one(case: Case) -> None:
    account = case.api.bearing(agents.request_token(case.node))
    theirs, ours = (slice_of("d.example.com", name=f"of-{node}", nodeName=node) for node in ("elsewhere", files.NODE))
    case.create(theirs)
    try:
        for write in (
            lambda: account.create(slice_of("d.example.com", nodeName="elsewhere")),
            lambda: account.create(slice_of("d.example.com", nodeName=None, allNodes=True)),
            lambda: account.delete("ResourceSlice", "of-elsewhere"),
        ):
            with pytest.raises(ApiError, match="slices of that node only"):
                write()
        account.create(ours)
        account.delete("ResourceSlice", f"of-{files.NODE}")
    finally:
        case.api.delete("ResourceSlice", "of-elsewhere")


@pytest.mark.extended
def test_the_account_cannot_take_a_stable_address_or_a_block_from_another_node(case: Case) -> None:
    crds = [f"--filename={DEPLOY / 'crds' / name}.yaml" for name in ("addressblocks", "addressreservations")]
    case.node.kubectl("apply", "--server-side", "--force-conflicts", *crds)
    case.node.kubectl("wait", "--for=condition=Established", *crds)
    account = case.api.bearing(agents.request_token(case.node))
    head = {"apiVersion": "dragoman.dev/v1alpha1", "metadata": {"name": "theirs"}}
    spec = {"pool": "p", "namespace": "n", "owner": {"kind": "ResourceClaim", "name": "c"}, "device": "net/0"}
    spec |= {"mac": "02:00:00:00:00:01", "nodeName": "elsewhere"}
    reservation = case.api.create(head | {"kind": "AddressReservation", "spec": spec})
    block = case.api.create(head | {"kind": "AddressBlock", "spec": {"cidr": "192.0.2.0/30", "nodeName": "elsewhere"}})

    def put(body: Object, part: str, **fields: object) -> None:
        account.request("PUT", account.path(body["kind"], "theirs"), body | {part: body[part] | fields})

    try:
        for write in (
            lambda: put(reservation, "spec", nodeName=files.NODE),
            lambda: put(reservation, "spec", nodeName=""),
            lambda: put(block, "metadata", labels={"dragoman.dev/holder": "ours"}),
            lambda: account.delete("AddressBlock", "theirs"),
        ):
            with pytest.raises(ApiError, match="of that node only"):
                write()
        put(block, "metadata", annotations={"dragoman.dev/wanted": "true"})
    finally:
        case.node.kubectl("delete", "addressblock/theirs", "addressreservation/theirs")


@pytest.mark.extended
@pytest.mark.parametrize("owner", ["IPAMClaim", "VirtualMachineInstance"])
def test_in_a_migration_the_account_adds_and_removes_only_its_own_node(case: Case, owner: str) -> None:
    crd = f"--filename={DEPLOY / 'crds' / 'addressreservations.yaml'}"
    case.node.kubectl("apply", "--server-side", "--force-conflicts", crd)
    case.node.kubectl("wait", "--for=condition=Established", crd)
    account = case.api.bearing(agents.request_token(case.node))
    ours, theirs = ({"nodeName": node, "lease": node} for node in (files.NODE, "elsewhere"))
    in_use = ["dragoman.dev/address-in-use"]

    def body(kind: str, finalizers: list[str] = in_use, **fields: object) -> Object:
        spec = {"pool": "p", "namespace": "n", "owner": {"kind": kind, "name": "c"}, "device": ""}
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressReservation"}
        metadata = {"name": kind.lower(), "finalizers": finalizers}
        return head | {"metadata": metadata, "spec": spec | {"mac": "02:00:00:00:00:01"} | fields}

    def put(wanted: Object) -> None:
        name = wanted["metadata"]["name"]
        stored = case.api.get("AddressReservation", name) or {}
        changed = wanted | {"metadata": stored["metadata"] | wanted["metadata"]}
        account.request("PUT", account.path("AddressReservation", name), changed)

    case.create(body(owner, **theirs), body("ResourceClaim", **theirs))
    try:
        for refused in (
            body("ResourceClaim", **theirs, second=ours),
            body(owner, **ours),
            body(owner, **theirs, second={"nodeName": "third", "lease": "third"}),
            body(owner, **theirs | {"lease": "other"}, second=ours),
            body(owner, **theirs, second=ours, addresses=["192.0.2.9"]),
            body(owner, [], **theirs, second=ours),
        ):
            with pytest.raises(ApiError, match="of that node only"):
                put(refused)
        put(body(owner, **theirs, second=ours))
        case.api.patch("AddressReservation", owner.lower(), {"spec": ours | {"second": theirs}})
        with pytest.raises(ApiError, match="of that node only"):
            put(body(owner, **ours))
        put(body(owner, **theirs))
    finally:
        for name in (owner.lower(), "resourceclaim"):
            case.api.patch("AddressReservation", name, {"metadata": {"finalizers": None}})
            case.api.delete("AddressReservation", name)


REQUESTS: dict[str, Callable[[Api], object]] = {
    "list all claims": lambda account: account.list("ResourceClaim", everywhere=True),
    "change a node": lambda account: account.patch("Node", files.NODE, {"metadata": {"labels": {"a": "b"}}}),
    "change a pod": lambda account: account.patch("Pod", "nic", {"metadata": {"labels": {"a": "b"}}}),
    "delete a pod": lambda account: account.delete("Pod", "nic"),
    "change a claim": lambda account: account.patch("ResourceClaim", "nic", {"metadata": {"labels": {"a": "b"}}}),
}


@pytest.mark.parametrize("what", REQUESTS)
def test_the_account_may_not_do_what_the_agent_need_not(case: Case, what: str) -> None:
    account = case.api.bearing(agents.request_token(case.node))
    case.create(claim("nic", request("net", "lab")), pod("nic", of_claim("nic")))
    with pytest.raises(ApiError, match=r"cannot (list|get|delete|patch) resource") as refused:
        REQUESTS[what](account)
    assert refused.value.code == 403


def tell(account: Api, claim: Object) -> None:
    """Change the condition of the claim's device, as the agent's account."""
    (entry,) = claim["status"]["devices"]
    entry["conditions"][0]["message"] = f"changed by {account}"
    account.patch("ResourceClaim", claim["metadata"]["name"], {"status": {"devices": [entry]}}, sub="status")
