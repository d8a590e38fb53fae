"""Breaks each step between a package and a pod. The first sentence names that step, and its advice starts the pod.

One node has all managers with the same fault. ``modem`` declares nothing, and only the agent has it installed. Each
manager has a pod, and a claim for every spelling of a selector on its type and on its pool.
"""

import json
import re
import shutil
import signal
from collections.abc import Callable
from dataclasses import dataclass

import pytest

from dragoman_testkit import objects
from tests.e2e import thirdparty
from tests.e2e.harness import UPLINK
from tests.objects.selectors import spellings

pytestmark = pytest.mark.variation

MODEM = """
from dataclasses import dataclass
from dragoman_hookspecs import Device, DeviceManager, Inventory, LinkSource
from dragoman_kit.managers import NetdevManager

@dataclass(frozen=True)
class Settings:
    ports: tuple[str, ...] = ()

@dataclass(frozen=True)
class Own:
    baud_rate: int = 115200

class Modem(NetdevManager):
    type = "modem"

    def inventory(self):
        ports = (Device(name=name, identity=name, link_source=LinkSource.NONE) for name in self.settings.ports)
        return Inventory(devices=tuple(ports))

plugin = DeviceManager(type="modem", settings_key="modem", settings=Settings, create=Modem, parameters=Own)
"""
PARAMETERS = {
    "bridge": {"hairpin": True},
    "dummy": {"mtu": 1400},
    "macvlan": {"mtu": 1400},
    "modem": {"baudRate": 9600},
}
WITHOUT_DEVICES = {
    "bridge": {"bridges": [{"name": "br5"}]},
    "dummy": {"count": 0},
    "macvlan": {"ifaces": [{"parentIfName": "uplnik0"}]},
    "modem": {},
}


class Node:
    """What an administrator can change. Each manager has one device, in a pool of its own."""

    def __init__(self, harness):
        self.harness, self.site, self.blocked = harness, harness.node.folder / "site", []
        self.right = {
            "bridge": {"bridges": [{"name": "br5", "create": True, "count": 1}]},
            "dummy": harness.dummies(1),
            "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 1}]},
            "modem": {"ports": ["port0"]},
        }
        self.sections, self.filters = dict(self.right), {name: {} for name in self.right}
        self.install("modem")
        harness.agent.environ.update(thirdparty.path(self.site))

    def install(self, name):
        thirdparty.install(self.site, name, MODEM)

    def uninstall(self, name):
        shutil.rmtree(next(self.site.glob(f"dragoman_{name}-*")))

    def break_import(self, name):
        self.harness.agent.forked = False  # a fork has imported the standard plugins already
        (self.site / f"dragoman_{name}.py").write_text("import absent_library")

    def repair(self, name):
        (self.site / f"dragoman_{name}.py").unlink()
        (self.site / "dragoman_modem.py").write_text(MODEM)

    def set(self, name, **changes):
        self.sections[name] = self.right[name] | changes

    def save(self):
        pools = [
            {"name": f"of-{name}", "filter": {"deviceManagers": [name], **more}} for name, more in self.filters.items()
        ]
        self.harness.configure(deviceManagerConfigs=self.sections, pools=pools, blockedPlugins=self.blocked)


@dataclass
class Fault:
    """``sentence`` and ``advice`` are regular expressions, in which NAME is the manager."""

    cause: Callable[[Node, str], object]
    sentence: str
    advice: str
    follow: Callable[[Node, str], object] = Node.set
    managers: tuple[str, ...] = tuple(PARAMETERS)


FAULTS = {
    "not installed": Fault(
        Node.uninstall, "NAME is not installed", "install its package.*SIGHUP", Node.install, ("modem",)
    ),
    "import fails": Fault(
        Node.break_import, "NAME .* cannot be loaded.*absent_library", "repair.*dragoman-NAME", Node.repair
    ),
    "blocked": Fault(
        lambda node, name: node.blocked.append(name),
        "NAME .* is blocked",
        "remove it from blockedPlugins",
        lambda node, name: node.blocked.remove(name),
    ),
    "disabled": Fault(
        lambda node, name: node.set(name, enabled=False),
        "NAME is disabled",
        "set deviceManagerConfigs.NAME.enabled to true",
        lambda node, name: node.set(name, enabled=True),
    ),
    "invalid settings": Fault(lambda node, name: node.set(name, colour="red"), "the settings .*NAME.colour", "correct"),
    "no settings": Fault(
        lambda node, name: node.sections.pop(name), "NAME has no settings", "deviceManagerConfigs.NAME"
    ),
    "not found": Fault(
        lambda node, name: node.sections.update({name: WITHOUT_DEVICES[name]}),
        "NAME finds no device|NAME.* not offered",
        "deviceManagerConfigs|create",
    ),
    "in no pool": Fault(
        lambda node, name: node.filters[name].update(ifNames=[f"other-{name}"]),
        "no pool matches the NAME device|pool of-NAME matches no device: none has ifNames other",
        "filter",
        lambda node, name: node.filters[name].clear(),
    ),
    "not published": Fault(
        lambda node, name: node.set(name, ports=["dummy0"]),
        "dummy0 is not published: .* both have a device of this name",
        "remove the cause",
        managers=("modem",),
    ),
}
SLOW = [pytest.mark.soak, pytest.mark.extended]


def ask_for(harness, manager):
    selectors = [*spellings("deviceManager", manager), *spellings("pool", f"of-{manager}")]
    for number, selector in enumerate(selectors):
        name = f"{manager}-{number}"
        harness.apply(objects.device_class(name, selector, PARAMETERS[manager]))
        harness.apply(objects.claim(name, objects.devices([objects.request("net", name)])))
    harness.apply(objects.pod(manager, claims={"nic": f"{manager}-0"}))
    return len(selectors)


async def start(node):
    """Start the agent, and wait until its report is about published devices."""
    node.save()
    await node.harness.start()
    earlier = renewals(node.harness)
    await node.harness.until(lambda: renewals(node.harness) != earlier, "the report is renewed")


def renewals(harness):
    return [report["status"]["renewTime"] for report in harness.api.list("nodereports") if "chain" in report["status"]]


async def explained(harness, *subjects):
    return json.loads((await harness.run("explain", *subjects, "-o", "json")).out)["subjects"]


@pytest.mark.parametrize("step", [pytest.param(step, marks=() if step == "disabled" else SLOW) for step in FAULTS])
async def test_the_first_sentence_names_the_step_and_its_advice_starts_the_pod(make_harness, step):
    fault, harness = FAULTS[step], await make_harness(monitoring={"heartbeat": 3})
    node = Node(harness)
    for manager in fault.managers:
        fault.cause(node, manager)
    await start(node)
    asked = sum(ask_for(harness, manager) for manager in fault.managers)

    answers, status = await explained(harness), (await harness.run("status", "-o", "json")).out
    assert len(answers) == asked
    for answer in answers:
        manager = answer["name"].partition("-")[0]
        sentence, advice = fault.sentence.replace("NAME", manager), fault.advice.replace("NAME", manager)
        assert re.search(sentence, answer["text"]), answer["text"]
        assert re.search(sentence, status), status
        (cause,) = answer["causes"]
        assert re.search(advice, cause["advice"])
        assert not answer.keys() & {"notes", "blockedBy"}, "nothing is said of later steps"

    for manager in fault.managers:
        fault.follow(node, manager)
    node.save()
    if "restart the agent" in cause["advice"]:
        await harness.agent.terminate()
        await harness.start()
    elif "SIGHUP" in cause["advice"]:
        harness.agent.send(signal.SIGHUP)
    await harness.running(*fault.managers)


@pytest.mark.soak
@pytest.mark.extended
async def test_after_publishing_come_the_selector_then_a_free_device_then_the_parameters(make_harness):
    harness = await make_harness(monitoring={"heartbeat": 3})
    await start(Node(harness))
    for number, manager in enumerate(PARAMETERS):
        name, right = f"{manager}-class", f"of-{manager}"
        harness.apply(objects.device_class(f"{manager}-any", objects.manager_is(manager)))
        harness.start_pod(f"{manager}-holder", request=objects.request("net", f"{manager}-any"))
        await harness.running(f"{manager}-holder")
        harness.apply(objects.device_class(name, spellings("pool", f"{right}x")[number]))
        harness.start_pod(manager, {"mtu": "large"}, objects.request("net", name))
        (answer,) = await explained(harness, f"pod/{manager}")
        assert f'did you mean "{right}"?' in answer["text"]

        corrected = objects.device_class(name, spellings("pool", right)[number])
        harness.api.update(harness.api.get("deviceclasses", name) | {"spec": corrected["spec"]})
        text = (await harness.run("explain", f"pod/{manager}")).out
        assert re.search("1 (in use|full)", text.splitlines()[0])
        assert (f"{manager}-holder" in text, "must be" in text) == (True, False)

        harness.delete_pod(f"{manager}-holder")
        await harness.until(lambda pod=manager: harness.events(pod, "FailedPrepare"), "the node refuses it")
        (answer,) = await explained(harness, f"pod/{manager}")
        assert "mtu: must be a whole number" in answer["text"]

        harness.delete_pod(manager)
        harness.start_pod(f"{manager}-new", PARAMETERS[manager], objects.request("net", name))
        await harness.running(f"{manager}-new")


@pytest.mark.soak
@pytest.mark.extended
async def test_a_rejected_change_and_an_upgraded_package_are_reported_by_the_running_agent(make_harness):
    harness = await make_harness(monitoring={"heartbeat": 3})
    node = Node(harness)
    del node.sections["macvlan"], node.filters["macvlan"]
    await start(node)
    (report,) = harness.api.list("nodereports")
    assert len(json.dumps(report["status"]["chain"], separators=(",", ":"))) < 4096

    node.set("macvlan", colour="red")
    node.filters["macvlan"] = {}
    node.save()
    node.uninstall("modem")
    node.install("modem")
    (metadata,) = node.site.glob("*/METADATA")
    metadata.write_text(metadata.read_text().replace("1.2.3", "2.0"))
    ask_for(harness, "macvlan")
    await harness.until(lambda: {"PackageChanged", "InvalidSettings"} <= reported(harness), "both are reported")

    assert {"macvlan.colour" in answer["text"] for answer in await explained(harness)} == {True}
    shown = await harness.run("plugins", "--cluster")
    assert re.search(r"modem +dragoman-modem +1\.2\.3 +loaded +1: sandbox", shown.out)
    assert "dragoman-modem 1.2.3 (now 2.0)" in shown.err

    node.set("macvlan")
    node.save()
    await harness.running("macvlan")
    await harness.until(
        lambda: not harness.api.list("nodereports")[0]["status"]["chain"]["stops"], "the rejection is gone"
    )


def reported(harness):
    return {problem["reason"] for report in harness.api.list("nodereports") for problem in report["status"]["problems"]}
