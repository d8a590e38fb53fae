"""Network policy through an upgrade from each release, and a rollback to the last, with pods under traffic."""

import asyncio
import contextlib
import itertools
import socket
import sys
import uuid

import pytest

from dragoman_testkit.waiting import eventually
from tests.compat.commits import LAST, V0_1_2, V0_1_3, since
from tests.compat.releases import each_release
from tests.e2e.harness import holds
from tests.policy import packets
from tests.policy.connections import Connection, Sockets, exchange, traffic
from tests.policy.kernels import install_nft
from tests.policy.sites import ADMIN, LAN, addresses, app, flows, make_site, pod, policy

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.usefixtures("released_python"),
    pytest.mark.variation,
    pytest.mark.extended,
]

WITH_POLICY = since(V0_1_2)
OUTSIDE, DB, WEB, STRANGER, LATE, LATER, CORE, RADIO, TWO_LINKS = 1, 10, 20, 30, 40, 41, 50, 51, 60
ODD_NAMES = {70: "@net", 71: "a\\*", 72: "sctp"}
IP_FREEBIND = 15
ALL, NONE = [True] * 3, [False] * 3


def only_from(name, *peers):
    return policy(name, app(name) | {"ingress": [{"from": [app(each)]} for each in peers]})


def db_policy(revision):
    """Each revision opens a port of its own, with a selector that the controller has not answered before."""
    labels = {"key": "app", "operator": "In", "values": ["web", f"revision-{revision}"]}
    marker = {"from": [{"podSelector": {"matchExpressions": [labels]}}], "ports": [{"port": 10000 + revision}]}
    blocks = [{"ipBlock": {"cidr": each}} for each in addresses(OUTSIDE)]
    ports = [{"protocol": each, "port": 5000, "endPort": 5999} for each in ("TCP", "UDP")]
    peers = [app("web"), *blocks]
    rules = {"ingress": [{"from": peers, "ports": ports}, marker], "egress": [{"to": peers, "ports": ports}]}
    return policy("db", app("db") | rules)


def with_db(*hosts, port):
    return [each for host in hosts for each in flows(host, DB, port, "UDP") + flows(DB, host, port, "UDP")]


class Node:
    """A site whose pods a release has started, with the connections that they have open."""

    def __init__(self, site, stack):
        self.site, self._stack = site, stack
        self.kept, self.cut = [], []
        self.left_open = []
        """Forbidden connections that 0.1.2 passes."""
        self.stalled = []
        """Allowed connections that 0.1.2 drops."""
        self._ports, self._revisions = itertools.count(5100), itertools.count(1)

    def connect(self, source, destination, protocol="TCP", *, equal_ports=False, **options):
        """Open a connection of each IP version."""
        opened = []
        for version in (0, 1):
            flow = flows(source, destination, port := next(self._ports), protocol)[version]
            connection = Connection(flow=flow, client_port=port if equal_ports else port + 50000, **options)
            opened.append(self._stack.enter_context(contextlib.closing(Sockets(self.site.namespaces, connection))))
        return opened

    async def start(self):
        site = self.site
        early = [db_policy(0), only_from("stranger"), only_from("two-links")]
        for each in (*early, only_from("core", "radio"), only_from("radio", "core")):
            site.put(each)
        hosts = {"db": DB, "web": WEB, "stranger": STRANGER, "late": LATE, "later": LATER, "core": CORE, "radio": RADIO}
        two_links = pod("two-links", TWO_LINKS, links={LAN: "net1", ADMIN: "net2"})
        odd = (pod(f"odd-{host}", host, "odd", {LAN: name}) for host, name in ODD_NAMES.items())
        await site.start(*itertools.starmap(pod, hosts.items()), two_links, *odd)
        packets.accept_on_any_link(site.netns(two_links))
        site.misdirect(two_links, LAN, ADMIN)
        await site.expect(allowed=with_db(WEB, OUTSIDE, port=5001) + flows(CORE, RADIO, 80) + flows(RADIO, CORE, 80))

        for ends, protocol, busy in itertools.product([(WEB, DB), (DB, OUTSIDE)], ["TCP", "UDP"], [False, True]):
            # The kernel forgets an idle UDP exchange after 30 s, and only the client can open it again.
            first = "server" if busy or protocol == "TCP" else "client"
            self.kept += self.connect(*ends, protocol, busy=busy, first=first)
        self.kept += self.connect(WEB, LATE, first="server") + self.connect(WEB, LATER, first="server")
        self.left_open += self.connect(STRANGER, LATE, first="server")
        self.cut += self.connect(CORE, RADIO, busy=True)
        self.stalled += self.connect(CORE, RADIO, "UDP", equal_ports=True, busy=True, first="server")
        for each in (only_from("late", "web"), only_from("radio"), only_from("odd", "web")):
            site.put(each)
        await site.expect(allowed=flows(WEB, LATE, 80), forbidden=flows(STRANGER, LATE, 80) + flows(CORE, RADIO, 80))

    async def holes(self):
        """Return the faults of 0.1.2 that the pods show."""
        probes = {f"a link named {name}": flows(OUTSIDE, host, 80) for host, name in ODD_NAMES.items()}
        probes["a second link"] = flows(OUTSIDE, TWO_LINKS, 80, "UDP")
        wrong = await self.site.differences(list(itertools.chain(*probes.values())))
        found = {name: any(each in wrong for each in of_hole) for name, of_hole in probes.items()}
        expected = dict.fromkeys(self.left_open, NONE) | dict.fromkeys(self.stalled, ALL)
        wrong = await asyncio.to_thread(exchange, expected, 0.2)
        found["a first policy"] = any(each in wrong for each in self.left_open)
        found["equal ports"] = any(each in wrong for each in self.stalled)
        found["a forged source"] = await asyncio.to_thread(self._forged_datagram_arrives)
        return {name for name, is_open in found.items() if is_open}

    def _forged_datagram_arrives(self):
        """The stranger sends with the address of web. Then web sends, so that there is something to wait for."""
        namespaces = self.site.namespaces
        db, web, stranger = (addresses(host)[1] for host in (DB, WEB, STRANGER))
        with packets.open_socket(namespaces[db], db, port=5002) as server:
            for sender, text in ((stranger, b"forged"), (web, b"honest")):
                with packets.inside(namespaces[sender]), socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as client:
                    client.setsockopt(socket.SOL_IP, IP_FREEBIND, 1)
                    client.bind((web, 0))
                    with contextlib.suppress(PermissionError):
                        client.sendto(text, (db, 5002))
            server.settimeout(10)
            return server.recv(16) == b"forged"

    async def holes_close(self):
        async def are_closed():
            return not await self.holes()

        with contextlib.suppress(AssertionError):
            await eventually(are_closed, "the holes close", 30)
        assert await self.holes() == set(), "\n".join(self.site.harness.agent.log_tail())

    async def check(self):
        """Check that a new revision of a policy takes effect, and that connections are as before."""
        self.site.put(db_policy(revision := next(self._revisions)))
        await self.site.expect(allowed=flows(WEB, DB, 10000 + revision), forbidden=flows(WEB, DB, 9999 + revision))
        wrong = await asyncio.to_thread(exchange, dict.fromkeys(self.kept, ALL) | dict.fromkeys(self.cut, NONE))
        assert {each.connection: arrived for each, arrived in wrong.items()} == {}

    async def replace_agent(self, python, *, handover):
        harness, uid = self.site.harness, str(uuid.uuid4())
        old, harness.agent = harness.agent, harness.another_agent(uid, podUid=uid)
        harness.agent.python = python
        if not handover:
            await old.kill()
        await harness.start()
        if handover:
            assert await old.terminate() == 0

    async def replace_controller(self, python):
        await self.site.stop_controller()
        await self.site.start_controller(python)

    def drifts(self):
        """0.1.2 reports it for the two links whose rules it cannot load."""
        names = {each.name for each in self.site.cluster.pods if each.links.get(LAN) not in ("@net", "sctp")}
        return [text for name in names for text in self.site.harness.events(name, "DeviceDrifted")]


@contextlib.asynccontextmanager
async def under_traffic(python):
    """Yield a node of the release. No allowed packet may be lost meanwhile, and no forbidden one may pass."""
    allowed = with_db(WEB, OUTSIDE, port=5000)
    forbidden = with_db(STRANGER, port=5000) + with_db(WEB, port=6000) + flows(STRANGER, LATE, 5000, "UDP")
    async with make_site() as site:
        site.harness.configure(podUid=str(uuid.uuid4()))
        site.harness.agent.python = python
        await site.start_controller(python)
        await site.harness.start()
        with contextlib.ExitStack() as stack:
            await (node := Node(site, stack)).start()
            await site.expect(allowed=allowed, forbidden=forbidden)
            with packets.streams(site.namespaces, allowed + forbidden, echoed=allowed) as counts:
                async with traffic(node.kept + node.cut + node.stalled):
                    yield node
    assert counts[allowed[0]].sent > 1000
    assert {each: counts[each] for each in allowed if counts[each].received != counts[each].sent} == {}
    assert {each: counts[each] for each in forbidden if counts[each].received} == {}


@each_release(*WITH_POLICY)
async def test_an_upgrade_closes_the_holes_of_running_pods_and_disturbs_nothing_else(request, release):
    async with under_traffic(request.getfixturevalue("released_python")) as node:
        await node.check()
        names = {f"a link named {name}" for name in ODD_NAMES.values()}
        if release == V0_1_2:
            assert await node.holes() == {*names, "a second link", "a first policy", "equal ports", "a forged source"}
        else:
            await node.holes_close()

        await node.replace_agent(sys.executable, handover=True)
        await node.holes_close()
        await node.check()
        await node.replace_controller(sys.executable)
        await node.check()

        # This pod's first policy comes after the upgrade.
        node.cut += node.connect(STRANGER, LATER, first="server")
        node.site.put(only_from("later", "web"))
        await node.site.expect(allowed=flows(WEB, LATER, 80), forbidden=flows(STRANGER, LATER, 80))
        await node.check()
        assert await node.holes() == set()
        assert node.drifts() == []


@each_release(LAST)
async def test_rules_stay_in_force_through_a_rollback_and_a_second_upgrade(request):
    async with under_traffic(released := request.getfixturevalue("released_python")) as node:
        await node.replace_controller(sys.executable)
        await node.replace_agent(sys.executable, handover=False)
        await node.holes_close()

        await node.replace_agent(released, handover=False)
        await node.check()
        await node.replace_controller(released)
        await node.check()

        await node.replace_agent(sys.executable, handover=False)
        await node.holes_close()
        await node.check()
        await holds(lambda: node.drifts() == [], "the next verification reports nothing", 4)


@each_release(*WITH_POLICY)
async def test_an_upgrade_on_a_kernel_without_fib_keeps_or_starts_enforcement(request, release):
    """0.1.3 has left the pod open there, with tables that have no rules. The other releases have filtered it."""

    async def has_failed():
        return "PolicyNotLoaded" in await site.problems()

    async with make_site() as site:
        install_nft(site.program, "NFT_FIB_INET")
        site.harness.configure(podUid=str(uuid.uuid4()))
        site.harness.agent.python = request.getfixturevalue("released_python")
        await site.harness.start()
        await site.start(pod("db", DB))
        site.put(only_from("db"))
        if release == V0_1_3:
            await eventually(has_failed, "the release cannot load its rules")
        else:
            await site.expect(forbidden=flows(OUTSIDE, DB, 80))

        await Node(site, None).replace_agent(sys.executable, handover=True)
        await site.expect(forbidden=flows(OUTSIDE, DB, 80), now=release != V0_1_3)
        site.put(policy("db", app("db") | {"ingress": [{"ports": [{"port": 80}]}]}))
        await site.expect(allowed=flows(OUTSIDE, DB, 80), forbidden=flows(OUTSIDE, DB, 81))
