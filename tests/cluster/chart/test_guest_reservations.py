"""What a real API server does with a guest's reservation after a rollback to the CRD of 0.1.4."""

import subprocess

import pytest

from dragoman_addresses.pool._reservations import MACHINE_INSTANCE, Holder, Owner, Reservation, new_reservation
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.programs.helm import DEPLOY
from tests.cluster.harness.session import require_root
from tests.cluster.harness.waiting import until
from tests.compat.releases import V0_1_4

pytestmark = pytest.mark.extended

KIND = "AddressReservation"
CRD = "deploy/crds/addressreservations.yaml"


def held(name):
    blank = new_reservation(name, "lan", "shop", Owner(kind=MACHINE_INSTANCE, name="web", uid="1"), "pod1")
    body = blank.with_holders([Holder(node="a", lease="1", pod="launcher", pod_uid="2")]).body
    return body | {"apiVersion": "dragoman.dev/v1alpha1", "kind": KIND}


def refusal(api):
    try:
        api.request("POST", api.path(KIND), held("new"), query={"dryRun": "All"})
    except ApiError as error:
        return str(error)
    return ""


def test_the_earlier_crd_refuses_a_new_reservation_but_lets_a_stored_one_end():
    require_root()
    earlier = subprocess.check_output(["git", "show", f"{V0_1_4}:{CRD}"], cwd=DEPLOY, text=True)
    with fresh(("etcd", "kube-apiserver")) as node:
        api = node.api
        node.kubectl("apply", f"--filename={DEPLOY.parent / CRD}")
        node.kubectl("wait", "--for=condition=Established", f"--filename={DEPLOY.parent / CRD}")
        api.create(held("stored"))

        node.kubectl("apply", "--filename=-", stdin=earlier)
        assert "spec.owner.kind: Unsupported value" in until(lambda: refusal(api), "the earlier schema applies")
        api.request("PUT", api.path(KIND, "stored"), Reservation(api.get(KIND, "stored")).with_holders(()).body)
        api.delete(KIND, "stored")
        assert api.list(KIND) == []
