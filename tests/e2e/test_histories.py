"""Networks change at random under running pods. ``DRAGOMAN_HISTORY_SEEDS=0:200`` runs more histories.

Several histories share a node and take their steps together, so that one run of each command serves them all.
"""

import asyncio
import os
import signal

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from tests.e2e.harness import UPLINK
from tests.e2e.histories import checker
from tests.e2e.histories.history import History, shorten_flapping
from tests.e2e.histories.observed import Reports
from tests.e2e.histories.settling import attempts
from tests.e2e.setups import multus
from tests.e2e.setups.multus import SERVED, controller
from tests.support.iproute import ip

pytestmark = pytest.mark.variation

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_HISTORY_SEEDS", "0:5").split(":")))
_PER_NODE = 10
_STEPS = 8


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("first", SEEDS[::_PER_NODE])
async def test_a_change_under_running_pods_is_followed_or_reported_truthfully(make_harness, tmp_path, first):
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), logging={"level": "info"}, **SERVED)
    group = Group(harness, range(first, min(first + _PER_NODE, SEEDS.stop)))
    harness.agent.prelude = f"{shorten_flapping.__module__}:{shorten_flapping.__name__}"
    await harness.start()
    async with controller(harness, tmp_path / "log"):
        await group.step(History.begin)
        for _ in range(_STEPS):
            await group.step(History.change)
        await group.check_reports()
    assert not group.failures, "\n\n".join(group.failures)


async def test_a_pod_that_gets_the_old_gateway_and_the_new_subnet_is_told_to_be_recreated(make_harness, tmp_path):
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **SERVED)
    await harness.start()

    def lan(subnet):
        ipam = {"type": "host-local", "subnet": subnet, "routes": [{"dst": "203.0.113.0/24"}]}
        return multus.definition("lan", {"type": "macvlan", "master": UPLINK, "ipam": ipam})

    async with controller(harness, tmp_path / "log"):
        harness.apply(lan("192.0.2.0/24"))
        await harness.until(lambda: "multus.default.lan" in str(harness.api.list("deviceclasses")), "the class exists")
        await harness.until(lambda: any(name.startswith("macvlan") for name in harness.published()), "it has a device")
        harness.agent.send(signal.SIGSTOP)
        harness.apply(multus.admitted(multus.pod("lan")))
        await harness.until(lambda: "reservedFor" in str(harness.api.list("resourceclaims")), "the pod is scheduled")

        stored = harness.api.get("network-attachment-definitions", "lan", "default")
        harness.api.update(stored | {"spec": lan("198.51.100.0/24")["spec"]})
        await harness.until(lambda: "198.51.100.0/24" in str(harness.api.list("addresspools")), "the pool is edited")
        harness.agent.send(signal.SIGCONT)
        await harness.until(lambda: bool(harness.events("lan", "Failed")), "the pod is refused")
        await harness.settled()

        told = " ".join((await harness.run("explain", "pod", "lan")).out.split())
        assert "keeps the old gateway 192.0.2.1, which it cannot reach from 198.51.100." in told
        assert "recreate the pod" in told

        harness.delete_pod("lan")
        await harness.ended("lan")
        harness.apply(multus.admitted(multus.pod("lan")))
        await harness.running("lan")


async def test_a_share_that_was_lost_with_its_parent_does_not_keep_pods_off_the_next_parent(make_harness):
    def sections(parent):
        return {"macvlan": {"ifaces": [{"name": "lan", "parentIfName": parent, "count": 4, "shared": True}]}}

    harness = await make_harness(deviceManagerConfigs=sections("old0"))
    ip("link add old0 up type veth peer name old0-wire", "link set old0-wire up")
    await harness.start()
    harness.start_pod("old")
    await harness.running("old")

    ip("link delete old0")
    await harness.until(lambda: "it is lost" in str(harness.claim_of("old")["status"]), "the loss is reported")
    harness.reload(deviceManagerConfigs=sections(UPLINK))
    harness.start_pod("new")

    await harness.running("new")
    assert harness.conditions(harness.claim_of("old"))[0]["NetworkReady"] == "False"


class Group:
    """The histories of one node. One that fails stops, and the others go on."""

    def __init__(self, harness, seeds):
        self.failures = []
        self._harness = harness
        self._all = [History(harness, seed) for seed in seeds]
        self._active = list(self._all)

    async def step(self, change):
        for history in self._active:
            change(history)
        self._write_settings()
        await self._each(_await_new_pods)
        reports = await self.check_reports()
        await self._each(lambda history: _turn_over(history, reports))

    async def check_reports(self):
        """Return the reports once they have settled."""
        for is_last in attempts():
            reports = await Reports.read(self._harness, [pod for history in self._active for pod in history.pods])
            errors = {history: "\n".join(checker.report_errors(history, reports)) for history in self._active}
            if is_last or not any(errors.values()):
                break
            await asyncio.sleep(1)
        for history, error in errors.items():
            if error:
                self._fail(history, error)
        return reports

    async def _each(self, action):
        async def run(history):
            try:
                await action(history)
            except AssertionError as error:
                self._fail(history, error)

        await asyncio.gather(*map(run, self._active))

    def _fail(self, history, error):
        self._active.remove(history)
        self.failures.append("\n  ".join([f"seed {history.network.seed}: {error}", *history.log]))
        print(self.failures[-1], flush=True)  # noqa: T201 - with -s, a long run shows it at once

    def _write_settings(self):
        sections = {}
        for manager, key in (("macvlan", "ifaces"), ("bridge", "bridges")):
            sections[manager] = {key: [entry for history in self._all for entry in history.network.entries(manager)]}
        if sections != self._harness.settings()["deviceManagerConfigs"]:
            self._harness.reload(deviceManagerConfigs=sections)


async def _await_new_pods(history):
    """Wait until a change has reached new pods. Meanwhile too, none may get an address that is in use."""
    probe = await history.probe()
    for is_last in attempts():
        errors = await checker.probe_errors(history, probe)
        if is_last or not errors:
            break
        await asyncio.sleep(1)
        if await history.is_decided(probe):
            await history.delete(probe)
            probe = await history.probe()
    await history.delete(probe)
    assert not errors, errors[0]


async def _turn_over(history, reports):
    """Follow the advice of ``status``, or else start or end a pod."""
    advised = [pod for pod in history.pods if checker.says_to_recreate(reports.advice(pod))]
    ending, starting = (advised, advised) if history.follows_advice() and advised else history.turnover()
    for pod in ending:
        await history.end(pod)
    for pod in starting:
        await history.start(pod)
        checker.check_stable_address(history, pod)
        checker.check_no_duplicates(history.links())
