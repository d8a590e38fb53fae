"""Agent, kubelet, runtime and node start again while pods run and start."""

import functools
import time
from collections.abc import Iterator, Sequence

import pytest

from tests.cluster.daemonset.release import slices
from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes.container_runtime import IS_CRIO, RUNTIME
from tests.cluster.harness.scenarios import witness
from tests.cluster.harness.scenarios.witness import restarts
from tests.support import extended


@pytest.fixture
def stand(case: Case) -> Iterator[Case]:
    """A case whose pods bear witness, with one that runs; afterwards the runtime holds nothing of them."""
    case.create(witness.nic(), witness.nic("uplink", "uplink"))
    case.create(witness.pod(case, "before"), witness.pod(case, "uplinked", objects.of_template("uplink")))
    case.running("before", "uplinked")
    yield case
    witness.end(case)


ALL_PROGRAMS = ["agent", "kubelet", RUNTIME]


@pytest.mark.parametrize(
    "names",
    extended.unless_in([["agent"], ["kubelet"], [RUNTIME], ALL_PROGRAMS], ci=[ALL_PROGRAMS]),
    ids=lambda names: "-".join(names) if len(names) == 1 else "all",
)
def test_pods_that_run_go_on_and_pods_that_start_get_their_devices(stand: Case, names: Sequence[str]) -> None:
    known, namespaces = slices(stand), set(witness.namespaces(stand))
    # At the network, and not later: containerd 2.1 keeps the record of a sandbox whose caller, the kubelet, goes away
    # then, and does not start again once there is a second one of that name.
    with witness.held(stand, "held") as all_held:
        stand.create(witness.pod(stand, "held"))
        all_held()
        ended = time.monotonic()
        for name in names:
            stand.node.parts[name].end()
    if IS_CRIO and RUNTIME in names:
        # CRI-O forgets the namespace of a sandbox that it was creating. No agent has heard of it.
        (leaked,) = set(witness.namespaces(stand)) - namespaces
        stand.node.run("ip", "netns", "delete", leaked.name)
    stand.create(witness.pod(stand, "meanwhile", policy="Never"), witness.job(stand, "job"))
    _start(stand, names)
    # The kubelet deletes a driver's slices when it starts, and when the driver has been away for 30 s.
    may_be_wiped = "kubelet" in names or ("agent" in names and time.monotonic() - ended >= 30)
    stand.create(witness.pod(stand, "after"))
    pods = ("before", "uplinked", "held", "meanwhile", "after")
    _running(stand, (*pods, witness.pod_of(stand, "job")))
    witness.saw(stand, *pods, "job")
    assert {name: restarts(stand, name) for name in pods} == dict.fromkeys(pods, 0)
    if not may_be_wiped:
        assert slices(stand) == known
    stand.until(lambda: slices(stand), "the devices are published")


@pytest.mark.usefixtures("_each_cdi_layout")
def test_after_a_reboot_pods_get_their_devices_again(stand: Case) -> None:
    stand.create(witness.pod(stand, "once", policy="Never"))
    stand.running("once")
    assert witness.unarmed(stand) == []
    stand.node.reboot()
    stand.api = stand.node.api.within(stand.namespace)
    stand.agent.start()
    for name in ("before", "uplinked"):
        # Until the kubelet has looked, the pod is told to run as it did before.
        stand.until(functools.partial(_noted_and_up, stand, name), f"pod {name} runs again")
    witness.saw(stand, "before", "uplinked")
    stand.phase("once", "Failed", "Succeeded", "Unknown")
    assert witness.notes(stand, "once") == []
    stand.create(witness.pod(stand, "after"))
    stand.running("after")


def _start(case: Case, names: Sequence[str]) -> None:
    """Start programs; the kubelet ends where it finds no runtime."""
    for name in sorted(names):
        case.agent.launch() if name == "agent" else case.node.parts[name].launch(case.node.spaces)
        if name == RUNTIME:
            case.node.parts[name].wait_ready()
    for name in names:
        case.node.parts[name].wait_ready()


def _noted_and_up(case: Case, name: str) -> bool:
    return witness.is_up(case, name) and bool(witness.notes(case, name))


def _running(case: Case, names: Sequence[str]) -> None:
    for name in names:
        case.until(functools.partial(witness.is_up, case, name), f"pod {name} runs")
