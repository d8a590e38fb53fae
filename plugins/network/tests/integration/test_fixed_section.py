"""``explain network`` lists each fixed address with its holder, or with none."""

import json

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


def section(*claims, **spec):
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": LAN | spec}
    objects = json.dumps([body, *translate(body, DRIVER).objects, *claims])
    result = CliRunner().invoke(main, ["explain", "dnet/lan", "-o", "json", "-f", "-"], objects)
    return json.loads(result.stdout).get("fixed")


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
