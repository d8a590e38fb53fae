"""After a failover, the commands go by the reservation, although the old holder's claim still says that it answers."""

import json

import pytest
from click.testing import CliRunner

from dragoman_addresses._command import command
from dragoman_addresses._explainer import explain_duplicates, explain_status
from dragoman_addresses._fixed_commands import explainer
from dragoman_hookspecs import AddressRole, Cause, ExplainStatus, ExplainSubject
from dragoman_kit.pools.holders import FAILOVER_ANNOTATION, Standing, standing
from tests.objects.addresses import address_pool, claim, fixed_reservation, node_object, with_fixed

ADDRESS = "192.0.2.53"
POOL = address_pool("lan", "192.0.2.0/24", fixed=[{"namespace": "default", "addresses": [ADDRESS]}])
HELD = fixed_reservation(ADDRESS, "lan", pod="new", node="b")
FREE = fixed_reservation(ADDRESS, "lan")
MARKED = HELD | {"metadata": {"annotations": {FAILOVER_ANNOTATION: "{}"}}}
TAKEN_BACK = HELD | {"spec": HELD["spec"] | {"podUID": ""}}


@pytest.mark.parametrize(
    ("reservation", "node", "pod", "role", "expected"),
    [
        (HELD, "b", "new", "active", Standing.HOLDER),
        (HELD, "b", "new", "standby", Standing.HOLDER),
        (HELD, "b", "old", "active", Standing.DISPLACED),
        (HELD, "a", "old", "unconfirmed", Standing.DISPLACED),
        (FREE, "a", "old", "active", Standing.DISPLACED),
        (HELD, "a", "old", "standby", None),
        (HELD, "a", "old", None, None),
        (MARKED, "a", "old", None, Standing.DISPLACED),
        (TAKEN_BACK, "b", "new", "active", Standing.HOLDER),
        (TAKEN_BACK, "b", "old", "standby", None),
    ],
)
def test_a_link_is_displaced_if_it_can_move_and_another_pod_has_the_reservation(reservation, node, pod, role, expected):
    assert standing(reservation, node, f"uid-{pod}", role and AddressRole(role)) is expected


class Cluster:
    """The pod ``old`` on node a, whose kubelet is ready, and the pod ``new`` on node b."""

    def __init__(self, *more, old="active", new="active"):
        self.claims = {
            name: with_fixed(claim(name, f"{ADDRESS}/24", pool="lan", node=node), role)
            for name, node, role in (("old", "a", old), ("new", "b", new))
        }
        self.bodies = [POOL, node_object("a"), node_object("b"), *self.claims.values(), *more]

    def list(self, kind, _namespace=""):
        return [body for body in self.bodies if body["kind"] == kind.kind]

    def causes(self, name):
        pod = {"kind": "Pod", "metadata": {"namespace": "default", "name": name, "uid": f"uid-{name}"}}
        request = ExplainSubject(subject=pod, claims=[self.claims[name]], driver="net.dragoman.dev", objects=self)
        found = (*explain_duplicates(request), *explainer.explain(request))
        return [f"{each.text}; {each.advice}" for each in found if isinstance(each, Cause)]


def test_no_command_reports_a_duplicate_and_only_the_new_holder_answers():
    cluster = Cluster(HELD)

    rows = json.loads(CliRunner().invoke(command(None), ["-o", "json", "-f", "-"], json.dumps(cluster.bodies)).stdout)

    assert [(row["pod"], row["state"]) for row in rows] == [("new", "InUse"), ("old", "Displaced")]
    assert explain_status(ExplainStatus(objects=cluster, driver="net.dragoman.dev")) == []
    assert cluster.causes("new") == []
    (cause,) = cluster.causes("old")
    assert f"has lost {ADDRESS} in a failover to pod new on node b, and node a has not reported since" in cause


def test_a_takeover_that_waits_names_the_node_that_still_answers():
    event = {"kind": "Event", "reason": "AddressStillAnswered", "involvedObject": {"uid": "uid-new"}, "message": "x"}

    (cause,) = Cluster(HELD, event, new="standby").causes("new")

    assert "stays muted while the old holder, pod old on node a, still answers" in cause


def test_a_real_duplicate_never_advises_deleting_the_holder():
    known, unknown = Cluster(HELD, old=None, new=None), Cluster()

    assert ["keep this pod" in cause for cause in known.causes("new")] == [True]
    assert ["delete this pod" in cause for cause in known.causes("old")] == [True]
    assert ["keep the pod that the AddressReservation" in cause for cause in unknown.causes("new")] == [True]
