"""``dragoman addresses``."""

import contextlib
import json

import pytest
from click.testing import CliRunner

from dragoman_addresses._command import command
from dragoman_hookspecs import ApiRefused, DragomanError
from tests.objects.addresses import address_pool, claim, with_service_addresses

NODE = {"kind": "Node", "metadata": {"name": "a"}, "status": {"addresses": [{"address": "10.0.0.1"}, {"address": "a"}]}}
CLAIMS = [
    claim("v6", "2001:db8::1/64"),
    claim("db", "192.0.2.10/24", pool="lan", namespace="shop"),
    claim("copy", "192.0.2.10/24", node="b"),
    claim("web", "192.0.2.9/24", pool="tenant", network="blue", parent="eth2", attached=False),
]


def reservation(ordinal, address):
    owner = {"kind": "StatefulSet", "name": "db", "ordinal": ordinal}
    spec = {"pool": "lan", "namespace": "old", "owner": owner, "addresses": [address]}
    return {"kind": "AddressReservation", "metadata": {"name": f"db-{ordinal}"}, "spec": spec}


KEPT = [reservation(0, "192.0.2.10"), reservation(1, "192.0.2.200")]
DUMP = json.dumps([NODE, address_pool("lan", "192.0.2.0/24"), *CLAIMS, *KEPT])


def run(*arguments, dump=DUMP):
    return CliRunner().invoke(command(None), ["-f", "-", *arguments], input=dump)


def test_the_table_lists_every_address_in_order():
    assert [line.split() for line in run().stdout.splitlines()] == [
        ["ADDRESS", "NETWORK", "SOURCE", "POOL", "NAMESPACE", "POD", "INTERFACE", "NODE", "STATE"],
        ["192.0.2.9", "blue", "pool", "tenant", "default", "web", "-", "a", "Assigned"],
        ["192.0.2.10", "-", "static", "-", "default", "copy", "net1", "b", "Duplicate"],
        ["192.0.2.10", "-", "pool", "lan", "shop", "db", "net1", "a", "Duplicate"],
        ["192.0.2.200", "-", "pool", "lan", "old", "db-1", "-", "-", "Kept"],
        ["2001:db8::1", "-", "static", "-", "default", "v6", "net1", "a", "InUse"],
    ]


@pytest.mark.parametrize(
    ("arguments", "holders"),
    [
        ("192.0.2.10", ["copy", "db"]),
        ("192.0.2.9/24", ["web"]),
        ("192.0.2.0/25", ["web", "copy", "db"]),
        ("192.0.2.1-192.0.2.9", ["web"]),
        ("192.0.2.9@red", []),
        ("2001:DB8:0::1", ["v6"]),
        ("10.0.0.1", ["a"]),
        ("--pool lan", ["db", "db-1"]),
        ("--network blue", ["web"]),
        ("--network default", ["db", "db-1"]),
        ("-n shop", ["db"]),
        ("--node b", ["copy"]),
    ],
)
def test_it_selects(arguments, holders):
    assert [row["pod"] or row["node"] for row in json.loads(run("-o", "json", *arguments.split()).stdout)] == holders


def test_the_addresses_of_services_are_listed_on_request_and_are_no_duplicates():
    pool = with_service_addresses(address_pool("lan", "192.0.2.0/24"), "192.0.2.10-192.0.2.12")

    def rows(*arguments):
        listed = json.loads(run("-o", "json", *arguments, dump=json.dumps([pool, CLAIMS[1]])).stdout)
        return {(row["address"], row["source"], row["state"]) for row in listed}

    assert rows() == {("192.0.2.10", "pool", "InUse")}
    assert rows("192.0.2.0-192.0.2.11") - rows() == {(f"192.0.2.{host}", "service", "InUse") for host in (10, 11)}


def test_a_gateway_is_named_as_such():
    pool = address_pool("lan", "192.0.2.0/24")
    pool["spec"]["ranges"][0]["gateway"] = "192.0.2.1"
    assert "it is a gateway of AddressPool lan" in run("192.0.2.1", dump=json.dumps([pool])).stderr


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        ("192.0.2.77", 0, "no claim has 192.0.2.77; it belongs to AddressPool lan"),
        ("192.0.2.255", 0, "no claim has 192.0.2.255; it is excluded from AddressPool lan"),
        ("--network bleu", 0, "no valid AddressPool is on the network bleu; there are default"),
        ("--pool lna", 0, "there is no valid AddressPool lna"),
        ("lan", 2, "select a pool with --pool"),
        ("-n ../x", 2, "--namespace"),
    ],
)
def test_an_empty_result_or_a_wrong_argument_is_explained(arguments, code, words):
    result = run(*arguments.split())

    assert (result.exit_code, words in result.stderr) == (code, True)


@pytest.mark.parametrize("body", [NODE | {"kind": "Pod"}, CLAIMS[0] | {"metadata": None}, CLAIMS[0] | {"status": "x"}])
def test_a_dump_without_a_readable_claim_is_refused(body):
    assert isinstance(run(dump=json.dumps(body)).exception, DragomanError)


class TenantView:
    """A cluster in which only one namespace's claims may be listed."""

    def get(self, path):
        if "?" not in path:
            return {"resources": [{"name": "addresspools"}, {"name": "addressreservations"}]}
        if path.startswith("/apis/resource.k8s.io/v1/namespaces/shop/resourceclaims?"):
            return {"items": [CLAIMS[1]]}
        raise ApiRefused("refused", status=403)


def test_a_tenant_needs_only_the_claims_of_its_namespace():
    addresses = command(lambda *_: contextlib.nullcontext(TenantView()))

    result = CliRunner().invoke(addresses, ["-n", "shop"])
    assert (result.exit_code, "192.0.2.10" in result.stdout) == (0, True)
    assert "you may not list addresspools, addressreservations, nodes" in result.stderr
    assert CliRunner().invoke(addresses, []).exception.status == 403
