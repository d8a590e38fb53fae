"""Network policy without the API server, the controller, the CRD or ``nft``, and under crashes and constant edits.

``DRAGOMAN_POLICY_UPDATES`` sets the number of updates under traffic. The agent is killed after every 25th.
"""

import asyncio
import contextlib
import os
import random
import shutil

import pytest

from dragoman_testkit.waiting import eventually
from tests.e2e.harness import holds
from tests.e2e.setups.policy_pods import DB, NEEDS_API, OTHER, OUTSIDE, STRANGER, WEB, prepare
from tests.policy import packets
from tests.policy.sites import KINDS, POLICIES, addresses, app, flows, make_site, pod, policy

UPDATES = int(os.environ.get("DRAGOMAN_POLICY_UPDATES", "25"))
FROM_WEB = policy("db", app("db") | {"ingress": [{"from": [app("web")]}, {"ports": [{"port": 80}]}]})


def stored_list(site):
    return site.harness.node.state_dir / "plugins" / "policy" / "policies.json"


@contextlib.asynccontextmanager
async def restarted_without_api(site):
    await site.api.stop(for_now=True)
    if site.harness.agent.pid:
        await site.harness.agent.kill()
    await site.harness.agent.launch()
    yield
    await site.api.start()


@pytest.mark.variation
@pytest.mark.parametrize("kinds", [KINDS, ()], ids=["no policy", "no CRD"])
async def test_without_policies_pods_start_without_nft_the_controller_or_the_api_server(kinds):
    async with make_site(kinds=kinds, blocked=NEEDS_API) as site:
        site.program.unlink()
        await site.harness.start()
        await site.start(pod("web", WEB))
        await eventually(stored_list(site).exists, "the empty list is stored")
        release = await prepare(site, db := pod("db", DB))
        async with restarted_without_api(site):
            release()
            await site.running(db)
            await site.expect(allowed=flows(WEB, DB, 80))


@pytest.mark.variation
@pytest.mark.nftables
async def test_a_node_that_never_had_a_list_holds_pods_back_and_says_why():
    async with make_site() as site:
        site.put(FROM_WEB)
        site.api.faults.fail(503, path=POLICIES, count=10_000)
        await site.harness.start()
        site.create(db := pod("db", DB))
        await site.held_back("db", "has never had the list")
        site.api.faults.clear()
        await site.running(db)
        await site.expect(allowed=flows(OUTSIDE, DB, 80), forbidden=flows(OUTSIDE, DB, 5432), now=True)


@pytest.mark.variation
@pytest.mark.nftables
async def test_during_an_outage_rules_stay_and_the_stored_list_serves_new_pods_and_repairs():
    async with make_site(blocked=NEEDS_API) as site:
        site.put(FROM_WEB)
        await site.start_controller()
        await site.harness.start()
        await site.start(pod("db", DB), flushed := pod("flushed", 11, "db"), web := pod("web", WEB))
        checks = {"allowed": flows(WEB, DB, 5432), "forbidden": flows(OUTSIDE, DB, 5432)}
        await site.expect(**checks)
        release = await prepare(site, new := pod("new", OTHER, "db"))

        async with restarted_without_api(site):
            packets.run(site.netns(flushed), "nft", "flush", "ruleset")
            release()
            await site.running(new)
            await site.expect(allowed=flows(OUTSIDE, OTHER, 80), forbidden=flows(OUTSIDE, OTHER, 5432), now=True)
            await site.expect(allowed=flows(OUTSIDE, 11, 80), forbidden=flows(OUTSIDE, 11, 5432))
            await site.expect(**checks, now=True)
        await site.expect(allowed=flows(WEB, OTHER, 5432) + flows(WEB, 11, 5432))

        # Without the controller, nobody answers a new rule's query. The old rules stay for a while, but not for ever.
        await site.stop_controller()
        site.label(web, {"app": "web", "tier": "front"})
        front = {"podSelector": {"matchLabels": {"tier": "front"}}}
        site.put(policy("db", app("db") | {"ingress": [{"from": [front]}]}))
        await site.expect(forbidden=flows(OUTSIDE, DB, 80))

        async def is_reported():
            return "PolicyPeersUnknown" in await site.problems()

        await eventually(is_reported, "status shows the problem")


@pytest.mark.variation
@pytest.mark.nftables
async def test_a_new_agent_does_not_replace_rules_with_those_of_an_older_stored_list():
    async with make_site() as site:
        await site.harness.start()
        await site.start(db := pod("db", DB))
        await eventually(stored_list(site).exists, "the empty list is stored")
        site.put(body := policy("db", app("db")))
        await site.expect(forbidden=flows(OUTSIDE, DB, 80))
        await site.harness.agent.kill()
        stored_list(site).write_text("[]")  # as if it had died between loading the rules and storing the list
        async with restarted_without_api(site):
            await holds(lambda: packets.run(site.netns(db), "nft", "list", "tables"), "the rules stay", 6)
            site.remove(body)
        await site.expect(allowed=flows(OUTSIDE, DB, 80))


@pytest.mark.variation
@pytest.mark.nftables
async def test_an_agent_that_lost_its_state_keeps_the_rules_until_it_has_read_the_pods_labels():
    async with make_site() as site:
        site.put(policy("db", app("db")))
        await site.harness.start()
        await site.start(db := pod("db", DB, "other"))
        site.label(db, {"app": "db"})  # the sandbox keeps the labels of its start
        await site.expect(forbidden=flows(OUTSIDE, DB, 80))
        await site.harness.agent.kill()
        shutil.rmtree(stored_list(site).parent)
        site.api.faults.fail(503, path="/pods", count=10_000)
        await site.harness.start()

        # Longer than new rules wait for anything else.
        await holds(lambda: packets.run(site.netns(db), "nft", "list", "tables"), "the rules stay", 15)
        site.label(db, {"app": "other"})
        site.api.faults.clear()
        await site.expect(allowed=flows(OUTSIDE, DB, 80))


def revision(number, choices):
    """Return a policy that always allows ``web`` and the outside host, and never the two others, in a new form.

    Only this revision allows the TCP port 10000 + ``number``.
    """
    by_label = app("web")
    by_label["podSelector"]["matchExpressions"] = [{"key": f"edit-{number}", "operator": "DoesNotExist"}]
    web = choices.choice([[by_label], [app("web")], [{"ipBlock": {"cidr": each}} for each in addresses(WEB)]])
    outside = [
        {"ipBlock": {"cidr": f"{own}/{bits - choices.randint(5, 7)}", "except": [f"{inner}/{bits - 4}"]}}
        for own, inner, bits in zip(addresses(0), addresses(16), (32, 128), strict=True)
    ]
    ports = [{"protocol": "UDP", "port": 5000 - choices.randrange(50), "endPort": 5000 + choices.randrange(50)}]
    ingress = [{"from": web + outside, "ports": ports}, {"ports": [{"port": 10000 + number}]}]
    return policy("db", app("db") | {"ingress": ingress, "egress": [{"to": web + outside, "ports": ports}]})


@pytest.mark.variation
@pytest.mark.nftables
@pytest.mark.timeout(600 + 2 * UPDATES)
async def test_under_traffic_updates_and_crashes_pass_no_forbidden_packet_and_drop_no_allowed_one():
    def streams(*hosts, port=5000):
        return [each for host in hosts for each in flows(host, DB, port, "UDP") + flows(DB, host, port, "UDP")]

    allowed, forbidden = streams(WEB, OUTSIDE), streams(OTHER, STRANGER) + streams(WEB, port=6000)
    choices = random.Random(1)
    async with make_site() as site:
        site.put(revision(0, choices))
        await site.start_controller()
        await site.harness.start()
        await site.start(pod("db", DB), pod("web", WEB), pod("other", OTHER))
        await site.expect(allowed=allowed, forbidden=forbidden)

        with packets.streams(site.namespaces, allowed + forbidden) as counts:
            for number in range(1, UPDATES + 1):
                site.put(revision(number, choices))
                if number % 25 == 12:
                    await asyncio.sleep(choices.uniform(0, 0.15))  # at any step of the update
                    await site.harness.agent.kill()
                    await site.harness.agent.start()
                await site.expect(allowed=flows(OUTSIDE, DB, 10000 + number)[:1])
            # Now some query is always waiting for its answer, because another policy changes without a pause.
            for number in range(UPDATES + 1, 2 * UPDATES + 1):
                peers = [app(f"absent-{each}") for each in range(number, number + 50)]
                site.put(policy("busy", app("db") | {"ingress": [{"from": peers}]}))
                if number % 25 == 0:
                    site.put(revision(number, choices))
                await asyncio.sleep(0.03)
            site.put(revision(0, choices))
            await site.expect(allowed=flows(OUTSIDE, DB, 10000))

        print(counts[allowed[0]].sent, "packets in each stream")  # noqa: T201 - for the long run
        assert counts[allowed[0]].sent > 1000
        assert {each: counts[each] for each in allowed if counts[each].received != counts[each].sent} == {}
        assert {each: counts[each] for each in forbidden if counts[each].received} == {}
        assert site.harness.events("db", "DeviceDrifted") == []
