"""A pod on VLAN Networks goes through the upgrade from the last release, and then through a reboot."""

import sys
import uuid
from contextlib import asynccontextmanager

import pytest

from dragoman_testkit.sandbox import agent_process
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.recorders import KINDS
from tests.e2e.setups import networks
from tests.lab.network import link_names
from tests.lab.node import TIMEOUT, eventually, lab_node
from tests.support import forks

pytestmark = [pytest.mark.extended, pytest.mark.timeout(1800)]

VLANS = {"macvlan": 100, "ipvlan": 101, "vlan": 102}
"""By the type of a Network, which is also its name."""
CONTROLLER = ["controller", "--listen=off", "--no-leader-elect"]
START_TIMEOUT = 5 * TIMEOUT
"""The last release cannot be forked, so it needs a new interpreter."""


@pytest.fixture
async def lab(lab):
    """A node of its own, whose state only the last release has written."""
    await lab.agent.terminate(TIMEOUT)
    settings = {"podUid": str(uuid.uuid4()), "pluginConfigs": {"network": {"graceSeconds": 0.5}}}
    async with lab_node("upgraded", ApiServer(extra=KINDS), **settings) as node:
        yield node


async def add_router(lab):
    await lab.sh("ip netns add router; ip link set virt0 netns router; ip -n router link set virt0 up")
    for vlan in VLANS.values():
        await lab.sh(f"ip -n router link add v{vlan} up link virt0 type vlan id {vlan}")
        await lab.sh(f"ip -n router address add 10.0.{vlan}.1/24 dev v{vlan}")


async def reaches_router(lab, pod, *names):
    for name in names:
        await eventually(lambda name=name: lab.pings(pod, f"10.0.{VLANS[name]}.1"), f"{pod} reaches the router")


async def indexes(lab):
    return {link["ifname"]: link["ifindex"] for link in await lab.ip("link", "app")}


def addresses(lab):
    return {name: link.addresses for name, link in lab.pod_links("app").items()}


def are_ready(lab):
    conditions = [each for body in lab.api.list("networks") for each in body.get("status", {}).get("conditions", ())]
    return [each["status"] for each in conditions if each["type"] == "Ready"] == ["True"] * len(VLANS)


def forget_statuses(lab):
    for body in lab.api.list("networks"):
        lab.api.update_status(body | {"status": {}})


@asynccontextmanager
async def running_process(starting):
    """Run a process for the duration of the block."""
    process = await starting
    try:
        yield
    finally:
        process.terminate()
        await process.wait()


async def start_last_release(lab, environ):
    """Start its agent and return that, once its controller has made the Networks ready."""
    agent = lab.another_agent("released", podUid=str(uuid.uuid4()))
    agent.forked, agent.environ = False, environ
    settings, log = lab.node.folder / "released.yaml", lab.node.folder / "controller.log"
    async with running_process(agent_process.spawn(sys.executable, settings, CONTROLLER, log, environ)):
        await agent.start(START_TIMEOUT)
        await lab.until(lambda: are_ready(lab), "the Networks are ready", START_TIMEOUT)
    assert {each["version"] for each in await agent.ask("plugins") if each["name"] in VLANS} == {"0.1.10"}
    return agent


async def test_a_running_pod_keeps_its_links_in_the_upgrade_and_gets_them_back_after_a_reboot(lab, last_release):
    await add_router(lab)
    for name, vlan in VLANS.items():
        addressing = {"ranges": [f"10.0.{vlan}.0/24"], "gateways": [f"10.0.{vlan}.1"]}
        lab.apply(networks.network(name, type=name, parent="virt1", vlan=vlan, **addressing))
    old_agent = await start_last_release(lab, last_release)
    lab.apply(networks.pod("app", *VLANS))
    await lab.running("app")
    await reaches_router(lab, "app", *VLANS)
    links, link_indexes, assigned = lab.pod_links("app"), await indexes(lab), addresses(lab)

    forget_statuses(lab)
    settings, log = lab.node.settings_file, lab.node.folder / "controller.log"
    async with running_process(forks.spawn_daemon(sys.executable, settings, CONTROLLER, log, {})):
        await lab.until(lambda: are_ready(lab), "the new controller has handled the Networks")
        await lab.agent.start()
        assert await old_agent.terminate(TIMEOUT) == 0
        lab.apply(networks.pod("later", "macvlan"))
        await lab.running("later")
        assert are_ready(lab)
    assert (lab.pod_links("app"), await indexes(lab)) == (links, link_indexes)
    await reaches_router(lab, "app", *VLANS)
    await reaches_router(lab, "later", "macvlan")
    await lab.end("later")

    async with lab.reboot():
        await add_router(lab)
    await lab.until(lambda: "running" in lab.container("app"), "the pod runs again")
    assert addresses(lab) == assigned
    await reaches_router(lab, "app", *VLANS)
    assert sorted(row["network"] for row in await lab.agent.ask("allocations")) == sorted(VLANS)
    assert (await lab.agent.ask("status"))["problems"] == []

    await lab.end("app")
    await eventually(lambda: not any(name.startswith("virt1.") for name in link_names()), "the VLAN links are deleted")
