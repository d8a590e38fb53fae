import asyncio
import socket
from pathlib import Path
from typing import Any

import pytest

from dragoman.kubelet._proto import registration_pb2 as messages
from dragoman.kubelet.registration import HOLD_SECONDS, RegistrationState, Retry
from tests.fakes.clock import VirtualClock

QUICK = Retry(interval=0.001, timeout=0.05, attempts=3)


async def get_info(rig: Any, authority: str = "localhost") -> Any:
    return await rig.call(rig.registration, messages, "Registration.GetInfo", messages.InfoRequest(), authority)


async def notify(rig: Any, registered: bool, error: str = "") -> None:
    status = messages.RegistrationStatus(plugin_registered=registered, error=error)
    await rig.call(rig.registration, messages, "Registration.NotifyRegistrationStatus", status)


def sockets_below(root: Path) -> list[str]:
    return sorted(path.name for path in root.rglob("*.sock"))


def inode(path: Path) -> int:
    """Tell a file from others at its place: a link keeps its number, which would else be given to the next one."""
    number = path.stat().st_ino
    kept = path.parents[1] / f"inode-{number}"
    if not kept.exists():
        kept.hardlink_to(path)
    return number


async def announced(driver_plugin: Any, attempt: int = 1) -> RegistrationState:
    state: RegistrationState = await driver_plugin.registration.wait(lambda state: state.attempts == attempt)
    return state


async def registered(driver_plugin: Any) -> RegistrationState:
    state: RegistrationState = await driver_plugin.registration.wait(lambda state: state.registered)
    return state


async def deregistered(driver_plugin: Any) -> RegistrationState:
    state: RegistrationState = await driver_plugin.registration.wait(lambda state: not state.registered)
    return state


async def used_up(driver_plugin: Any) -> RegistrationState:
    state: RegistrationState = await driver_plugin.registration.wait(lambda state: "used up" in state.reason)
    return state


@pytest.mark.parametrize("form", ["localhost", "percent-encoded path"])
async def test_get_info_returns_name_socket_and_services_under_either_authority(rig: Any, form: str) -> None:
    async with rig.serving() as driver_plugin:
        driver_plugin.register()
        await announced(driver_plugin)
        authority = form if form == "localhost" else str(rig.registration).replace("/", "%2F")
        info = await get_info(rig, authority)
    assert (info.type, info.name, info.endpoint) == ("DRAPlugin", "nic.example.com", str(rig.dra))
    assert list(info.supported_versions) == [
        "v1.DRAPlugin",
        "v1.DRAResourceHealth",
        "v1alpha1.DRAResourceHealth",
    ]


async def test_dra_socket_listens_before_the_registration_socket_appears(rig: Any) -> None:
    async with rig.serving() as driver_plugin:
        assert rig.dra.is_socket()
        assert not rig.registration.exists()
        driver_plugin.register()
        await announced(driver_plugin)
        assert rig.registration.is_socket()


async def test_it_is_ready_only_once_the_kubelet_accepts(rig: Any) -> None:
    async with rig.serving() as driver_plugin:
        assert driver_plugin.registration.value.reason == "not announced to the kubelet yet"
        driver_plugin.register()
        waiting = await announced(driver_plugin)
        assert not waiting.registered
        assert waiting.reason == "attempt 1 of 10: no answer from the kubelet yet"
        await get_info(rig)
        await notify(rig, registered=True)
        assert driver_plugin.registration.value == RegistrationState(
            registered=True, attempts=1, asked=1, accepted=1, reason=""
        )


async def test_a_kubelet_that_restarts_registers_the_same_socket_again(rig: Any) -> None:
    async with rig.serving() as driver_plugin:
        driver_plugin.register()
        await announced(driver_plugin)
        before = inode(rig.registration)
        for _ in range(3):
            await get_info(rig)
            await notify(rig, registered=True)
        assert driver_plugin.registration.value.registered
        assert inode(rig.registration) == before


async def test_an_attempt_without_answer_ends_at_its_time_out_and_the_socket_returns_after_the_interval(
    rig: Any,
) -> None:
    clock = VirtualClock()
    driver_plugin = rig.driver_plugin(clock, Retry(interval=1, timeout=5, attempts=10))
    await driver_plugin.serve()
    driver_plugin.register()
    await clock.advance(4.9)
    first = inode(rig.registration)
    assert driver_plugin.registration.value.attempts == 1
    await clock.advance(0.1)
    while rig.registration.exists():
        await clock.settle()
    await clock.advance(0.9)
    assert not rig.registration.exists()
    while driver_plugin.registration.value.attempts == 1:
        await clock.advance(0.1)
    await clock.settle()
    assert inode(rig.registration) != first
    await driver_plugin.stop()


async def test_a_kubelet_that_has_asked_gets_the_full_time_to_decide(rig: Any) -> None:
    clock = VirtualClock()
    driver_plugin = rig.driver_plugin(clock, Retry(interval=1, timeout=5, attempts=2))
    await driver_plugin.serve()
    driver_plugin.register()
    await clock.advance(4)
    await get_info(rig)
    await clock.advance(4)
    assert driver_plugin.registration.value.attempts == 1
    await notify(rig, registered=True)
    assert driver_plugin.registration.value.registered
    await driver_plugin.stop()


async def test_a_rejection_recreates_the_socket_and_its_reason_stays_until_accepted(rig: Any, real_clock: Any) -> None:
    driver_plugin = rig.driver_plugin(real_clock, Retry(interval=0, timeout=60, attempts=10))
    await driver_plugin.serve()
    driver_plugin.register()
    await announced(driver_plugin)
    first = inode(rig.registration)
    await notify(rig, registered=False, error="no such type")
    await announced(driver_plugin, 2)
    await driver_plugin.registration.wait(lambda _state: rig.registration.exists())
    assert inode(rig.registration) != first
    await notify(rig, registered=True)
    assert (await registered(driver_plugin)).attempts == 2
    await driver_plugin.stop()


async def test_a_no_after_a_yes_starts_a_new_round(rig: Any, real_clock: Any) -> None:
    driver_plugin = rig.driver_plugin(real_clock, Retry(interval=0, timeout=60, attempts=10))
    await driver_plugin.serve()
    driver_plugin.register()
    await announced(driver_plugin)
    await notify(rig, registered=True)
    first = inode(rig.registration)
    seen = asyncio.create_task(deregistered(driver_plugin))
    await notify(rig, registered=False, error="already registered")
    assert (await seen).reason == "the kubelet refused: already registered"
    await driver_plugin.registration.wait(lambda state: state.reason.startswith("attempt 1 of 10"))
    await get_info(rig)
    assert inode(rig.registration) != first
    await driver_plugin.stop()


async def test_used_up_attempts_leave_it_up_with_a_reason_and_the_kubelet_can_still_come(
    rig: Any, real_clock: Any
) -> None:
    driver_plugin = rig.driver_plugin(real_clock, QUICK)
    await driver_plugin.serve()
    driver_plugin.register()
    state = await used_up(driver_plugin)
    assert (state.registered, state.attempts) == (False, 3)
    assert state.reason == "3 attempts used up; attempt 3 of 3: no answer from the kubelet yet; waiting for the kubelet"
    await notify(rig, registered=True)
    assert (await registered(driver_plugin)).reason == ""
    await driver_plugin.stop()


async def test_after_used_up_attempts_a_call_of_the_kubelet_starts_a_new_round(rig: Any, real_clock: Any) -> None:
    driver_plugin = rig.driver_plugin(real_clock, QUICK)
    await driver_plugin.serve()
    driver_plugin.register()
    await used_up(driver_plugin)
    begun = asyncio.create_task(announced(driver_plugin, 1))  # the attempt may be over before the answer is here
    await get_info(rig)
    await begun
    await driver_plugin.stop()


async def test_after_used_up_attempts_a_change_in_the_folder_starts_a_new_round(rig: Any, real_clock: Any) -> None:
    driver_plugin = rig.driver_plugin(real_clock, QUICK)
    await driver_plugin.serve()
    driver_plugin.register()
    await used_up(driver_plugin)
    (rig.registration.parent / "another-driver").write_text("")
    await announced(driver_plugin, 1)
    await driver_plugin.stop()


@pytest.mark.parametrize("loss", ["socket", "folder"])
async def test_a_wiped_registry_brings_the_socket_back_and_registers_again(rig: Any, loss: str) -> None:
    clock = VirtualClock()
    driver_plugin = rig.driver_plugin(clock)
    await driver_plugin.serve()
    driver_plugin.register()
    await clock.settle()
    await notify(rig, registered=True)
    rig.registration.unlink()
    if loss == "folder":
        rig.registration.parent.rmdir()
    await clock.advance(1)
    assert driver_plugin.registration.value.attempts == 1
    assert not driver_plugin.registration.value.registered
    await notify(rig, registered=True)
    assert driver_plugin.registration.value.registered
    await driver_plugin.stop()


async def test_the_socket_of_a_dead_agent_is_replaced(rig: Any) -> None:
    rig.registration.parent.mkdir()
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(rig.registration))
    async with rig.serving() as driver_plugin:
        driver_plugin.register()
        await announced(driver_plugin)
        assert (await get_info(rig)).name == "nic.example.com"


async def test_a_registry_that_cannot_be_written_is_reported_as_the_reason_and_retried(
    rig: Any, root: Path, real_clock: Any
) -> None:
    blocked = root / "plugins_registry"
    blocked.write_text("not a folder")
    driver_plugin = rig.driver_plugin(real_clock, Retry(interval=0.001, timeout=60, attempts=3))
    await driver_plugin.serve()
    driver_plugin.register()
    assert str(blocked) in (await used_up(driver_plugin)).reason
    blocked.unlink()
    await driver_plugin.registration.wait(
        lambda state: state.reason == "attempt 1 of 3: no answer from the kubelet yet"
    )
    await get_info(rig)
    await driver_plugin.stop()


async def test_two_agents_of_a_rolling_update_have_their_own_sockets(rig: Any, root: Path, real_clock: Any) -> None:
    driver_plugins = [rig.driver_plugin(real_clock, pod_uid=uid) for uid in ("uid-a", "uid-b")]
    for driver_plugin in driver_plugins:
        await driver_plugin.serve()
        driver_plugin.register()
        await announced(driver_plugin)
    sockets = sockets_below(root)
    assert sockets == [
        "dra-uid-a.sock",
        "dra-uid-b.sock",
        "nic.example.com-uid-a-reg.sock",
        "nic.example.com-uid-b-reg.sock",
    ]
    await driver_plugins[0].stop()
    assert sockets_below(root) == sockets[1::2]
    await driver_plugins[1].stop()


def leave_dead_socket(path: Path) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with socket.socket(socket.AF_UNIX) as dead:
        dead.bind(str(path))


async def test_a_registration_at_a_new_path_counts_at_once(rig: Any) -> None:
    clock = VirtualClock()
    async with rig.serving(clock=clock) as driver_plugin:
        waiting = asyncio.create_task(driver_plugin.wait_registered())
        driver_plugin.register()
        await announced(driver_plugin)
        assert not waiting.done()

        await notify(rig, registered=True)
        await clock.settle()
        assert waiting.done()


@pytest.mark.parametrize("registrations", [1, 2])
async def test_after_a_power_cut_the_last_registration_must_hold(rig: Any, registrations: int) -> None:
    leave_dead_socket(rig.registration)
    clock = VirtualClock()
    async with rig.serving(clock=clock) as driver_plugin:
        waiting = asyncio.create_task(driver_plugin.wait_registered())
        driver_plugin.register()
        await announced(driver_plugin)

        for _ in range(registrations):
            await notify(rig, registered=True)
            await clock.settle()
            await clock.advance(HOLD_SECONDS - 0.1)
            assert not waiting.done()

        await clock.advance(0.2)
        assert waiting.done()
