"""``explain network`` lists each fixed address with its holder, or with none."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER
from plugins.network.tests.integration.world import LAN
from tests.objects.addresses import claim, fixed_reservation, with_fixed

DNS = {"namespace": "infra", "podLabels": {"app": "dns"}, "addresses": ["192.0.2.53"]}
DB = {"namespace": "data", "statefulSet": "db", "addresses": ["192.0.2.8-192.0.2.9"]}
MANY = {"namespace": "web", "podLabels": {"app": "web"}, "addresses": ["192.0.2.60-192.0.2.89"]}


def member(pod, host, role=None, **place):
    body = with_fixed(claim(pod, f"192.0.2.{host}/24", pool="lan", **place), role)
    return body | {"spec": {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}}}


def section(*claims, key="fixed", **spec):
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": LAN | spec}
    objects = json.dumps([body, *translate(body, DRIVER).objects, *claims])
    result = CliRunner().invoke(main, ["explain", "dnet/lan", "-o", "json", "-f", "-"], objects)
    return json.loads(result.stdout).get(key)


def test_one_table_has_the_holders_the_standbys_and_the_free_addresses():
    standby = member("dns-a", 53, "standby", namespace="infra")
    holders = member("dns-b", 53, "active", namespace="infra", node="b"), member("db-1", 9, namespace="data")

    fixed = section(standby, *holders, fixed=[DNS, DB, MANY], failoverSeconds=3)

    assert fixed["summary"] == "2 of 33 in use"
    assert [tuple(row.values()) for row in fixed["items"]] == [
        (["192.0.2.53"], "a pod of namespace infra with app=dns", "infra/dns-b", "b", "active", "after 3 s"),
        (["192.0.2.53"], "a pod of namespace infra with app=dns", "infra/dns-a", "a", "standby", "after 3 s"),
        (["192.0.2.8"], "pod data/db-0", "none", "", "", ""),
        (["192.0.2.9"], "pod data/db-1", "data/db-1", "a", "active", ""),
        (["192.0.2.60-192.0.2.89"], "a pod of namespace web with app=web", "none", "", "", ""),
    ]


def test_a_pod_that_a_failover_has_displaced_is_not_shown_as_active():
    pods = member("dns-a", 53, "active"), member("dns-b", 53, "active", node="b")

    fixed = section(*pods, fixed_reservation("192.0.2.53", "lan", pod="dns-b", node="b"), fixed=[DNS])

    assert [(row["node"], row["role"]) for row in fixed["items"]] == [("b", "active"), ("a", "displaced")]


def test_without_claims_the_holders_are_unknown_and_without_items_there_is_no_table():
    assert [row["pod"] for row in section(fixed=[DNS])["items"]] == ["unknown"]
    assert section() is None


ROUTER = {"namespace": "infra", "podLabels": {"app": "router"}, "addresses": ["192.0.2.1"]}
ROUTED = {"gateways": ["192.0.2.1"], "failoverSeconds": 3}
OF_NODES = {"type": "bridge", "entry": {"gatewayAddresses": ["192.0.2.1/24"]}}


@pytest.mark.parametrize(
    ("spec", "start", "waits_for_the_node"),
    [
        (ROUTED, "192.0.2.1, so an address leaves a dead node after failoverSeconds", False),
        (ROUTED | {"gateways": []}, "none, so an address leaves a dead node only once", True),
        (ROUTED | OF_NODES, "none, because no fixed address has a gateway other than itself or its node", True),
        (ROUTED | {"fixed": [ROUTER]}, "none, because no fixed address has a gateway other than itself", True),
        (ROUTED | {"fixed": [DNS, ROUTER]}, "192.0.2.1, so", True),
        (ROUTED | {"type": "ipvlan", "entry": {"mode": "l3"}}, "none, because a link in ipvlan's l3 modes", True),
        (ROUTED | {"parameters": {"rateLimit": {"ingress": "1M"}}}, "none, because a link with a rate limit", True),
        (ROUTED | {"entry": {"bandwidth": "1G"}}, "none, because a link with a rate limit", True),
    ],
)
def test_the_witness_or_the_node_decides_when_an_address_leaves_a_dead_node(spec, start, waits_for_the_node):
    summary = section(key="witness", **{"fixed": [DNS]} | spec)["summary"]
    assert summary.startswith(start)
    assert ("Kubernetes has marked the Node" in summary) is waits_for_the_node


def test_a_standby_from_before_the_gateways_is_named_and_without_failover_no_witness_is():
    standby = member("dns-a", 53, "standby", namespace="infra")
    assert "recreate infra/dns-a" in section(standby, key="witness", fixed=[DNS], **ROUTED)["summary"]
    assert section(key="witness", fixed=[DNS], gateways=["192.0.2.1"]) is None


def test_a_holder_whose_claim_sets_a_rate_limit_is_named():
    holder = member("dns-a", 53, "active", namespace="infra", rateLimit={"egress": 10**6})
    assert (
        "infra/dns-a, whose link has a rate limit" in section(holder, key="witness", fixed=[DNS], **ROUTED)["summary"]
    )
