"""What ``dragoman config check`` finds in a dump of running pods."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from plugins.policy.tests.cluster import (
    attached,
    claim,
    class_policy,
    device_class,
    network,
    pod,
    policy,
)

ADMIN = {"capabilities": {"add": ["NET_ADMIN"]}}
DROPPED = {"capabilities": {"drop": ["ALL"]}}
RDMA = {"link": "ens1f0v0", "companions": [{"kind": "rdma", "name": "mlx5_2"}]}


def check(*items):
    dump = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
    return CliRunner().invoke(main, ["config", "check", "-"], dump)


def running(app="db", security=None, **device):
    body = pod("db", app, image="any", securityContext=security or {})
    return body, claim(body, "192.0.2.1/24", **device)


@pytest.mark.parametrize(
    ("objects", "words"),
    [
        (running(security=ADMIN), "its container app has NET_ADMIN"),
        (running(security=ADMIN, filtered=False), "its container app has NET_ADMIN"),
        (running(target=RDMA), "has RDMA"),
        (running(target=None, attachment=None), "as under vfio"),
    ],
)
def test_a_selected_pod_that_can_bypass_its_rules_is_an_error(objects, words):
    result = check(policy(), *objects)

    assert (result.exit_code, "would not start again" in result.output, words in result.output) == (1, True, True)


@pytest.mark.parametrize("objects", [running(), running("web", ADMIN), running(security=ADMIN, network="shop/wan")])
def test_other_pods_pass(objects):
    result = check(policy(), *objects)

    assert (result.exit_code, "start again" in result.output, "not enforced" in result.output) == (0, False, False)


def test_a_policy_that_is_ignored_gets_a_warning():
    result = check(policy(), *running(filtered=False))

    assert (result.exit_code, "is not enforced on pod db" in result.output) == (0, True), result.output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("classes", "uid", "waits"),
    [(None, "", True), ("old", "stored", True), ("old", "", False), ("lan", "stored", False)],
)
def test_a_pod_that_a_policy_would_hold_back_gets_a_warning(classes, uid, waits):
    spec = {
        "containers": [
            {"name": "a", "image": "a", "resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}}
        ]
    }
    body = pod("db", "db") | {"spec": spec, "status": {}}

    result = check(class_policy(classes), network("lan") | {"metadata": {"name": "lan", "uid": uid}}, body)

    assert (result.exit_code, "a new pod would wait" in result.output) == (0, waits), result.output


def test_pods_without_their_claims_are_said_to_be_unchecked():
    assert "the files lack their ResourceClaims" in check(policy(), running(security=ADMIN)[0]).output


@pytest.mark.variation
@pytest.mark.parametrize(
    ("parameters", "plan", "security", "is_refused"),
    [
        ({}, {}, None, True),
        ({}, {"outside": 2, "vlan": 100}, None, True),
        ({}, {"outside": 2, "outsideOnly": True}, None, True),
        ({}, {"outside": 2}, None, False),
        ({}, {}, DROPPED, False),
        ({"netRaw": "allow"}, {}, None, False),
    ],
)
def test_net_raw_is_an_error_where_it_evades_the_source_check(parameters, plan, security, is_refused):
    plugins = {"linkPlugins": [{"type": "sourceCheck", "plan": plan}]}
    body, held = running(security=security, attachment=attached(pod("db", "db")) | plugins)
    (config,) = held["status"]["allocation"]["devices"]["config"]
    config["opaque"]["parameters"]["linkPlugins"] = {"sourceCheck": parameters}

    result = check(body, held)

    assert (result.exit_code, "may have NET_RAW" in result.output) == (int(is_refused), is_refused), result.output


@pytest.mark.variation
@pytest.mark.parametrize(("app", "security", "waits"), [("db", ADMIN, True), ("web", ADMIN, False), ("db", {}, False)])
def test_a_pending_pod_that_would_be_refused_gets_a_warning(app, security, waits):
    body = pod("db", app, image="any", securityContext=security) | {"status": {"phase": "Pending"}}
    pending = claim(body) | {"status": {}}

    result = check(policy(), device_class("shop.lan"), body, pending)

    assert (result.exit_code, "the pod would wait" in result.output) == (0, waits), result.output
