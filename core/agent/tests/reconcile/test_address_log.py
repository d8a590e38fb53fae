"""The log says who had an address: for each source, through changes of role, and after a crash at any commit."""

import itertools
import json
from dataclasses import replace

import pytest
from loguru import logger

from dragoman import logs
from dragoman.ledger.ledger import Ledger
from dragoman.model.claims.claim import Consumer
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman_hookspecs import (
    AddressRole,
    AssignedAddresses,
    Attached,
    DeviceError,
    Inventory,
    Metadata,
    NetworkData,
    Prepared,
    Verified,
)
from tests.fakes.hooks import FakeManager
from tests.fakes.node import devices

from .sandboxworld import prepared, run

MAC = "02:00:00:00:00:07"
LINK = Attached(interface="net1", mac=MAC, ips=("192.0.2.7/24",))
GETS, TAKES_OVER, LOSES = ((change, "192.0.2.7", "default/a-pod") for change in ("gets", "takes-over", "loses"))


@pytest.fixture
def records():
    """The log's records about addresses."""
    found = []
    sink = logger.add(
        lambda line: found.append(line.record), level="INFO", filter=lambda each: "change" in each["extra"]
    )
    yield found
    logger.remove(sink)


def changes(records):
    return [tuple(record["extra"][key] for key in ("change", "address", "pod")) for record in records]


@pytest.fixture
def manager():
    return FakeManager(inventory=Inventory(devices=devices("dummy0")), answers={"attach_device": lambda *_: LINK})


@pytest.fixture
async def node(node_of, manager):
    node = node_of(manager)
    await node.recover()
    await node.sandboxes.synchronize([])
    return node


async def start_pod(node):
    claim = await prepared(node)
    await run(node, sandbox := node.sandbox(claim))
    return claim, sandbox


async def restart(node, *sandboxes, **how):
    node = node.restart(**how)
    await node.recover()
    await node.sandboxes.synchronize(sandboxes)
    await node.clock.advance(1)
    return node


def set_addresses(node, **fields):
    (row,) = node.ledger.allocations()
    node.ledger.put_allocations([replace(row, addresses=AssignedAddresses(addresses=LINK.ips, **fields))])


@pytest.mark.parametrize("log_format", ["text", "json"])
async def test_a_line_has_the_address_the_mac_and_the_pod_in_each_format(node, records, log_format):
    await start_pod(node)

    expected = {
        "address": "192.0.2.7",
        "mac": MAC,
        "namespace": "default",
        "pod": "default/a-pod",
        "podUID": "a-pod-uid",
    }
    if log_format == "json":
        assert (expected | {"level": "info"}).items() <= json.loads(logs._json(records[0])).items()
    else:
        assert {"INFO", *(f"{key}={value}" for key, value in expected.items())} <= set(logs._text(records[0]).split())


async def test_a_pods_life_is_two_lines_whatever_restarts_and_leaves_nothing_stored(node, records):
    claim, sandbox = await start_pod(node)
    node = await restart(node, sandbox)
    assert changes(records) == [GETS]

    await node.sandboxes.stop_sandbox(sandbox, 1)
    assert await node.unprepare(claim) == ""

    assert changes(records) == [GETS, LOSES]
    assert not any("before this agent" in record["message"] for record in records)
    assert not any(claim.uid in key for key in node.ledger.meta_under(""))


async def test_a_new_lease_and_an_autoconfigured_address_are_logged(node, manager, records):
    claim, _ = await start_pod(node)
    renewed = replace(LINK, ips=("192.0.2.8/24",), autoconfigured=("2001:db8::7/64",))
    manager.answers["verify_devices"] = lambda asked: [Verified(attached=renewed) for _ in asked]

    worker = node.engine.workers[claim.uid]
    worker.observer.mark_suspect(node.ledger.allocations()[0].key)
    await worker.request()

    assert [line[:2] for line in changes(records)[1:]] == [LOSES[:2], ("gets", "192.0.2.8"), ("gets", "2001:db8::7")]


async def test_a_link_whose_detach_fails_has_not_lost_its_address(node, records):
    claim, sandbox = await start_pod(node)
    node.hooks.fail("detach_device", DeviceError("busy"))

    await node.sandboxes.stop_sandbox(sandbox, 1)
    assert changes(records) == [GETS]
    assert await node.unprepare(claim) == ""
    assert changes(records) == [GETS, LOSES]


async def test_a_reboot_ends_an_address_with_a_late_line(node, records):
    await start_pod(node)
    await restart(node, boot="b2")

    assert changes(records) == [GETS, LOSES]
    assert records[1]["message"].endswith("(before this agent started)")


async def test_a_full_disk_costs_no_line(node, records):
    claim, _ = await start_pod(node)
    set_addresses(node, role=AddressRole.STANDBY)
    node.is_disk_full = True

    for _ in range(2):
        node.engine.address_log.update(claim.uid)

    assert changes(records) == [GETS, LOSES]


class Killed(BaseException):
    pass


@pytest.mark.parametrize("point", range(8))
async def test_a_kill_at_any_commit_and_then_the_end_of_the_claim_loses_no_line(node, records, tmp_path, point):
    """Two changes have two commits each, and a kill comes before or after one."""
    await start_pod(node)
    (row,), (attachment,) = node.ledger.allocations(), node.ledger.attachments()
    records.clear()
    commits = itertools.count()

    def kill(label):
        if "_meta" in label and next(commits) == point:
            raise Killed

    ledger = Ledger.open(tmp_path / "killed", "b1", kill)
    ledger.begin_rebuild()
    ledger.restore([row], [attachment])
    ledger.finish_rebuild()
    log = AddressLog(ledger, lambda _: ())

    def live():
        log.update(row.claim.uid)
        ledger.put_attachments([replace(attachment, attached=replace(LINK, ips=()))])
        log.update(row.claim.uid)

    with pytest.raises(Killed):
        live()
    ledger.close()

    ledger = Ledger.open(tmp_path / "killed", "b1")
    log = AddressLog(ledger, lambda _: ())
    log.update(row.claim.uid)
    ledger.put_attachments([replace(attachment, attached=replace(LINK, ips=()))])
    log.update(row.claim.uid)
    ledger.close()

    assert [line for line, _ in itertools.groupby(changes(records))] == [GETS, LOSES]


async def test_a_claim_that_an_earlier_release_has_freed_loses_its_address_at_the_next_start(
    node, records, monkeypatch
):
    claim, sandbox = await start_pod(node)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(AddressLog, "update", lambda *_: None)
        await node.sandboxes.stop_sandbox(sandbox, 1)
        await node.unprepare(claim)

    await restart(node)

    assert changes(records) == [GETS, LOSES]


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        ("standby standby", []),
        ("standby active", [TAKES_OVER]),
        ("active standby active", [GETS, LOSES, TAKES_OVER]),
        ("active unconfirmed active", [GETS, LOSES, GETS]),
        ("active unconfirmed standby", [GETS, LOSES]),
    ],
)
async def test_only_an_active_link_has_its_address(node, records, roles, expected):
    claim, _ = await start_pod(node)
    (attachment,) = node.ledger.attachments()
    node.ledger.put_attachments([replace(attachment, attached=replace(LINK, ips=()))])
    node.engine.address_log.update(claim.uid)
    node.ledger.put_attachments([attachment])
    records.clear()

    for role in roles.split():
        set_addresses(node, role=AddressRole(role), shared=role != "active")
        AddressLog(node.ledger, lambda _: ()).update(claim.uid)  # as after a restart

    assert changes(records) == expected


async def test_the_target_of_a_migration_takes_its_address_over_once(node, records):
    claim, _ = await start_pod(node)
    (attachment,) = node.ledger.attachments()
    node.ledger.put_attachments([replace(attachment, attached=replace(LINK, ips=()))])
    log = node.engine.address_log
    log.update(claim.uid)
    records.clear()

    set_addresses(node, shared=True)
    node.ledger.put_attachments([attachment])
    log.update(claim.uid)
    assert changes(records) == []

    log.took_over(node.ledger.allocations()[0])
    AddressLog(node.ledger, lambda _: ()).took_over(node.ledger.allocations()[0])
    assert changes(records) == [TAKES_OVER]


@pytest.mark.parametrize("is_for_group", [False, True])
async def test_a_device_under_vfio_has_what_its_manager_reports(node, manager, records, is_for_group):
    manager.answers["setup_device"] = lambda *_: Prepared(state={}, target=None)
    manager.answers["device_metadata"] = lambda _: Metadata(
        network_data=NetworkData(hardware_address=MAC, ips=LINK.ips)
    )
    group = {"reserved_for": (Consumer(resource="podgroups", name="g", uid="g-uid"),)} if is_for_group else {}
    claim = await prepared(node, **group)
    node.source.pods["a-pod"] = {claim.name}
    await run(node, sandbox := node.sandbox(claim))
    await node.clock.advance(1)
    node = await restart(node, sandbox)
    assert (changes(records), records[0]["extra"]["mac"]) == ([GETS], MAC)

    await node.sandboxes.stop_sandbox(sandbox, 1)
    await node.unprepare(claim)
    assert changes(records) == [GETS, LOSES]
