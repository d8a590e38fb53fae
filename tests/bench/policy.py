"""The controller and one agent beside many policies and pods: ``pytest --user-namespace -s tests/bench/policy.py``.

Each namespace has 10 applications of 10 pods. An application's policy lets in the next application, and the first one
of every namespace. The agent's own 5 pods are in one more namespace, and their policy has one application as its peer.
"""

import asyncio
import sys
from ipaddress import ip_address

import pytest

from plugins.policy.tests import cluster as bodies
from tests.bench.figures import Figure, write_table
from tests.bench.process import cpu_seconds, memory
from tests.policy.sites import LAN, app, make_site, pod, policy

NEW_PEERS = 50


def add_pod(api, number, namespace, application):
    """Create a running pod of another node, with its claim."""
    body = bodies.pod(f"pod-{number}", application, namespace)
    created = api.update_status(api.create(body) | {"status": body["status"]})
    claim = bodies.claim(created, f"{ip_address('10.0.0.1') + number}/8", network=LAN)
    claim["status"]["reservedFor"] = [{"resource": "pods", "name": f"pod-{number}", "uid": created["metadata"]["uid"]}]
    api.update_status(api.create(claim) | {"status": claim["status"]})


def populate(site, policies):
    for team in range(policies // 10):
        site.label_namespace(namespace := f"team-{team}", {"team": namespace})
        for index in range(10):
            peers = [app(f"app-{(index + 1) % 10}"), app("app-0") | {"namespaceSelector": {}}]
            spec = app(f"app-{index}") | {"ingress": [{"from": peers, "ports": [{"port": 8080}]}]}
            site.api.create(policy(f"app-{index}", spec, namespace, LAN))
            for replica in range(10):
                add_pod(site.api, team * 100 + index * 10 + replica, namespace, f"app-{index}")
    peer = app("app-1") | {"namespaceSelector": {"matchLabels": {"team": "team-0"}}}
    site.api.create(policy("own", {"podSelector": {}, "ingress": [{"from": [peer]}]}))


def versions(api):
    return {each["metadata"]["name"]: each["metadata"]["resourceVersion"] for each in api.list("peersets")}


async def wait_for_members(api, count):
    while sum(len(each["spec"]["members"]) for each in api.list("peersets")) != count:  # noqa: ASYNC110 - polls
        await asyncio.sleep(1)
    await asyncio.sleep(2)


@pytest.mark.nftables
@pytest.mark.timeout(1200)
@pytest.mark.parametrize("policies", [100, 1000])
async def test_scale(policies):
    async with make_site() as site:
        site.harness.agent.forked = False
        api, pods, figures = site.api, policies * 10, []
        populate(site, policies)
        await site.start_controller()
        await wait_for_members(api, members := pods + pods // 10 + 10)
        pids = {"controller": site.controller_pid}
        await site.harness.start()
        await site.start(*(pod(f"own-{host}", host) for host in range(2, 7)))
        await asyncio.sleep(2)
        pids["agent"] = site.harness.agent.pid
        started, before = {name: cpu_seconds(pid) for name, pid in pids.items()}, versions(api)

        for number in range(NEW_PEERS):
            add_pod(api, pods + number, "team-1", "app-5")
            await asyncio.sleep(0.1)
        await wait_for_members(api, members + NEW_PEERS)

        assert len(versions(api).items() - before.items()) == 1, "only the PeerSet that holds the new peers changes"
        for name, pid in pids.items():
            each = (cpu_seconds(pid) - started[name]) / NEW_PEERS * 1000
            figures += [
                Figure(key=f"{name}-start", name=f"{name}: CPU until all is in force", value=started[name], unit="s"),
                Figure(key=f"{name}-rss", name=f"{name}: RSS", value=memory(pid).rss, unit="MB"),
                Figure(key=f"{name}-peer", name=f"{name}: CPU for a new peer elsewhere", value=each, unit="ms"),
            ]
        sys.stdout.write(f"\n{policies} policies over {pods} pods\n")
        write_table(sys.stdout, figures)
