"""Duplicates and misspelt pools in ``dragoman explain``."""

from dragoman_addresses._explainer import explain_duplicates, explain_holders, explain_pool_names
from dragoman_hookspecs import ExplainSubject
from tests.objects.addresses import claim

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
    subject = {"kind": "Pod", "metadata": {"namespace": "default", "name": "web", "uid": "uid-web"}}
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


def test_a_tenant_learns_of_a_duplicate_in_another_namespace_from_its_own_event():
    event = {"kind": "Event", "reason": "DuplicateAddress", "lastTimestamp": "noon", "message": "used twice"}
    assert causes(event | {"involvedObject": {"uid": "uid-web"}}) == ["the controller warned at noon: used twice"]
    assert causes(event | {"involvedObject": {"uid": "its predecessor"}}) == []


TAKEN = ["its address 192.0.2.10 is already used by pod default/db on node b"]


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
