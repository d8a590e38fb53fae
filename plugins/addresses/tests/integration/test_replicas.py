"""A replica keeps the addresses of each of its links when its pod is edited.

A pod is written as the names of its links, ``CLAIM/REQUEST/POSITION``, each with its class. All classes share one pool.
"""

from collections import defaultdict
from uuid import UUID

import pytest

from dragoman_addresses.model._identity import blank_reservation
from dragoman_addresses.model._matching import has_last_use
from dragoman_addresses.model._reservations import RESERVATIONS, Holder, Owner, Reservation
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import AddressLease, Allocation, AssignAddresses, Device, DeviceError, Parameters

from .world import CLAIMS, DRIVER, OWNER, PODS, Filtered, identity, until

FIRST, SECOND, THIRD, ELEVENTH = (f"/container-{index}-request-0/0" for index in (0, 1, 2, 10))
AFTER_CPU = "/container-0-request-1/0"
SOURCE = {"addressFrom": {"pool": "stable"}}


def schedule(world, links, node="a", *, is_shared=False):
    """Replace the pod db-0, and return the request for each link."""
    world.api.delete(f"{PODS}/db-0")
    by_claim = defaultdict(list)
    for name in links:
        by_claim[name.partition("/")[0]].append(name)
    spec = {"resourceClaims": [{"name": name, "resourceClaimTemplateName": name} for name in by_claim if name]}
    pod = world.api.create(PODS, {"metadata": {"name": "db-0", "ownerReferences": [OWNER]}, "spec": spec})

    requests, status = {}, defaultdict(list)
    for in_pod, listed in by_claim.items():
        names = listed if in_pod else sorted(listed)  # as the scheduler does
        claim = allocate(world, in_pod, {name: links[name] for name in names}, node, is_shared)["metadata"]
        if in_pod:
            status["resourceClaimStatuses"].append({"name": in_pod, "resourceClaimName": claim["name"]})
        else:
            status["extendedResourceClaimStatus"] = {"resourceClaimName": claim["name"]}
        for index, name in enumerate(names):
            allocation = Allocation(
                claim_uid=claim["uid"],
                claim_namespace="shop",
                claim_name=claim["name"],
                request=name.split("/")[1],
                pool=node,
                device=Device(name=f"mv{index}", identity=f"tag:mv{index}"),
                share_id=str(UUID(int=index)) if is_shared else None,
                parameters=Parameters(address_from=SOURCE["addressFrom"]),
            )
            lease = AddressLease.of(allocation)
            requests[name] = AssignAddresses(
                lease=lease, allocation=allocation, pod_name="db-0", pod_uid=pod["metadata"]["uid"]
            )
    world.api.update(f"{PODS}/db-0/status", pod | {"status": status | {"phase": "Running"}})
    return {name: requests[name] for name in links}


def allocate(world, in_pod, links, node, is_shared):
    classes = {name.split("/")[1]: device_class for name, device_class in links.items()}
    requests = [{"name": name, "exactly": {"deviceClassName": each, "count": 2}} for name, each in classes.items()]
    annotations = {"resource.kubernetes.io/pod-claim-name": in_pod} if in_pod else {}
    metadata = {"generateName": "db-0-", "annotations": annotations}
    claim = world.api.create(CLAIMS, {"metadata": metadata, "spec": {"devices": {"requests": requests}}})

    results = [
        {"request": name.split("/")[1], "driver": DRIVER, "pool": node, "device": f"mv{index}"}
        | ({"shareID": str(UUID(int=index))} if is_shared else {})
        for index, name in enumerate(links)
    ]
    config = [{"source": "FromClass", "opaque": {"driver": DRIVER, "parameters": SOURCE | {"podIfName": "lan"}}}]
    status = {"allocation": {"devices": {"results": results, "config": config}}}
    return world.api.update(f"{CLAIMS}/{claim['metadata']['name']}/status", claim | {"status": status})


def run_once(world, agent, links, order=iter):
    """Start and end the pod, and return the addresses and the MAC of each link."""
    requests = schedule(world, links)
    leases = {name: agent.assign(requests[name]) for name in order(links)}
    for lease in leases.values():
        agent.release(lease)
    until(lambda: not any(world.holders()), "the addresses are released")
    return [identity(leases[name]) for name in links]


def left_by_older_agent(world, name, host, holder=None):
    """Store a reservation as 0.1.8 does: under the link's name, without an annotation."""
    replica = Owner(kind="StatefulSet", name="db", ordinal=0)
    created = (
        blank_reservation(DRIVER, "stable", "shop", replica, name)
        .with_holders([holder] if holder else [])
        .write(world.api)
    )
    if host:
        addresses = {"addresses": [f"192.0.2.{host}", f"2001:db8::{host}"]}
        Reservation(created.body | {"spec": created.body["spec"] | addresses}).write(world.api)


def hosts(links):
    return [int(addresses[0].partition("/")[0].rpartition(".")[2]) for addresses, _mac in links]


def lan(*names):
    return dict.fromkeys(names, "lan")


EDITS = {
    # The pod before, the pod after, and for each link of the latter its place in the former.
    "a CPU request": (lan(FIRST), lan(AFTER_CPU), [0]),
    "from the limit to a template": (lan(FIRST), lan("nic/net/0"), [0]),
    "from a template to the limit": (lan("nic/net/0"), lan(SECOND), [0]),
    "another class": (lan(FIRST), {"nic/net/0": "other"}, [0]),
    "a sidecar before two links": (lan(FIRST, SECOND), lan(SECOND, THIRD), [0, 1]),
    "more than ten containers": (lan(FIRST, SECOND), lan(THIRD, ELEVENTH), [0, 1]),
    "two links to templates": (lan(FIRST, FIRST[:-1] + "1"), lan("b/net/0", "a/net/0"), [0, 1]),
    "a template in front": (lan("b/net/0"), lan("a/net/0", "b/net/0"), [None, 0]),
    "the first template goes": (lan("a/net/0", "b/net/0"), lan("b/net/0"), [1]),
    "a second Network in front": ({FIRST: "san"}, {FIRST: "lan", AFTER_CPU: "san"}, [None, 0]),
    "the first Network goes": ({FIRST: "lan", AFTER_CPU: "san"}, {FIRST: "san"}, [1]),
}


@pytest.mark.parametrize("order", [iter, pytest.param(reversed, marks=pytest.mark.variation)])
@pytest.mark.parametrize(
    "edit",
    [pytest.param(name, marks=[pytest.mark.variation] * (name != "a sidecar before two links")) for name in EDITS],
)
def test_each_link_keeps_its_addresses_and_mac(world, edit, order):
    before, after, places = EDITS[edit]
    agent = world.agent("a")
    old = run_once(world, agent, before)

    new = run_once(world, agent, after, order)

    assert [old.index(link) if link in old else None for link in new] == places
    assert run_once(world, agent, after) == new
    assert len(world.holders()) == max(len(before), len(after))


LEFT = {
    # The reservations from the oldest to the newest, the pod, and the host number of each of its links.
    "the newest wins": ({FIRST: 1, SECOND: 2}, lan(FIRST), [2]),
    "one without an address loses": ({FIRST: 1, SECOND: None}, lan(SECOND), [1]),
    "two links in order": ({SECOND: 2, FIRST: 1}, lan(SECOND, THIRD), [1, 2]),
    "an unchanged pod with two links": ({SECOND: 2, FIRST: 1, THIRD: 3}, lan(SECOND, THIRD), [2, 3]),
}


@pytest.mark.variation
@pytest.mark.parametrize("order", [iter, reversed])
@pytest.mark.parametrize("case", LEFT)
def test_the_reservations_of_an_older_agent_are_used_under_their_names(world, case, order):
    left, links, expected = LEFT[case]
    for name, host in left.items():
        left_by_older_agent(world, name, host)

    assert hosts(run_once(world, world.agent("a"), links, order)) == expected
    assert len(world.holders()) == len(left)


@pytest.mark.variation
def test_an_edited_pod_waits_for_the_address_that_another_node_holds(world):
    left_by_older_agent(world, FIRST, 1, Holder(node="b", lease="lease", pod="db-0", pod_uid="earlier"))
    left_by_older_agent(world, SECOND, 2)

    with pytest.raises(DeviceError, match=r"192\.0\.2\.1, .* an earlier pod on node b"):
        world.agent("a").assign(schedule(world, lan(SECOND))[SECOND])


@pytest.mark.variation
def test_the_controller_records_the_network_of_an_older_agents_pod_and_frees_its_duplicate(world):
    request = schedule(world, {FIRST: "san"})[FIRST]
    holder = Holder(node="b", lease="lease", pod="db-0", pod_uid=request.pod_uid)
    left_by_older_agent(world, FIRST, 1, holder)
    left_by_older_agent(world, SECOND, 2)

    world.controller(retention_seconds=0)
    until(lambda: [has_last_use(Reservation(each)) for each in world.api.list(RESERVATIONS)] == [True], "one is left")
    until(lambda: world.cidrs() == {"192.0.2.1/32", "2001:db8::1/128"}, "the other's addresses are free")
    world.stop_controllers()
    Reservation(*world.api.list(RESERVATIONS)).with_holders([]).write(world.api)

    assert hosts(run_once(world, world.agent("a"), {FIRST: "lan", AFTER_CPU: "san"}))[1] == 1


@pytest.mark.variation
@pytest.mark.variation
def test_a_link_keeps_its_address_when_an_earlier_container_comes_to_share_it(world):
    agent = world.agent("a")
    (old,) = run_once(world, agent, lan(SECOND))

    requests = schedule(world, lan(FIRST, SECOND), is_shared=True)

    assert identity(agent.assign(requests[FIRST])) == old


def test_an_edited_pod_starts_in_a_full_pool(world):
    world.edit(f"{POOLS}/stable", ranges=[{"cidr": "192.0.2.0/28", "end": "192.0.2.1"}])
    agent = world.agent("a")

    assert run_once(world, agent, lan(FIRST)) == run_once(world, agent, lan(SECOND))


@pytest.mark.variation
def test_a_node_never_lists_all_reservations(world):
    cluster = Filtered(world.api)
    agent = world.agent("a", cluster=cluster)
    run_once(world, agent, lan(FIRST))
    assert cluster.count("list", RESERVATIONS) == cluster.count("list", f"{RESERVATIONS}?")
