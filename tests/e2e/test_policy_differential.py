"""Random policies on the whole agent and the controller: real packets against the reference implementation.

``DRAGOMAN_POLICY_FLOWS`` sets the number of flows, ``DRAGOMAN_POLICY_CHANGES`` the number of changes under open
connections, and ``DRAGOMAN_POLICY_SEED`` the seed.
"""

import collections
import contextlib
import os

import pytest
import pytest_asyncio

from tests.policy.generate import HOSTS, NAMESPACES, Generator
from tests.policy.scenario import Scenario
from tests.policy.sites import make_site

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

FLOWS = int(os.environ.get("DRAGOMAN_POLICY_FLOWS", "4000"))
SEED = int(os.environ.get("DRAGOMAN_POLICY_SEED", "1"))
CHANGES = int(os.environ.get("DRAGOMAN_POLICY_CHANGES", "8"))
FLOWS_PER_ROUND, CHANGES_PER_CLUSTER = 400, 8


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


def complaints(site):
    return [each for each in site.api.list("events") if each["reason"] in ("DeviceDrifted", "PolicyInvalid")]


async def rounds(site, seed, count):
    """Yield flows after each change. Pods and some policies stay, so rules are updated as well as created."""
    random, cluster = Generator(seed), site.cluster
    for name in NAMESPACES:
        site.label_namespace(name, random.labels())
    pods = {host: random.pod(f"pod-{host}", host) for host in HOSTS}
    await site.start(*pods.values())
    for number in range(count):
        if number % 4 == 3:  # its addresses pass to another pod
            await site.delete(pods[host := random.choice(HOSTS)])
            pods[host] = random.pod(f"pod-{host}-{number}", host)
            await site.start(pods[host])
        if number % 3 != 2:  # otherwise only labels change
            site.remove(*(each for each in cluster.policies if random.random() < 0.7))
            for index in range(random.randint(3, 9)):
                site.put(random.policy(f"policy-{index}"))
        site.label_namespace(random.choice(NAMESPACES), random.labels())
        for pod in random.sample(cluster.pods, 2):
            site.label(pod, random.labels())
        yield random.flows(cluster.pods, FLOWS_PER_ROUND)


@pytest.mark.timeout(600 + FLOWS // 20)
async def test_packets_pass_exactly_where_the_reference_allows_them(site):
    seen = collections.Counter()
    async for flows in rounds(site, SEED, FLOWS // FLOWS_PER_ROUND):
        wrong = await site.settle(flows)
        assert not wrong, site.describe()
        seen.update((each.protocol, 6 if ":" in each.source else 4, site.cluster.allows(each)) for each in flows)
    assert len(seen) == 12, "each protocol and IP version is both allowed and forbidden"
    assert not complaints(site)


@pytest.mark.extended
async def test_a_planted_bug_is_caught(site):
    """The agent's nft gets each range that ends at the highest port without that port."""
    site.wrap_nft(r"""sed 's/\("range": *\[[0-9]*\), *65535]/\1, 65534]/g' |""")
    async for flows in rounds(site, 1, 10):
        assert not await site.settle([each for each in flows if each.port != 65535])
        if await site.settle(flows, seconds=1):
            return
    pytest.fail("no difference was found")


@pytest.mark.timeout(600 + 10 * CHANGES)
async def test_a_change_cuts_exactly_the_open_connections_that_it_forbids(site):
    seen = collections.Counter()
    for number in range(CHANGES // CHANGES_PER_CLUSTER):
        with contextlib.closing(Scenario(site, f"{SEED}-{number}")) as scenario:
            await scenario.start()
            for _ in range(CHANGES_PER_CLUSTER):
                wrong = await scenario.change()
                assert not wrong, "\n".join([*map(str, wrong), site.describe()])
        seen += scenario.seen
        assert not complaints(site)
        await site.clean()
    assert len(seen) == 12, "each kind of connection is both kept and cut, by a first policy and by a later one"


@pytest.mark.extended
async def test_a_planted_bug_in_a_change_is_caught(site):
    """The agent's nft gets rules that pass established connections. New connections cannot show that."""
    site.wrap_nft(r"""sed 's/"related"/["related", "established"]/g' |""")
    with contextlib.closing(Scenario(site, "1-0")) as scenario:
        await scenario.start()
        for _ in range(CHANGES_PER_CLUSTER):
            if wrong := await scenario.change():
                assert not any(site.cluster.allows(each.connection.flow) for each in wrong)
                return
    pytest.fail("no difference was found")
