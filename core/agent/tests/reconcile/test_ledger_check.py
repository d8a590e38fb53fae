"""A starting agent compares its ledger with claims and pods before it assigns an address."""

import asyncio
import random
from dataclasses import replace

import pytest

from dragoman.reconcile.recovery.rebuild import CALL_TIMEOUT

from .addressworld import DEVICES, World

FIRST, SECOND, THIRD = (["192.0.2.1/24"], ["192.0.2.2/24"], ["192.0.2.3/24"])


@pytest.fixture
async def world(tmp_path):
    async with World(tmp_path) as made:
        yield made


@pytest.mark.parametrize("state", ["emptied", "copy"])
async def test_the_claim_of_a_running_pod_is_restored(world, state):
    world.back_up()
    await world.start("old", "dummy0")

    await world.restart(state)
    await world.start("new", "dummy1")

    assert world.in_pods() == world.in_ledger() == {"old": FIRST, "new": SECOND}
    assert world.check.problem() is None


@pytest.mark.parametrize("status", ["not written", "truncated", "unreadable"])
async def test_an_address_that_no_status_shows_is_kept_until_its_pod_ends(world, status):
    await world.start("old", "dummy0", reported=status != "not written")
    source = world.node.source
    (claim,) = (await source.of_node()).claims
    if status == "truncated":
        data = {key: value for key, value in claim.entries[0].data.items() if key != "addresses"}
        source.put(replace(claim, entries=(replace(claim.entries[0], data=data | {"truncated": ["addresses"]}),)))
    source.unreadable = {claim.name} if status == "unreadable" else set()

    await world.restart("emptied")
    await world.start("new", "dummy1")

    assert world.in_pods() == {"old": FIRST, "new": SECOND}
    if status != "unreadable":
        assert "default/old1-pod1" in world.check.problem().message
        assert [event.reason for event in world.node.events.events] == ["DeviceNotRecorded"]
    await world.stop("old")
    await world.start("last", "dummy2")
    assert (world.in_pods()["last"], world.check.problem()) == (FIRST, None)


@pytest.mark.parametrize(("has_ended", "address"), [(True, FIRST), (False, SECOND)])
async def test_such_an_address_is_freed_although_a_restarted_runtime_sends_no_stop_event(world, has_ended, address):
    await world.start("old", "dummy0", reported=False)
    await world.restart("emptied")
    background = [asyncio.create_task(work()) for work in world.node.engine.background()]
    if has_ended:
        _, sandbox = world.pods.pop("old")
        world.kernel.remove_namespace(sandbox.netns_path)

    await world.node.clock.advance(60)
    for task in background:
        task.cancel()
    await world.start("new", "dummy1")

    assert world.in_pods()["new"] == address
    assert (world.check.problem() is None) == has_ended


async def test_rows_of_claims_that_have_ended_since_the_copy_go_without_touching_a_device_in_use(world):
    await world.start("a", "dummy0")
    await world.start("b", "dummy1")
    world.back_up()
    await world.stop("a")
    await world.stop("b")
    await world.start("c", "dummy0")
    before = len(world.node.hooks.called("free_device"))

    await world.restart("copy")

    assert world.in_pods() == world.in_ledger() == {"c": FIRST}
    assert world.node.hooks.called("free_device")[before:] == ["dummy1"]


@pytest.mark.parametrize("device", ["dummy0", "dummy2"])
@pytest.mark.parametrize("overwritten", [False, True])
async def test_a_named_claim_that_was_prepared_again_since_the_copy_has_the_address_in_its_pod(
    world, device, overwritten
):
    await world.start("named", "dummy0", named=True)
    world.back_up()
    await world.stop("named")
    await world.start("other", "dummy1")
    await world.start("named", device, named=True)

    await world.restart("copy", checked=False)
    if overwritten and device == "dummy0":  # the API server refuses the status of a device that is not allocated
        await world.report()
    await world.check.run()
    await world.idle()

    assert world.in_pods() == world.in_ledger() == {"other": FIRST, "named": SECOND}


async def test_the_next_pod_of_a_named_claim_does_not_get_the_address_in_an_old_row(world):
    await world.start("named", "dummy0", named=True)
    world.back_up()
    await world.stop("named")
    await world.restart("copy")
    world.node.hooks.addresses.unrecorded = lambda: ["192.0.2.1"]  # as if another node had it by now
    await world.node.recover()

    await world.start("named", "dummy0", named=True)

    assert world.in_pods() == {"named": SECOND}


@pytest.mark.parametrize("named", [True, False])
async def test_without_the_api_server_an_old_address_goes_only_to_a_claim_that_cannot_have_a_new_pod(world, named):
    await world.start("db", "dummy0", named=named)
    claim, sandbox = world.pods.pop("db")
    world.kernel.remove_namespace(sandbox.netns_path)
    world.node.source.away = True
    await world.restart(checked=False)

    answer = await world.node.prepare(claim)

    assert ("the API server does not answer" in answer.error) is named
    assert bool(answer.devices) is not named


async def test_a_status_that_has_outlived_its_rows_restores_nothing(world):
    await world.start("finished", "dummy0")
    (claim,) = (await world.node.source.of_node()).claims
    await world.stop("finished")
    world.node.source.put(claim)

    await world.restart()

    assert world.in_ledger() == {}


async def test_without_the_api_server_pods_are_left_alone_and_a_new_one_waits(world):
    await world.start("old", "dummy0")
    world.node.source.away = True
    await world.restart(checked=False)
    checking = asyncio.create_task(world.check.run())
    await world.node.clock.advance(60)
    assert world.in_pods() == world.in_ledger() == {"old": FIRST}
    assert (len(await world.node.guards()), world.node.engine.rebuild.reason) == (1, "")

    world.node.source.away = False
    starting = asyncio.create_task(world.start("new", "dummy1", reported=False))
    await world.node.clock.settle()
    assert not starting.done()
    await world.node.clock.advance(5)

    await checking
    assert (await starting, world.in_pods()["new"]) == ("", SECOND)


async def test_a_prepare_that_cannot_wait_any_longer_names_the_cause(world):
    await world.restart(checked=False)
    starting = asyncio.create_task(world.start("new", "dummy0"))
    await world.node.clock.settle()
    await world.node.clock.advance(CALL_TIMEOUT)
    assert "waits for the runtime to list its sandboxes" in await starting


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(2))
async def test_no_address_is_doubled_or_lost_whatever_happens_to_the_state_folder(world, seed):
    dice = random.Random(seed)
    world.back_up()
    for _ in range(40):
        name, roll = dice.choice("abcd"), dice.random()
        if roll < 0.1:
            world.back_up()
        elif roll < 0.3:
            await world.restart(dice.choice(["kept", "emptied", "copy", "copy"]))
        elif name in world.pods:
            await world.stop(name)
        else:
            free = set(DEVICES) - {claim.results[0].device for claim, _ in world.pods.values()}
            await world.start(name, dice.choice(sorted(free)), named=name in "ab", reported=dice.random() < 0.7)
        addresses = [address for each in world.in_pods().values() for address in each]
        assert len(set(addresses)) == len(addresses) == len(world.pods)

    for name in list(world.pods):
        await world.stop(name)
    await world.node.engine.sweeper.sweep(at_once=True)
    for name, device in zip("abc", DEVICES, strict=False):
        await world.start(name, device)
    assert world.in_ledger() == {"a": FIRST, "b": SECOND, "c": THIRD}


async def test_a_row_of_an_earlier_release_gets_its_device_class(world):
    await world.start("old", "dummy0")
    (claim,) = (await world.node.source.of_node()).claims
    assert [row.device_class for row in world.node.ledger.allocations()] == [""]
    world.node.source.put(replace(claim, results=tuple(replace(each, device_class="fast") for each in claim.results)))

    await world.restart()

    assert [row.device_class for row in world.node.ledger.allocations()] == ["fast"]
    assert world.in_pods() == world.in_ledger() == {"old": FIRST}
