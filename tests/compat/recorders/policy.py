"""Write what network policy stores in the cluster, on a node and in running pods to ``recorded/policy``."""

import pytest

from dragoman.kubelet.environment import prepare_environment
from tests.compat.recorders import OUTPUT, save_node
from tests.policy import packets
from tests.policy.reference import Pod
from tests.policy.sites import LAN, POLICIES, WAN, addresses, app, flows, make_site, pod, policy

SQL, API = {"name": "sql", "containerPort": 5432}, {"name": "api", "containerPort": 8080}
PODS = (
    Pod("default", "db", {"app": "db"}, [SQL], {LAN: addresses(10)}),
    Pod("default", "replica", {"app": "db"}, [SQL], {LAN: addresses(11)}),
    Pod("default", "web", {"app": "web"}, [API], {LAN: addresses(20), WAN: addresses(20, WAN)}),
    Pod("default", "cache", {"app": "cache"}, [], {LAN: addresses(30), WAN: addresses(30, WAN)}),
    pod("other", 40),
)
BLOCKS = [
    {"ipBlock": {"cidr": "192.0.2.0/24", "except": ["192.0.2.128/25"]}},
    {"ipBlock": {"cidr": "2001:db8:1::/64", "except": ["2001:db8:1::80/121"]}},
]
DB = {
    "policyTypes": ["Ingress", "Egress"],
    "ingress": [
        {"from": [app("web")], "ports": [{"port": 80}]},
        {"from": BLOCKS, "ports": [{"port": "sql"}, {"protocol": "UDP", "port": 7000, "endPort": 7010}]},
    ],
    "egress": [{"to": [app("web")], "ports": [{"port": "api"}]}],
}
CACHE = {"ingress": [{"from": [app("web") | {"namespaceSelector": {"matchLabels": {"team": "shop"}}}]}]}

prepare_environment()


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    async with make_site() as site:
        site.label_namespace("default", {"team": "shop"})
        site.put(policy("db", app("db") | DB))
        site.put(policy("cache", app("cache") | CACHE, networks=f"{LAN},{WAN}"))
        await site.start_controller()
        await site.harness.start()
        await site.start(*PODS)
        for db in (10, 11):
            await site.expect(allowed=flows(20, db, 80) + flows(db, 20, 8080), forbidden=flows(40, db, 80))
        await site.expect(allowed=flows(20, 30, 80), forbidden=flows(40, 30, 80))
        await site.harness.settled()
        await site.harness.agent.kill()

        folder = OUTPUT / "policy"
        save_node(site.harness, folder, ("namespaces", "deviceclasses", "pods", "resourceclaims", POLICIES, "peersets"))
        (folder / "rules").mkdir()
        for each in PODS:
            listing = packets.run(site.netns(each), "nft", "--json", "list", "ruleset")
            (folder / "rules" / f"{each.name}.json").write_text(listing)
