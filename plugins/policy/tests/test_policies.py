"""The node's list of policies compiles each version once, and only where it is needed."""

import json
import threading
from dataclasses import replace

import pytest

from dragoman_hookspecs import ApiRefused, DragomanError
from dragoman_policy._grants import peer_grants
from dragoman_policy._node.policies import Policies
from dragoman_testkit.bench import context


def body(name, cidr, namespace="shop"):
    spec = {"ingress": [{"from": [{"ipBlock": {"cidr": cidr}}]}]}
    return {"metadata": {"namespace": namespace, "name": name}, "spec": spec}


class OneList:
    """A cluster that has only these policies."""

    def __init__(self, *bodies):
        self.bodies = bodies
        self.listed = threading.Event()

    def watch(self, path, on_event, stopped):
        for each in self.bodies:
            on_event("ADDED", each)
        on_event("SYNCED", {})
        self.listed.set()
        stopped.wait()


def sets(policies):
    return [grant.blocks[4].nft_set for each in policies for grant in peer_grants(each, each.rules["ingress"][0])]


def test_only_a_new_version_is_compiled_again(tmp_path):
    kept, other = body("kept", "10.0.0.0/8"), body("other", "10.0.0.0/8", "infra")
    cluster = OneList(kept, body("edited", "192.0.2.0/25"), other)
    own = replace(context(tmp_path), cluster=cluster)
    (own.state_dir / "policies.json").write_text(json.dumps([kept, body("edited", "192.0.2.0/24"), other]))
    policies = Policies(own, lambda _: None)
    assert not policies.is_compiled("shop")
    stored = sets(policies.of("shop"))
    assert (policies.is_compiled("shop"), policies.is_compiled("infra")) == (True, False)

    policies.start()
    cluster.listed.wait()
    policies.stop()
    assert not policies.is_compiled("shop")
    live = sets(policies.of("shop"))
    assert live[0] is stored[0]
    assert json.loads(live[1].elements) == [{"range": ["192.0.2.0", "192.0.2.127"]}]


class Starting:
    """An API server that denies the policies, and whose discovery lacks their group."""

    def watch(self, path, on_event, stopped):
        raise ApiRefused("forbidden", status=403)

    def get(self, path):
        raise ApiRefused("not found", status=404)


@pytest.mark.parametrize("names", [[], ["db"]])
def test_a_denied_watch_discards_no_policy_whatever_discovery_says(tmp_path, names):
    own, refused = replace(context(tmp_path), cluster=Starting()), threading.Event()
    (own.state_dir / "policies.json").write_text(json.dumps([body(each, "10.0.0.0/8") for each in names]))
    policies = Policies(own, lambda _: refused.set())

    policies.start()
    refused.wait()
    policies.stop()

    assert [each.name for each in policies.of("shop")] == names
    assert bool(policies.problem()) == bool(names)


class Deleting:
    """An API server that deletes its policies, and then their CRD."""

    def __init__(self, *bodies):
        self.bodies = bodies
        self.after_event = lambda: None

    def watch(self, path, on_event, stopped):
        added, deleted = ([(type_, each) for each in self.bodies] for type_ in ("ADDED", "DELETED"))
        for event in [*added, ("SYNCED", {}), *deleted] if self.bodies else ():
            on_event(*event)
            self.after_event()
        raise ApiRefused("not found", status=404)


def reason_without_crd(own, *bodies):
    cluster, refused = Deleting(*bodies), threading.Event()
    policies = Policies(replace(own, cluster=cluster), lambda namespace: namespace or refused.set())
    cluster.after_event = policies.save
    policies.start()
    refused.wait()
    policies.stop()
    policies.save()
    policies.forget_deletion()
    return policies.problem() and policies.problem().reason


def test_a_missing_crd_is_reported_only_if_it_had_policies_and_then_also_after_a_restart(tmp_path):
    own = context(tmp_path)
    reasons = [reason_without_crd(own), reason_without_crd(own, body("db", "10.0.0.0/8")), reason_without_crd(own)]
    assert reasons == [None, "PolicyCrdDeleted", "PolicyCrdDeleted"]


def test_a_crd_that_was_deleted_while_the_agent_was_down_is_reported(tmp_path):
    own = context(tmp_path)
    (own.state_dir / "policies.json").write_text(json.dumps([body("db", "10.0.0.0/8")]))
    assert reason_without_crd(own) == "PolicyCrdDeleted"


def test_policies_that_were_deleted_long_before_their_crd_are_forgotten(tmp_path, monkeypatch):
    monkeypatch.setattr("dragoman_policy._node.policies._CRD_DELETION_SECONDS", -1)
    own = replace(context(tmp_path), cluster=OneList())
    (own.state_dir / "policies.json").write_text(json.dumps([body("db", "10.0.0.0/8")]))
    policies = Policies(own, lambda _: None)
    policies.start()
    own.cluster.listed.wait()
    policies.stop()
    policies.save()
    policies.forget_deletion()

    assert reason_without_crd(own) is None


class Denying(Starting):
    """An API server that denies the policies, and whose discovery gives ``answer``."""

    answer = ApiRefused("not found", status=404)

    def get(self, path):
        if self.answer:
            raise self.answer
        return {}


def test_a_denied_watch_counts_once_the_crd_appears_but_not_in_an_outage(tmp_path):
    cluster, refused = Denying(), threading.Event()
    policies = Policies(replace(context(tmp_path), cluster=cluster), lambda _: refused.set())
    policies.start()
    refused.wait()
    policies.stop()
    policies.save()

    seen = [policies.is_forbidden]
    for answer in (DragomanError("no connection"), None):
        cluster.answer = answer
        policies.look_for_crd()
        seen.append(policies.is_forbidden)

    assert seen == [False, False, True]
