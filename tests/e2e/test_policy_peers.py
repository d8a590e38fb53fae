"""Who counts as a peer, and whether the commands say what the packets do."""

import asyncio
import json
import re
import socket
import struct

import pytest
import pytest_asyncio
from click.testing import CliRunner

from dragoman_policy._commands.plugin import command
from dragoman_testkit.waiting import eventually
from tests.policy import packets
from tests.policy.reference import Flow, Pod
from tests.policy.sites import ADMIN, LAN, POLICIES, WAN, addresses, app, make_site, policy

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

OUTSIDE, DB, WEB, OTHER = 1, 10, 20, 30
BOTH = "lan,infra/wan"
BROKEN = "echo 'Error: No buffer space available' >&2; exit 1;"
FROM_WEB = app("db") | {"ingress": [{"from": [app("web")]}]}


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def shared_site():
    async with make_site() as site:
        await site.start_controller()
        await site.harness.start()
        yield site


@pytest_asyncio.fixture(loop_scope="session")
async def site(shared_site):
    yield shared_site
    await shared_site.clean()


def on(network, name, host, label, **ports):
    """Return a pod that has addresses of the LAN's range, whatever its network."""
    named = [{"name": name, "containerPort": number} for name, number in ports.items()]
    return Pod("default", name, {"app": label}, named, {network: addresses(host)})


def check(site, *words):
    """Return the exit code and output of ``policy check`` for a dump of the cluster."""
    dump = [each for plural in (POLICIES, "pods", "resourceclaims", "peersets") for each in site.api.list(plural)]
    result = CliRunner().invoke(command(None), ["check", *map(str, words), "-f", "-"], input=json.dumps(dump))
    return result.exit_code, result.output or str(result.exception)


async def outcomes(site, source, destination, port):
    """Open a connection for each pair of addresses. Pods, and not addresses, say who is meant."""
    pairs = list(zip(*(next(iter(each.addresses.values())) for each in (source, destination)), strict=True))
    namespaces = {pair[index]: site.netns(each) for pair in pairs for index, each in enumerate((source, destination))}
    flows = [Flow("", *pair, "TCP", port) for pair in pairs]
    return set((await asyncio.to_thread(packets.probe, namespaces, flows, set(flows))).values())


async def expect(site, source, destination, port, *, is_open):
    """Wait until both the packets and the command have this outcome."""
    outcome, code = (packets.OPEN, 0) if is_open else (packets.CLOSED, 3)

    async def agree():
        answer = check(site, source.name, destination.name, port)
        return answer[0] == code and await outcomes(site, source, destination, port) == {outcome}

    await eventually(agree, f"{source.name} to {destination.name}:{port} is {outcome}", 30)


async def test_a_peers_address_counts_on_another_network_unless_a_stranger_has_it_there(site):
    site.put(policy("db", FROM_WEB, networks=f"{BOTH},admin"))
    db, db_wan = on(LAN, "db", DB, "db"), on(WAN, "db-wan", DB, "db")
    web_wan, stranger = on(WAN, "web-wan", WEB, "web"), on(LAN, "stranger", WEB, "batch")
    same_wire = on(ADMIN, "same-wire", OTHER, "web")
    await site.start(db, db_wan, web_wan, stranger, same_wire, namesake := on(WAN, "namesake", OTHER, "batch"))

    await expect(site, web_wan, db_wan, 80, is_open=True)
    await expect(site, same_wire, db, 80, is_open=True)
    await expect(site, stranger, db, 80, is_open=False)
    await expect(site, namesake, db_wan, 80, is_open=False)

    site.label(stranger, {"app": "web"})
    await expect(site, stranger, db, 80, is_open=True)

    # The stranger on the wire of db is now on a network that the policy does not name.
    site.label(namesake, {"app": "web"})
    site.put(policy("db", FROM_WEB, networks=BOTH))
    await expect(site, namesake, db_wan, 80, is_open=True)
    await expect(site, same_wire, db, 80, is_open=False)


async def test_egress_and_a_port_name_follow_the_pod_that_has_the_address_on_the_own_network(site):
    rules = [{"to": [app("web")], "ports": [{"port": "http"}]}]
    site.put(policy("out", app("db") | {"policyTypes": ["Egress"], "egress": rules}, networks=BOTH))
    db, web = on(LAN, "db", DB, "db"), on(LAN, "web", WEB, "web", http=8080)
    await site.start(db, web, on(WAN, "web-wan", WEB, "web", http=80))

    await expect(site, db, web, 8080, is_open=True)
    await expect(site, db, web, 80, is_open=False)


def advertise(site, prefix):
    """Send a router advertisement with one prefix for autoconfiguration (RFC 4861, 4.2 and 4.6.2) on the LAN."""
    option = struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 600, 600, 0) + socket.inet_pton(socket.AF_INET6, prefix)
    with packets.inside(site.outside), socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as router:
        router.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        all_nodes = ("ff02::1", 0, 0, socket.if_nametoindex("lan"))
        router.sendto(struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 0, 0, 0) + option, all_nodes)


def formed(site, pod):
    """Return the addresses that a pod's kernel has formed, and may use."""
    found = json.loads(packets.run(site.netns(pod), "ip", "-j", "-6", "address", "show", "dynamic", "-tentative"))
    return [each["local"] for link in found for each in link["addr_info"] if each]


async def test_a_peer_is_let_in_from_its_autoconfigured_addresses_which_are_not_published(site):
    site.put(policy("db", FROM_WEB))
    db, web, other = on(LAN, "db", DB, "db"), on(LAN, "web", WEB, "web"), on(LAN, "other", OTHER, "batch")
    site.create(web, {"interfaceSysctlIPv6": {"use_tempaddr": "2"}})
    await site.start(db, other)
    await site.running(web)
    advertise(site, "2001:db8:1::")
    await eventually(lambda: (len(formed(site, web)), len(formed(site, other))) == (2, 1), "the addresses are formed")

    allowed, forbidden = ([Flow(LAN, a, addresses(DB)[1], "TCP", 80) for a in formed(site, p)] for p in (web, other))
    namespaces = site.namespaces | {
        address: site.netns(each) for each in (web, other) for address in formed(site, each)
    }

    async def passing():
        found = await asyncio.to_thread(packets.probe, namespaces, allowed + forbidden, set(allowed))
        return [flow for flow, each in found.items() if each != packets.CLOSED]

    async def is_settled():
        rows = json.loads(check(site, "web", "db", 80, "-o", "json")[1])
        sources = {each["from"]["address"] for each in rows if each["allowed"] and each["enforced"]}
        return sources == {*addresses(WEB), *formed(site, web)} and set(await passing()) == set(allowed)

    await eventually(is_settled, "the peer is let in from every address, and the other pod from none", 30)
    assert "no route" not in check(site, "web", "db", 80)[1]
    (entry,) = site.harness.claim_of("web")["status"]["devices"]
    assert [each.partition("/")[0] for each in entry["networkData"]["ips"]] == addresses(WEB)


async def test_the_commands_say_that_a_link_is_open_while_its_rules_cannot_be_loaded(site):
    db, web, harness = on(LAN, "db", DB, "db"), on(LAN, "web", WEB, "web"), site.harness
    await site.start(db, web)
    site.wrap_nft(BROKEN)
    site.put(deny := policy("deny", app("db")))
    site.put(policy("of-others", app("nobody")))

    await harness.until(lambda: check(site, "web", "db", 80)[0] == 4, "the command warns for a dump")
    assert await outcomes(site, web, db, 80) == {packets.OPEN}
    await harness.until(lambda: "PolicyNotLoaded" in str(harness.api.list("nodereports")), "the node reports it")
    commands = ("policy check web db 80", "explain pod/db", "status --cluster")
    checked, explained, status = await asyncio.gather(*(harness.run(*each.split()) for each in commands))
    assert (checked.code, "denied, but see the warning" in checked.out) == (4, True), checked
    for each in (checked, explained, status):
        assert re.search("is open.*No buffer space", " ".join(each.out.split())), each
    assert "incoming connections, once the rules are loaded: all are dropped" in explained.out

    site.wrap_nft()
    await expect(site, web, db, 80, is_open=False)

    site.wrap_nft(BROKEN)
    site.remove(deny)
    await harness.until(lambda: check(site, "web", "db", 80)[0] == 4, "the command warns")
    assert "allowed, but see the warning" in check(site, "web", "db", 80)[1]
    assert await outcomes(site, web, db, 80) == {packets.CLOSED}
