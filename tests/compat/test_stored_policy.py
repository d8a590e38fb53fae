"""Today's agent continues from the list of policies, the link notes, the rules and the PeerSets of a release."""

import json
import shutil

import pytest

from dragoman_policy._plugin import link_plugin
from dragoman_testkit.waiting import eventually
from tests.compat.recorders.policy import PODS
from tests.compat.stored import POLICIES, attachments, oldest_and_last, restore, with_uid_of
from tests.e2e.setups.policy_pods import NEEDS_API
from tests.policy import packets
from tests.policy.sites import flows, make_site

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]

OUTSIDE, DB, REPLICA, WEB, CACHE, OTHER, EXCEPTED = 1, 10, 11, 20, 30, 40, 130


def by_blocks(db):
    return flows(OUTSIDE, db, 5432) + flows(OUTSIDE, db, 7010, "UDP")


def by_peers(db):
    return flows(WEB, db, 80) + flows(db, WEB, 8080)


def forbidden(db):
    return flows(EXCEPTED, db, 5432) + flows(OTHER, db, 80) + flows(db, WEB, 80)


def replace_policy_state(site, stored, *, without_rules):
    """Give a stopped node what the release stored. The links have new ids, which name their notes and tables."""
    state = site.harness.node.state_dir
    ids = link_ids(stored.node), link_ids(state / "ledger.db")

    def renamed(text):
        for name, old in ids[0].items():
            text = text.replace(old, ids[1][name]).replace(old[:16], ids[1][name][:16])
        return text

    shutil.rmtree(folder := state / "plugins/policy")
    folder.mkdir()
    for file in stored.path("state/plugins/policy").iterdir():
        shutil.copy(file, folder / renamed(file.name))
    for pod in PODS:
        _, *listing = json.loads(renamed(stored.path(f"rules/{pod.name}.json").read_text()))["nftables"]
        commands = [{"flush": {"ruleset": None}}]
        for entry in listing if pod.name != without_rules else ():
            [(kind, fields)] = entry.items()
            commands.append({"add": {kind: {key: value for key, value in fields.items() if key != "handle"}}})
        packets.run(site.netns(pod), "nft", "--json", "--file=-", text=json.dumps({"nftables": commands}))


def link_ids(ledger):
    return {name: each.id for name, each in attachments(ledger, link_plugin).items()}


@oldest_and_last(POLICIES)
async def test_rules_are_kept_rebuilt_without_the_api_server_and_removed_with_their_policies(stored):
    async with make_site(blocked=NEEDS_API) as site:
        site.label_namespace("default", {"team": "shop"})
        await site.harness.start()
        for pod in PODS:
            with with_uid_of(stored.one("Pod", pod.name)):
                site.create(pod)
        await site.running(*PODS)
        assert await site.harness.agent.terminate() == 0
        replace_policy_state(site, stored, without_rules="db")
        site.cluster.policies = stored.all("MultiNetworkPolicy")
        restore(site.api, *site.cluster.policies, *stored.all("PeerSet"))

        # Only the list on disk has the policy, and only the note has the pod's named port.
        await site.api.stop(for_now=True)
        await site.harness.agent.launch()
        await eventually(lambda: packets.run(site.netns(PODS[0]), "nft", "list", "tables"), "db has rules again")
        await site.expect(allowed=by_blocks(DB), forbidden=forbidden(DB))
        # The rules may have come into force in the middle of that pass, so db is checked again.
        kept = by_blocks(DB) + by_blocks(REPLICA) + by_peers(REPLICA) + flows(WEB, CACHE, 80)
        await site.expect(allowed=kept, forbidden=forbidden(REPLICA) + flows(OTHER, CACHE, 80), now=True)

        # No controller runs, so the peers come from the recorded PeerSets.
        await site.api.start()
        await site.expect(allowed=by_peers(DB) + kept, forbidden=forbidden(DB) + forbidden(REPLICA))

        site.remove(*site.cluster.policies)
        await site.expect(allowed=forbidden(DB) + forbidden(REPLICA) + flows(OTHER, CACHE, 80))
