"""The limits on a hook's answer, and a process that is short of threads."""

import asyncio
import contextlib
import os
import threading
from dataclasses import replace

import pytest

from dragoman.aio.threads import DaemonThreads
from dragoman.plugins import Sections
from dragoman.plugins.hooks import PluginError, PluginTimeout
from dragoman_hookspecs import (
    ContainerEdits,
    Device,
    DeviceError,
    DeviceNode,
    Fault,
    InvalidConfig,
    Inventory,
    MetadataClaim,
    Mount,
    Prepared,
    Recovered,
    Recovery,
    WrittenMetadata,
)

MIB = 1 << 20
CLAIM = MetadataClaim(uid="uid-1", namespace="ns", name="claim")
LATIN_1 = os.fsdecode(b"caf\xe9")


def devices(count):
    return tuple(Device(name=f"d{n}", identity=f"tag:{n}") for n in range(count))


async def scan(make, listing):
    node = make(acme="plain")
    node.script("acme", "discover_devices", lambda _: listing)
    return await node.hooks.discover_devices("acme")


async def test_a_scan_with_too_many_devices_is_refused(make):
    with pytest.raises(PluginError, match=r"plugin acme .* has 65537 devices, and the limit is 65536"):
        await scan(make, Inventory(devices=devices(1) * 65_537))


@pytest.mark.parametrize(("count", "warnings"), [(4096, 0), (4097, 1)])
async def test_a_scan_with_many_devices_gets_a_warning(make, count, warnings):
    assert len((await scan(make, Inventory(devices=devices(count)))).warnings) == warnings


async def test_the_warnings_of_a_scan_are_cut_and_counted(make):
    warnings = (await scan(make, Inventory(devices=(), warnings=("x" * MIB, *map(str, range(19_999)))))).warnings
    assert (len(warnings), len(warnings[0])) == (1001, 4096)
    assert "19000 more" in warnings[-1]


async def test_text_that_is_not_utf_8_in_a_message_or_attribute_does_not_fail_the_scan(make):
    device = Device(name="d", identity="tag:d", unhealthy=LATIN_1, attributes={"model": LATIN_1})
    assert (await scan(make, Inventory(devices=(device,)))).devices[0].unhealthy == "caf?"


async def test_a_long_error_keeps_its_class_its_beginning_and_its_end(make, alloc):
    def fail(_):
        raise DeviceError(f"no card {'x' * MIB} insert one")

    node = make(acme="plain")
    node.script("acme", "setup_device", fail)
    with pytest.raises(DeviceError, match=r"^no card x.*x insert one \(plugin acme\)$") as raised:
        await node.hooks.setup_device("acme", alloc(), {})
    assert len(str(raised.value)) == 4096


async def test_only_the_first_errors_of_a_check_are_kept(make, alloc):
    node = make(acme="full")
    node.script("acme", "check_config", lambda _: InvalidConfig(Fault(f"k{n}", "is wrong") for n in range(1100)))
    refusal = await node.hooks.check_config("acme", alloc().device, alloc())
    assert str(refusal).endswith("k9: is wrong; and 1090 more")


async def test_new_state_past_the_limit_is_refused(make, record):
    node = make(acme="plain")
    node.script("acme", "detach_device", lambda _: {"dump": "x" * MIB})
    with pytest.raises(PluginError, match=r"plugin acme .* the limit is 1 MiB"):
        await node.hooks.detach_device("acme", record(), None)


async def test_stored_state_past_the_limit_can_be_recovered_detached_and_freed(make, record):
    stored = replace(record(), prepared=Prepared(state={"dump": "x" * 3 * MIB}))
    node = make(acme="plain")
    node.script("acme", "recover_devices", lambda _: [Recovered(outcome=Recovery.RESTORED, prepared=stored.prepared)])
    node.script("acme", "detach_device", lambda request: {**request.record.prepared.state, "gone": True})

    assert (await node.hooks.recover_devices("acme", [stored]))[0].prepared == stored.prepared
    assert (await node.hooks.detach_device("acme", stored, None))["gone"]
    await node.hooks.free_device("acme", stored)
    assert node.objects["acme"].calls[-1][0] == "free_device"


@pytest.mark.parametrize(
    ("edits", "place"),
    [
        (ContainerEdits(env={"": "x"}), "env"),
        (ContainerEdits(env={"A=B": "x"}), "env"),
        (ContainerEdits(env={"SERIAL": "S1\0"}), "env.SERIAL"),
        (ContainerEdits(env={"LONG": "x" * 128 * 1024}), "env.LONG"),
        (ContainerEdits(mounts=(Mount(host_path="", container_path="/x"),)), "mounts.0..host_path"),
        (ContainerEdits(mounts=(Mount(host_path="/x", container_path="/x\0"),)), "mounts.0..container_path"),
        (ContainerEdits(device_nodes=(DeviceNode(path=""),)), "device_nodes.0..path"),
        (ContainerEdits(device_nodes=(DeviceNode(path="/dev/x", permissions="rx"),)), "device_nodes.0..permissions"),
    ],
)
async def test_edits_that_a_runtime_would_refuse_name_the_plugin(make, edits, place):
    node = make(acme="files")
    node.script("acme", "write_metadata", lambda _: WrittenMetadata(edits={"net": edits}))
    with pytest.raises(PluginError, match=rf"plugin acme .* wrong result: edits.net.{place}:"):
        await node.hooks.write_metadata(CLAIM, [])


async def test_a_disabled_writer_is_asked_to_remove_its_files_but_cannot_keep_a_claim(make):
    node = make(acme="files", sections=Sections(others={"acme": {"enabled": False}}))
    node.script("acme", "remove_metadata", lambda _: 1 / 0)
    await node.hooks.remove_metadata(CLAIM.uid)
    assert [hook for hook, _ in node.objects["acme"].calls] == ["remove_metadata"]


async def test_a_manager_takes_no_claim_beside_a_recovery_that_has_timed_out(make, alloc, gate):
    node = make(acme="full", concurrent=2, recover_devices=0.05)
    node.script("acme", "recover_devices", gate)
    with pytest.raises(PluginTimeout):
        await node.hooks.recover_devices("acme", [], complete=True)
    with pytest.raises(PluginTimeout, match="takes no claims"):
        await node.hooks.plan_device("acme", alloc())


@contextlib.contextmanager
def no_new_threads():
    """No stack of this size can be mapped, so a thread fails to start as at a limit on process IDs."""
    usual = threading.stack_size(1 << 60)
    try:
        yield
    finally:
        threading.stack_size(usual)


async def test_calls_wait_for_the_end_of_a_shortage_of_threads(make, alloc):
    node, pool = make(acme="plain"), DaemonThreads("test", 1)
    with no_new_threads():
        calls = asyncio.gather(node.hooks.setup_device("acme", alloc(), {}), pool.run(lambda: 7))
        done, _ = await asyncio.wait([calls], timeout=0.05)
    assert not done
    assert await calls == [Prepared(), 7]
    pool.close()


async def test_a_long_shortage_of_threads_fails_the_call_with_that_cause(make, alloc):
    node = make(acme="plain", queue=0.5)
    with no_new_threads(), pytest.raises(PluginTimeout, match="cannot start a thread"):
        await node.hooks.setup_device("acme", alloc(), {})
