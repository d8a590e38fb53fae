"""``dragoman addresses``."""

import contextlib
import json

import pytest
from click.testing import CliRunner

from dragoman_addresses._command import command
from dragoman_hookspecs import ApiRefused, DragomanError
from dragoman_kit import generated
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


def listed(*objects, arguments=()):
    return json.loads(run("-o", "json", *arguments, dump=json.dumps(objects)).stdout)


def on_network(pod, address, *, role=None, **state):
    """Return the claim of a pod on the Network ``lan``. ``state`` is what the provider has stored."""
    body = claim(pod, address, pool="lan")
    (entry,) = body["status"]["devices"]
    entry["networkData"]["hardwareAddress"] = "02:00:00:00:00:0A"
    entry["data"]["podNetwork"] = {"name": "lan"}
    entry["data"]["addresses"]["state"] |= state
    entry["data"]["addresses"]["role"] = role
    return body


@pytest.mark.parametrize(
    ("state", "kind"),
    [
        ({}, "ordinary"),
        ({"reservation": "r", "reservationSpec": {"owner": {"kind": "StatefulSet"}}}, "stable"),
        ({"reservation": "r", "reservationSpec": {"owner": {"kind": "FixedAddress"}}}, "fixed"),
        ({"reservation": "r", "fixedAddresses": ["192.0.2.50"]}, "fixed"),
        ({"reservation": "r", "fixedAddresses": ["2001:db8::50"]}, "stable"),
    ],
)
def test_json_has_the_mac_the_network_and_the_kind(state, kind):
    (row,) = listed(on_network("web", "192.0.2.50/24", **state))

    assert (row["mac"], row["podNetwork"], row["network"], row["kind"]) == ("02:00:00:00:00:0a", "lan", None, kind)


def test_only_a_pools_address_has_a_kind():
    assert [row["kind"] for row in listed(CLAIMS[0], KEPT[1])] == ["stable", None]


def test_the_network_of_a_link_that_0_1_9_reports_is_that_of_its_own_request():
    body = claim("web", "192.0.2.50/24", dhcp=True)
    classes = {"other": "data", "net": "lan"}
    requests = [{"name": name, "exactly": {"deviceClassName": each}} for name, each in classes.items()]
    body["spec"] = {"devices": {"requests": requests}}
    body["status"]["devices"][0]["data"]["advertised"]["attributes"]["entry"] = {"string": "network-lan-0a63b750f8"}

    assert [row["podNetwork"] for row in listed(body, arguments=["--network", "lan"])] == ["lan"]


@pytest.mark.parametrize("arguments", [(), ("192.0.2.50",)])
@pytest.mark.parametrize(("role", "state"), [("active", "InUse"), ("unconfirmed", "Unconfirmed"), (None, "Fixed")])
def test_standbys_are_neither_holders_nor_duplicates(role, state, arguments):
    pool = address_pool("lan", "192.0.2.0/24")
    pool["spec"]["fixed"] = [{"namespace": "default", "podLabels": {"app": "dns"}, "addresses": ["192.0.2.50"]}]
    roles = {"b": "standby", "c": "standby"} | ({"a": role} if role else {})
    claims = [on_network(pod, "192.0.2.50/24", role=each, reservation="r") for pod, each in roles.items()]

    assert [row["state"] for row in listed(pool, *claims, arguments=arguments)] == [state, "Standby", "Standby"]


@pytest.mark.parametrize(
    ("address", "words"),
    [
        ("192.0.2.71", "it is in the subnet of network lan, but outside its ranges"),
        ("192.0.2.201", "it is excluded from network lan"),
        ("192.0.2.202", "it belongs to network lan"),
    ],
)
def test_a_free_address_is_explained_by_its_networks_ranges(address, words):
    pool = address_pool("lan", "192.0.2.0/24")
    pool["spec"]["ranges"][0] |= {"start": "192.0.2.200", "end": "192.0.2.250", "exclude": ["192.0.2.201"]}
    pool["metadata"]["annotations"] = {generated.ORIGIN_ANNOTATION: "network lan"}

    assert run(address, dump=json.dumps([pool])).stderr == f"Note: no claim has {address}; {words}\n"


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
