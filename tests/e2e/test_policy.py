"""What network policy promises, with real packets on the whole agent and the controller."""

import contextlib
import socket
import struct

import pytest

from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.sandbox.cdi import Unresolvable
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.policy_pods import DB, OTHER, OUTSIDE, WEB, on_ports
from tests.policy import packets
from tests.policy.connections import connection, delivered
from tests.policy.reference import Pod
from tests.policy.sites import LAN, addresses, app, flows, pod, policy

pytestmark = pytest.mark.nftables

DENY_ALL = policy("deny", {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]})
FROM_WEB = policy("db", app("db") | {"ingress": [{"from": [app("web")], "ports": [{"port": 5432}]}]})


async def test_a_link_passes_nothing_before_its_rules_also_when_it_is_restored(site):
    db, mac = pod("db", DB), "02:00:00:00:00:0a"
    for each in addresses(DB):  # so that the sender does not wait for an answer to ARP
        packets.run(site.outside, "ip", "neighbour", "replace", each, "lladdr", mac, "dev", "lan")
    site.put(on_ports(5432))
    site.wrap_nft("sleep 0.3;")

    async def drops():
        return (await site.dropped(db)).get("ingress", 0) > 0

    def is_restored():
        link = site.harness.pod_links("db").get("lan")
        return link and link.up  # it comes up after it has got its addresses

    with packets.streams(site.namespaces, flows(OUTSIDE, DB, 53, "UDP")):
        await site.start(db, parameters={"mac": mac})
        await eventually(drops, "the stream reaches the filter")
        packets.run(site.netns(db), "ip", "link", "delete", "lan")
        await eventually(is_restored, "the link is restored")
        await site.expect(allowed=flows(OUTSIDE, DB, 5432), forbidden=flows(OUTSIDE, DB, 80))
        assert await drops()
        assert packets.unclaimed_datagrams(site.netns(db)) == 0

        site.remove(*site.cluster.policies)
        await eventually(lambda: packets.unclaimed_datagrams(site.netns(db)) > 0, "without the policy, it arrives")
    await eventually(lambda: not packets.run(site.netns(db), "nft", "list", "ruleset"), "the table is removed")
    packets.run(site.outside, "ip", "neighbour", "flush", "dev", "lan", "nud", "permanent")


@pytest.mark.variation
async def test_the_first_policy_reaches_links_that_came_or_returned_while_there_was_none(site):
    site.put(DENY_ALL)
    await site.start(db := pod("db", DB))
    site.remove(DENY_ALL)
    await eventually(lambda: not packets.run(site.netns(db), "nft", "list", "ruleset"), "the table is removed")
    packets.run(site.netns(db), "ip", "link", "delete", "lan")
    await site.start(pod("web", WEB))
    both = flows(OUTSIDE, DB, 80) + flows(OUTSIDE, WEB, 80)
    await eventually(lambda: (link := site.harness.pod_links("db").get("lan")) and link.up, "the link is restored")
    await site.expect(allowed=both)

    site.put(DENY_ALL)
    await site.expect(forbidden=both)


@pytest.mark.variation
async def test_the_first_policy_holds_from_the_start_of_a_pod_that_was_waiting_for_its_lease(site):
    db = Pod("default", "db", {"app": "db"}, [], {LAN: []})
    site.create(db, parameters={"dhcp": True, "addresses": [f"{addresses(DB)[1]}/64"]})

    def has_link():
        with contextlib.suppress(LookupError):
            return "lan" in site.harness.pod_links("db")
        return False

    await eventually(has_link, "the link is in the pod")
    site.put(DENY_ALL)
    await site.start(web := pod("web", WEB))
    await eventually(lambda: packets.run(site.netns(web), "nft", "list", "ruleset"), "the agent has the policy")
    with contextlib.ExitStack() as stack:
        with packets.inside(site.outside):
            stack.enter_context(serving("lan", Offer(address=f"{addresses(DB)[0]}/24")))
        await site.running(db)
        db.addresses[LAN] = addresses(DB)
        await site.expect(forbidden=flows(OUTSIDE, DB, 80), now=True)


async def test_a_pod_whose_rules_cannot_be_loaded_gets_no_link_and_no_container(site):
    site.put(DENY_ALL)
    site.wrap_nft("echo 'Error: No buffer space available' >&2; exit 1;")
    site.create(db := pod("db", DB))
    await site.held_back("db", "No buffer space")
    site.wrap_nft()
    await site.running(db)


@pytest.mark.variation
@pytest.mark.parametrize("change", ["ingress rule", "egress rule", "label"])
async def test_a_connection_that_becomes_forbidden_is_cut_and_the_others_stay(site, change):
    site.put(policy("db", app("db") | {"ingress": [{"from": [app("web"), app("other")]}]}))
    await site.start(pod("db", DB), web := pod("web", WEB), pod("other", OTHER))
    cut, kept = flows(WEB, DB, 5432), flows(OTHER, DB, 5433)
    await site.expect(allowed=cut + kept)
    with contextlib.ExitStack() as stack:
        ends = {each: stack.enter_context(connection(site, each)) for each in cut + kept}
        assert [delivered(each, 10) for each in ends.values()] == [2] * 4
        if change == "label":
            site.label(web, {"app": "retired"})
        elif change == "ingress rule":
            site.put(policy("db", app("db") | {"ingress": [{"from": [app("other")]}]}))
        else:
            site.put(policy("web", app("web") | {"policyTypes": ["Ingress", "Egress"]}))
        await site.expect(allowed=flows(OTHER, DB, 80), forbidden=flows(WEB, DB, 80))
        assert [delivered(ends[each], 10) for each in kept] == [2, 2]
        assert [delivered(ends[each], 0.05) for each in cut] == [0, 0]


@pytest.mark.variation
async def test_an_address_that_passes_to_another_pod_loses_its_access(site):
    site.put(FROM_WEB)
    await site.start(pod("db", DB), web := pod("web", WEB))
    await site.expect(allowed=flows(WEB, DB, 5432))
    await site.delete(web)
    await site.start(pod("other", WEB), pod("web-2", OTHER, "web"))
    await site.expect(allowed=flows(OTHER, DB, 5432), forbidden=flows(WEB, DB, 5432))
    await site.expect(allowed=flows(DB, WEB, 80))  # so the filter, and not a stale neighbour entry, was the cause
    await site.expect(forbidden=flows(WEB, DB, 5432), now=True)


@pytest.mark.variation
async def test_rules_that_are_removed_or_changed_are_repaired_and_reported(site):
    site.put(FROM_WEB)
    await site.start(db := pod("db", DB), other := pod("other", OTHER, "db"), pod("web", WEB))
    await site.start(dormant := pod("dormant", 40, "db"))
    checks = {
        "allowed": [each for host in (DB, OTHER, 40) for each in flows(WEB, host, 5432)],
        "forbidden": [each for host in (DB, OTHER, 40) for each in flows(OUTSIDE, host, 5432)],
    }
    await site.expect(**checks)
    packets.run(site.netns(db), "nft", "flush", "ruleset")
    table = packets.run(site.netns(dormant), "nft", "list", "tables", "inet").strip()
    packets.run(site.netns(dormant), "nft", f"add {table} {{ flags dormant; }}")
    words = packets.run(site.netns(other), "nft", "list", "sets").split()
    peers = next(each for each in words if each.startswith("peers4"))
    packets.run(site.netns(other), "nft", "add", "element", *words[1:3], peers, f"{{ {addresses(OUTSIDE)[0]} }}")

    for name, text in (("db", "were removed"), ("other", "were changed"), ("dormant", "were removed")):
        await site.harness.until(lambda n=name, t=text: t in str(site.harness.events(n, "DeviceDrifted")), "the event")
    await site.expect(**checks)
    await site.harness.attached("db", "other")


@pytest.mark.variation
async def test_no_container_starts_while_the_rules_cannot_be_repaired(site):
    def can_start():
        node = site.harness.node
        devices = node.kubelet.cdi_devices(node.kubelet.pods[node.pods.sandbox("db").uid], "app")
        with contextlib.suppress(Unresolvable):
            return bool(node.runtime.cdi.resolve(devices))
        return False

    site.put(DENY_ALL)
    await site.start(db := pod("db", DB))
    assert can_start()
    site.wrap_nft("echo 'Error: No buffer space available' >&2; exit 1;")
    packets.run(site.netns(db), "nft", "flush", "ruleset")
    await eventually(lambda: not can_start(), "a new container is held back", 20)
    await site.harness.until(lambda: "No buffer space" in str(site.harness.claim_of("db")), "the claim says why", 20)

    site.wrap_nft()
    await eventually(can_start, "containers can start again")
    await site.expect(forbidden=flows(OUTSIDE, DB, 80), now=True)


@pytest.mark.variation
async def test_dhcp_and_neighbour_discovery_work_on_an_isolated_link(site):
    site.put(DENY_ALL)
    db = Pod("default", "db", {"app": "db"}, [], {LAN: []})
    with contextlib.ExitStack() as stack:
        with packets.inside(site.outside):
            server = stack.enter_context(serving("lan", Offer(address=f"{addresses(DB)[0]}/24")))
            router = stack.enter_context(socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6))
            all_nodes = ("ff02::1", 0, 0, socket.if_nametoindex("lan"))
        await site.start(db, parameters={"dhcp": True, "addresses": [f"{addresses(DB)[1]}/64"]})
        db.addresses[LAN] = addresses(DB)
        server.received.clear()
        await site.expect(forbidden=flows(OUTSIDE, DB, 68, "UDP") + flows(DB, OUTSIDE, 80), now=True)

        def has_router():
            router.sendto(struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 600, 0, 0), all_nodes)
            return "proto ra" in packets.run(site.netns(db), "ip", "-6", "route")

        router.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        await eventually(has_router, "a router advertisement arrives")
        site.put(on_ports(5432))
        await site.expect(allowed=flows(OUTSIDE, DB, 5432))

        server.change(routes=[("203.0.113.0/24", addresses(OUTSIDE)[0])])
        await eventually(
            lambda: "203.0.113.0" in str(site.harness.pod_links("db")["lan"].routes), "the lease is renewed"
        )
        assert {message.type for message in server.received} == {"REQUEST"}


@pytest.mark.variation
async def test_an_icmp_error_reaches_the_sender_of_an_allowed_flow(site):
    site.put(DENY_ALL)
    site.put(policy("dns", app("db") | {"egress": [{"ports": [{"port": 53, "protocol": "UDP"}]}]}))
    await site.start(db := pod("db", DB))
    await site.expect(allowed=(allowed := flows(DB, OUTSIDE, 53, "UDP")), forbidden=flows(OUTSIDE, DB, 53, "UDP"))
    for flow in allowed:
        with packets.open_socket(site.netns(db), flow.source) as client:
            client.settimeout(10)
            client.connect((flow.destination, flow.port))
            client.send(b"?")
            with pytest.raises(ConnectionRefusedError):
                client.recv(1)


@pytest.mark.variation
async def test_dropped_packets_are_counted_for_each_pod_and_direction_across_updates(site):
    async def counts(of, expected):
        async def is_so():
            return await site.dropped(of) == expected

        await eventually(is_so, f"the metric of {of.name} is {expected}", 20)

    site.put(DENY_ALL)
    await site.start(db := pod("db", DB), web := pod("web", WEB))
    inward = [each for port in (1, 2, 3) for each in flows(OUTSIDE, DB, port, "UDP")]
    await site.expect(forbidden=inward + flows(DB, OUTSIDE, 53, "UDP"), now=True)
    await counts(db, {"ingress": 6, "egress": 2})
    await counts(web, {"ingress": 0, "egress": 0})

    site.put(on_ports(5432))
    await eventually(lambda: "5432" in packets.run(site.netns(db), "nft", "list", "ruleset"), "the rules change")
    await site.expect(forbidden=flows(DB, OUTSIDE, 53, "UDP")[:1], now=True)
    await counts(db, {"ingress": 6, "egress": 3})
    await site.delete(db)
    await counts(db, {})
