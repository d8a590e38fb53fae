"""Duplicates and misspelt pools in ``dragoman explain``."""

import pytest

from dragoman_addresses._explainer import explain_duplicates, explain_holders, explain_pool_names
from dragoman_hookspecs import ExplainSubject
from tests.objects.addresses import address_pool, claim, node_object

OWN = claim("web", "192.0.2.10/24")


class Tenant:
    """May list only the objects of one namespace, and those without one."""

    def __init__(self, objects):
        self.objects = objects

    def list(self, kind, namespace=""):
        return (
            [each for each in self.objects if each["kind"] == kind.kind] if namespace or not kind.namespaced else None
        )


def causes(*others, own=OWN, stuck=False):
    subject = {
        "kind": "Pod",
        "metadata": {"namespace": "default", "name": "web", "uid": "uid-web"},
        "spec": {"nodeName": "a"},
    }
    request = ExplainSubject(
        subject=subject, claims=[own], driver="net.dragoman.dev", objects=Tenant([own, *others]), stuck=stuck
    )
    return [
        each.text for each in (*explain_duplicates(request), *explain_holders(request), *explain_pool_names(request))
    ]


def test_it_names_the_pod_that_has_the_address_on_the_same_wire():
    twin = claim("copy", "192.0.2.10/24", node="b")
    assert causes(twin) == ["pod default/copy on node b also has the address 192.0.2.10 of net1"]
    assert causes(claim("copy", "192.0.2.10/24", parent="eth2")) == []
    assert causes(claim("one", "192.0.2.11/24"), claim("two", "192.0.2.11/24")) == []


def test_it_names_the_pod_that_has_the_same_fixed_mac():
    mac = "02:00:00:00:00:50"
    own = claim("web", "192.0.2.10/24", pool="old", fixed_mac=mac)
    twin = claim("db", "198.51.100.10/24", pool="new", fixed_mac=mac)
    assert causes(twin, own=own) == [f"pod default/db on node a also has the MAC address {mac} of net1"]


def test_a_tenant_learns_of_a_duplicate_in_another_namespace_from_its_own_event():
    event = {"kind": "Event", "reason": "DuplicateAddress", "lastTimestamp": "noon", "message": "used twice"}
    assert causes(event | {"involvedObject": {"uid": "uid-web"}}) == ["the controller warned at noon: used twice"]
    assert causes(event | {"involvedObject": {"uid": "its predecessor"}}) == []


TAKEN = ["its address 192.0.2.10 is in use by pod default/db on node b"]


def test_the_holder_of_a_static_address_is_the_cause_only_for_a_pod_that_probes_that_wire():
    holder = claim("db", "192.0.2.10/24", node="b")

    def waiting(**more):
        return causes(holder, own=claim("web", "192.0.2.10/24", attached=False, **more), stuck=True)

    assert waiting(detectConflicts=True) == TAKEN
    assert waiting(detectConflicts=True, vlan=5) == waiting() == []


def test_the_holder_of_a_requested_address_is_named():
    own = claim("web", "192.0.2.10/24", pool="lan", requestedAddresses=["192.0.2.10"])
    assert causes(own=own, stuck=True) == []
    del own["status"]["devices"]
    assert causes(claim("db", "192.0.2.10/24", pool="lan", node="b"), own=own, stuck=True) == TAKEN
    assert causes(claim("db", "192.0.2.10/24", pool="wan", network="red"), own=own, stuck=True) == []


def test_a_missing_pool_is_compared_with_the_existing_ones():
    def waiting(*names):
        pools = [{"kind": "AddressPool", "metadata": {"name": name}} for name in names]
        return causes(*pools, own=claim("web", "192.0.2.10/24", pool="backnd", attached=False), stuck=True)

    assert waiting("backend") == ["AddressPool backnd does not exist (did you mean backend?)"]
    assert waiting("backend", "backnd") == waiting() == []


DOWN = node_object("b", "Unknown")
BLOCK = {
    "kind": "AddressBlock",
    "metadata": {"name": "x", "uid": "x"},
    "spec": {"cidr": "192.0.2.10/31", "nodeName": "b"},
}
OF_WEB = {"pool": "lan", "namespace": "default", "owner": {"kind": "IPAMClaim", "name": "vm"}, "nodeName": "b"}


@pytest.mark.parametrize(
    ("parameters", "unclaimed", "what"),
    [
        ({"requestedAddresses": ["192.0.2.11"]}, 9, "the requested address 192.0.2.11"),
        ({"requestedAddresses": ["192.0.2.12"]}, 0, None),
        ({}, 0, "part of AddressPool lan, which is full"),
        ({}, 9, None),
        ({"ipamClaim": {"name": "vm"}}, 9, "the stable address of IPAMClaim vm"),
        ({"ipamClaim": {"name": "another"}}, 9, None),
    ],
)
def test_a_node_that_is_down_is_the_cause_only_if_it_has_what_the_pod_waits_for(parameters, unclaimed, what):
    own = claim("web", "192.0.2.10/24", pool="lan", **parameters)
    del own["status"]["devices"]
    pool = address_pool("lan", "192.0.2.0/24") | {"status": {"unclaimed": unclaimed}}
    others = (pool, BLOCK, {"kind": "AddressReservation", "metadata": {"name": "x"}, "spec": OF_WEB})

    expected = [f"node b is not ready and unreachable, and still has {what}"] if what else []
    assert causes(*others, DOWN, own=own, stuck=True) == expected
    assert "node b is" not in str(causes(*others, node_object("b", "True"), own=own, stuck=True))


def test_a_duplicate_on_a_node_that_is_down_stays_reported_as_possible():
    (text,) = causes(claim("copy", "192.0.2.10/24", node="b"), DOWN)
    assert text.endswith("192.0.2.10 of net1, unless node b, which is not ready and unreachable, is off")
