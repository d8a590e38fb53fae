"""The roles, conflicts and records that a release stored keep their meaning. See ``recorders/network_roles.py``."""

import re
import subprocess

import pytest

from dragoman.cli.cluster_objects import decode_claims
from dragoman.model.allocations import admitted_pods
from dragoman_addresses.model import _failover, _first_use
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model.spec import StoredPool
from dragoman_hookspecs import AddressRole
from dragoman_kit import allocated_networks
from dragoman_kit import pod as pod_links
from dragoman_kit.annotations import ClosedWire, FragmentAnnotations, PoolAnnotations
from dragoman_kit.claims import StatusData
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import ipset
from dragoman_testkit import netns
from dragoman_testkit.objects import DRIVER
from tests.compat.recorders.network_roles import MACHINE_MAC, PODS, WAITING
from tests.compat.stored import NETWORK_RECIPES, NETWORK_ROLES, opened
from tests.support.iproute import ip

pytestmark = pytest.mark.parametrize("stored", NETWORK_ROLES, ids=str)
ROLES = {"holder": AddressRole.ACTIVE, "standby": AddressRole.STANDBY, "unconfirmed": AddressRole.UNCONFIRMED}


def rows_by_pod(ledger):
    return {row.claim.name.partition("-extended")[0]: row for row in ledger.allocations()}


def uid_of(stored, name):
    (pod,) = (body for body in stored.all("Pod") if body["metadata"]["name"] == name)
    return pod["metadata"]["uid"]


def fragment_of(stored, network):
    return next(each for each in map(FragmentAnnotations, stored.all("ConfigFragment")) if each.network == network)


def reservation_of(stored, pod):
    reservations = map(Reservation, stored.all("AddressReservation"))
    return next(each for each in reservations if [holder.pod for holder in each.holders] == [pod])


def test_the_ledger_has_each_links_role_and_network(stored):
    with opened(stored.node) as ledger:
        rows = rows_by_pod(ledger)
        without_carrier = [row.pod_name for row in ledger.attachments() if row.lacks_carrier]

    assert {name: rows[name].role for name in PODS if rows[name].role} == ROLES
    assert {name for name, row in rows.items() if row.is_muted} == {"standby", "unconfirmed"}
    assert without_carrier == ["unconfirmed"]
    assert {name: rows[name].network.name for name in PODS} == {name: network for name, (network, _) in PODS.items()}
    assert rows["nic"].admitted.uids == (uid_of(stored, "second"),)


def test_the_ledger_has_what_probes_and_routes_need(stored):
    with opened(stored.node) as ledger:
        rows = rows_by_pod(ledger)

    assert rows["taken"].conflicts == {"192.0.2.55": MACHINE_MAC}
    assert rows["gated"].prepared.state["takenGateways"] == {"198.18.3.1/24": MACHINE_MAC}
    unused = rows["db-1"].addresses
    assert (unused.drawn, unused.is_mac_unproven) == (unused.addresses, True)
    assert (rows["db-0"].addresses.drawn, rows["db-0"].addresses.is_mac_unproven) == ((), False)
    assert rows["remote"].addresses.remote_subnets == ("198.18.5.0/24",)
    assert (rows["router"].addresses.forwarding, rows["router"].safeguards.is_router_confined) == (True, True)


def test_the_status_of_each_claim_has_its_role_and_network(stored):
    for name, (network, _) in (PODS | WAITING).items():
        status = stored.one("ResourceClaim", f"{name}-")["status"]
        data, devices = StatusData.decode(status["devices"][0]["data"]), status["allocation"]["devices"]

        assert (data.pod_network.name, data.lacks_carrier) == (network, name == "unconfirmed")
        assert name in WAITING or data.role is ROLES.get(name)
        assert allocated_networks.recorded(devices["config"], devices["results"][0]["request"], network).name == network

    (named,) = decode_claims([stored.one("ResourceClaim", "nic")])
    assert admitted_pods.reported(named, DRIVER).uids == (uid_of(stored, "second"),)


def test_the_reservations_have_their_successor_and_first_use(stored):
    moving, waiting = reservation_of(stored, "holder"), reservation_of(stored, "unconfirmed")
    assert (_failover.successor(moving), _failover.successor(waiting)) == (uid_of(stored, "standby"), "")
    assert (_failover.fails_over(moving), _failover.fails_over(waiting)) == (True, True)

    first_use = _first_use.read(reservation_of(stored, "db-1"))
    assert (first_use.claim, first_use.drawn_families) == (stored.one("ResourceClaim", "db-1")["metadata"]["uid"], (4,))


def test_the_pools_have_their_failover_and_the_addresses_to_skip(stored):
    lan, cut = (stored.one("AddressPool", name) for name in ("lan", "cut"))

    assert [item.failover_seconds for body in (lan, cut) for item in StoredPool.of(body).pool.fixed] == [1, 1, 1, 2]
    skipped = PoolAnnotations(lan).record.service_addresses.intervals
    assert list(map(ipset.span_text, skipped)) == ["192.0.2.200-192.0.2.201", "192.0.2.210"]
    blue, green = (StoredPool.of(body).pool for body in stored.all("AddressPool") if PoolAnnotations(body).definition)
    assert (blue.other_networks, green.other_networks) == ((green.network,), (blue.network,))


def test_the_fragments_have_their_access_and_own_device(stored):
    closed = fragment_of(stored, "closed").record
    assert (closed.access, closed.closed_wire) == (NamespaceAccess(("red",)), ClosedWire(parent="data0", vlans=(100,)))

    release = stored.commit.partition("/")[0]
    (recipes,) = (each for each in NETWORK_RECIPES if each.commit.startswith(release))
    version = f"{recipes.one('Network', 'rival')['metadata']['uid']}/1"
    fragments = map(FragmentAnnotations, recipes.all("ConfigFragment"))
    assert {each.record.own_device_version for each in fragments} == {"", version}


@pytest.mark.kernel
@pytest.mark.nftables
def test_unmuting_removes_the_tables_of_a_standby(stored):
    tables = re.findall(r"(?ms)^table \w+ dragoman-mute.*?^}$", stored.path("standby.nft").read_text())
    # The program nft prints the rules of the set "open" in a form that it cannot read.
    rules = "\n".join(line for line in "\n".join(tables).splitlines() if "@open" not in line)
    with netns.private_host(), netns.pod() as pod, pod.entered():
        ip("link add lan up type veth peer name wire")
        subprocess.run(["nft", "-f", "-"], input=rules + "\n", text=True, check=True)

        pod_links.unmute_link(pod.netns, "lan")

        assert (len(tables), subprocess.check_output(["nft", "list", "tables"])) == (3, b"")
