"""Network policy fails closed: the pods that wait, and the running pods that are spared."""

import pytest

from dragoman_testkit.waiting import eventually
from tests.e2e.setups.policy_pods import DB, OTHER, OUTSIDE, WEB, on_ports
from tests.policy import packets
from tests.policy.sites import LAN, POLICIES, app, flows, make_site, pod, policy

pytestmark = [pytest.mark.variation, pytest.mark.nftables]

ADMIN = {"securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}
LAUNCHER = {"kubevirt.io": "virt-launcher"}
TARGET = LAUNCHER | {"kubevirt.io/migrationJobUID": "any"}


def labelled(name, host, labels):
    made = pod(name, host, "db")
    made.labels |= labels
    return made


async def lose_link(site, holder):
    def has_addresses():
        usable = packets.run(site.netns(holder), "ip", "-oneline", "address", "show", "up", "-tentative")
        return all(f" {address}/" in usable for address in holder.addresses[LAN])

    packets.run(site.netns(holder), "ip", "link", "delete", "lan")
    await eventually(has_addresses, "the link returns with its addresses")


async def test_a_selected_pod_that_could_bypass_its_rules_waits_unless_it_runs_or_is_a_migrating_guest():
    async with make_site(unenforceable="report") as site:
        site.put(on_ports(5432))
        await site.harness.start()
        await site.start(earlier := pod("earlier", DB, "db"), **ADMIN)
        await site.harness.agent.terminate()
        site.harness.configure(pluginConfigs={"policy": {"nft": str(site.program)}})
        await site.harness.start()

        site.create(refused := pod("refused", OTHER, "db"), **ADMIN)
        site.create(labelled("guest", 41, LAUNCHER))
        site.create(labelled("pretender", 42, TARGET), **ADMIN)
        await site.start(pod("unselected", WEB), **ADMIN)
        await site.start(pod("ordinary", 40, "db"), labelled("target", 43, TARGET))
        await site.held_back("refused", "has NET_ADMIN")
        await site.held_back("guest", "runs a virtual machine")
        await site.held_back("pretender", "has NET_ADMIN")

        await lose_link(site, earlier)
        await site.expect(allowed=flows(OUTSIDE, DB, 5432), forbidden=flows(OUTSIDE, DB, 80))

        site.label(refused, {"app": "other"})
        await site.running(refused)
        await site.expect(allowed=flows(OUTSIDE, OTHER, 80))


async def test_a_malformed_annotation_isolates_the_selected_pods():
    async with make_site() as site:
        site.api.create(policy("db", app("db") | {"ingress": [{}]}, networks="lan backup"))
        await site.harness.start()
        await site.start(pod("db", DB), pod("web", WEB))

        forbidden, allowed = flows(OUTSIDE, DB, 80), flows(OUTSIDE, WEB, 80)
        outcomes = packets.probe(site.namespaces, forbidden + allowed, set(allowed), 0.3)

        assert outcomes == dict.fromkeys(forbidden, packets.CLOSED) | dict.fromkeys(allowed, packets.OPEN)


async def test_without_the_right_to_read_policies_a_new_pod_waits_although_a_list_is_stored():
    async with make_site() as site:
        await site.harness.start()
        await site.start(web := pod("web", WEB))
        await eventually((site.harness.node.state_dir / "plugins/policy/policies.json").exists, "the list is stored")
        await site.harness.agent.terminate()
        site.api.faults.fail(403, path=POLICIES, count=10_000)
        site.put(on_ports(5432))
        await site.harness.start()

        site.create(pod("db", DB))
        await site.held_back("db", "cannot watch MultiNetworkPolicy")
        await lose_link(site, web)
