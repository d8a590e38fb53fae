"""Today's agent and plugins continue from the state folder of each release; ``recorders/`` says what is in it."""

import json
import socket
import sqlite3
import subprocess
import time
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path

import msgspec
import pytest

import dragoman_bridge
import dragoman_macvlan
import dragoman_netdev
import dragoman_sriov
from dragoman.cli import descriptors
from dragoman.ledger.last_inventory import LastInventory
from dragoman.model.claims import parameters
from dragoman.reload.fragments import saved
from dragoman.settings.last_good import LocalLayers
from dragoman.settings.loading import Source
from dragoman.upgrade.attempts import Attempts
from dragoman_addresses import cni_provider
from dragoman_hookspecs import HostPaths, RecoverAddresses, Verified
from dragoman_kit import schema
from dragoman_metadata.reader import read_file
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, context
from dragoman_testkit.contract.addresses import RunningProvider
from dragoman_testkit.sriov import SimulatedCard
from tests.compat.stored import (
    NETWORKS,
    NODES_WITH_OBJECTS,
    RELEASES,
    SINCE_0_1_1,
    SINCE_0_1_2,
    WITH_OPTIONS,
    descriptor,
    edited_copy,
    opened,
    records,
)
from tests.support.iproute import ip

_ETH_P_IP = 0x0800


def assert_includes(now, was):
    """Compare JSON values. An object may have gained keys."""
    if isinstance(was, dict):
        for key, value in was.items():
            assert_includes(now[key], value)
    elif isinstance(was, list):
        for pair in zip(now, was, strict=True):
            assert_includes(*pair)
    else:
        assert now == was


@pytest.fixture
def pod():
    with netns.private_host(), netns.pod() as created:
        yield created


@pytest.mark.parametrize(
    ("file", "counts"),
    [
        pytest.param(each.node, (each.devices, each.links), id=f"{each}-node")
        for each in NODES_WITH_OBJECTS + WITH_OPTIONS
    ]
    + [pytest.param(each.cards, (4, 3), id=f"{each}-cards") for each in RELEASES]
    + [pytest.param(each.path("bond.db"), (3, 3), id=f"{each}-bond") for each in SINCE_0_1_2],
)
def test_the_ledger_opens_whole(file, counts):
    query = "SELECT claim_uid, request, document FROM "
    with closing(sqlite3.connect(f"file:{file}?immutable=1", uri=True)) as database:
        meta = dict(database.execute("SELECT key, value FROM meta"))
        allocated, attached = (
            {(uid, request): json.loads(text) for uid, request, text in database.execute(query + table)}
            for table in ("allocations", "attachments")
        )

    with opened(file) as ledger:
        assert (ledger.rebuilt, len(ledger.allocations()), len(ledger.attachments())) == (False, *counts)
        for row in ledger.allocations():
            was = allocated[row.claim.uid, row.key.request]
            assert row.device_class == was.get("device_class", "")
            assert row.allocation_digest == was.get("allocation_digest", "")
            assert msgspec.to_builtins(row.lost_from) == was.get("lost_from")
            assert list(row.joined_requests) == was.get("joined_requests", [])
            for field in ("safeguards", "addresses", "conflicts", "admitted_pods", "allocated_network"):
                assert_includes(json.loads(msgspec.json.encode(getattr(row, field))), was.get(field) or {})
            link = (was["prepared"]["target"] or {}).get("link", {})
            assert row.created_in_pod == link.get("created_in_pod", False)
            assert list(getattr(row.target, "redundant_ports", ())) == link.get("redundant_ports", [])
            assert (row.parameters, row.plan) == (was["parameters"], was["plan"])
            assert (row.prepared.state, row.device.private) == (was["prepared"]["state"], was["device"]["private"])
            parameters.decode(row.parameters, descriptor(row).parameters)
            devices = LastInventory(ledger.meta, ledger.set_meta).load(row.manager).devices
            assert len(devices) == len(json.loads(meta[f"devices of {row.manager}"])["devices"])
        for row in ledger.attachments():
            was = attached[row.key.allocation.claim_uid, row.key.allocation.request]
            assert row.pod_labels == was.get("pod_labels", {})
            for plan, wanted in zip(row.link_plans, was.get("link_plans", ()), strict=True):
                assert msgspec.to_builtins(plan).items() >= wanted.items()
            assert (row.snapshot, row.attached.state) == (was["snapshot"], was["attached"]["state"])


def test_the_metadata_files_are_read(stored):
    for record in (each for each in records(stored.node).values() if each.attached):
        name = f"{record.allocation.claim_uid}/{record.allocation.request}.json"
        [request] = read_file(stored.path(f"state/plugins/metadata/claims/{name}")).requests
        assert tuple(request.devices[0].network_data.ips) == record.attached.ips


def test_the_cni_journal_leads_to_a_del_with_what_add_got(stored, tmp_path):
    binary = tmp_path / "ipam"
    binary.write_text('#!/bin/sh\n{ echo "$CNI_COMMAND $CNI_CONTAINERID $CNI_IFNAME"; cat; } > "$0.log"\n')
    binary.chmod(0o755)
    file, entry = edited_copy(stored, "addresses", "cni/*", tmp_path, lambda entry: entry.update(binary=str(binary)))

    provider = RunningProvider(cni_provider, context(tmp_path), cni_provider.settings(), "storage")
    provider.call("recover_addresses", RecoverAddresses(leases=(), cluster=None))

    call, config = (tmp_path / "ipam.log").read_text().split("\n", 1)
    assert (call, json.loads(config), file.exists()) == (f"DEL {file.stem} net1", entry["config"], False)


@pytest.mark.kernel
def test_a_host_nic_returns_with_what_its_snapshot_holds(stored, pod, tmp_path):
    record = replace(records(stored.node)["nic"], netns=pod.netns)
    link = f"index {record.snapshot['ifindex']} address {record.attached.mac} mtu 1300 netns {pod.netns.path}"
    ip("link add wire index 100 up type veth peer name net1 " + link)

    bench = Bench.of(dragoman_netdev.plugin, dragoman_netdev.plugin.settings(), tmp_path, 30)
    bench.free(bench.detach(record, pod.netns))

    host = ip("address show spare0", "route show table all", "rule show", "neighbour show nud permanent")
    for line in (
        "mtu 1400",
        "inet 198.18.0.1/24",
        "inet6 2001:db8:1::1/64",
        "198.19.0.0/24 via 198.18.0.2 dev spare0 metric 7",
        "198.19.1.0/24 via 198.18.0.2 dev spare0 table 100",
        "from 198.18.0.1 lookup 100",
        "198.18.0.9 dev spare0 lladdr 02:00:00:00:00:09",
    ):
        assert line in host


@pytest.mark.kernel
@pytest.mark.parametrize("stored", RELEASES + NETWORKS, ids=str)
def test_a_dhcp_lease_is_renewed_and_released(stored, pod, tmp_path):
    record = replace(records(stored.node)["leased" if stored in NETWORKS else "dhcp"], netns=pod.netns)
    was, now = record.snapshot, time.monotonic()
    ip(
        "link add uplink0 index 100 up type veth peer name wire index 101",
        "link set wire up",
        f"link add net1 index {was['ifindex']} link uplink0 address {was['mac']} type macvlan",
        f"link set net1 alias {was['alias']} netns {pod.netns.path}",
    )
    with pod.entered():
        ip("link set net1 up", "address add 192.0.2.50/24 dev net1")

    def make_due(entry):
        entry["link"]["target"] = {"path": pod.netns.path, "cookie": pod.netns.cookie}
        entry["lease"].update(renew_at=now, rebind_at=now + 600, expires_at=now + 900)

    file, entry = edited_copy(stored, "macvlan", "dhcp-leases/*", tmp_path, make_due)
    bench = Bench.of(dragoman_macvlan.plugin, dragoman_macvlan.plugin.settings(), tmp_path, 30)
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as wire:
        wire.bind(("wire", _ETH_P_IP))
        wire.settimeout(30)

        def wait_for_message(message_type):
            """RFC 2132: option 53 is the type, 3 a request and 7 a release."""
            wanted = bytes([53, 1, message_type]), entry["link"]["client_id"].encode(), socket.inet_aton("192.0.2.50")
            while not all(map(wire.recv(2048).__contains__, wanted)):
                pass

        bench.recover(record)
        wait_for_message(3)
        bench.free(bench.detach(record, pod.netns))
        wait_for_message(7)
    assert not file.exists()


@pytest.mark.kernel
@pytest.mark.parametrize("stored", RELEASES, ids=str)
@pytest.mark.parametrize(("name", "index", "vlan", "driver"), [("link", 0, 100, "igbvf"), ("vfio", 1, 200, "vfio-pci")])
def test_a_vf_is_recovered_after_a_reboot_and_freed(stored, tmp_path, name, index, vlan, driver):
    record = replace(records(stored.cards)[name], snapshot=None, attached=None, netns=None)
    with netns.private_host(), SimulatedCard(tmp_path / "sys") as card:
        manager = replace(dragoman_sriov.plugin, create=partial(dragoman_sriov.Sriov, kernel=card))
        bench = Bench.of(manager, manager.settings(), tmp_path, 30, host=HostPaths(sys=card.sys))

        def state():
            return card.settings(index).vlan, (card.path(index) / "driver").resolve().name

        record = replace(record, prepared=bench.recover(record)[0].prepared)
        assert (state(), bench.verify(record)) == ((vlan, driver), [Verified()])
        bench.free(record)
        assert (state(), card.has_admin_mac(index)) == ((0, "igbvf"), False)


@pytest.mark.kernel
@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_a_bridge_port_is_recreated_as_it_was_after_a_reboot_and_freed(stored, pod, tmp_path):
    was, plugin = records(stored.node)["bridge"], dragoman_bridge.plugin
    ours = replace(context(tmp_path), node_name="sandbox", driver_name="net.dragoman.dev")
    bench = Bench(plugin.create(ours, plugin.settings()), 30)

    record = replace(was, snapshot=None, attached=None, netns=None)
    record = bench.attach(replace(record, prepared=bench.recover(record)[0].prepared), pod.netns)

    assert (record.attached.mac, record.attached.ips) == (was.attached.mac, ("198.18.3.2/24",))
    # The next agent finds the links of running pods by this tag.
    assert record.prepared.target.identity == was.prepared.target.identity
    assert "inet 198.18.3.1/24" in ip("address show local0")
    [port] = json.loads(subprocess.check_output(["ip", "-json", "-details", "link", "show", "master", "local0"]))
    assert [port["linkinfo"]["info_slave_data"][key] for key in ("hairpin", "isolated")] == [True, True]
    bench.free(bench.detach(record, pod.netns))
    assert "local0" not in ip("link show")


@pytest.mark.kernel
@pytest.mark.parametrize("stored", SINCE_0_1_2, ids=str)
@pytest.mark.parametrize(("same_boot", "missed"), [(True, {"uplinked", "bare"}), (False, {"uplinked"})])
def test_a_bridge_of_the_node_that_is_gone_is_not_replaced(stored, tmp_path, same_boot, missed):
    def set_boot(entry):
        this = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
        entry["boot_id"] = this if same_boot else "another"

    edited_copy(stored, "bridge", "node-bridges/bare", tmp_path, set_boot)
    plugin, entries = dragoman_bridge.plugin, [{"name": name, "create": True} for name in ("uplinked", "bare")]
    with netns.private_host():
        devices = Bench.of(plugin, schema.decode(plugin.settings, {"bridges": entries}), tmp_path, 30).scan().devices

    assert {each.attributes["entry"] for each in devices if "is gone" in each.unhealthy} == missed


@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_the_last_good_settings_replace_a_broken_file(stored, tmp_path):
    main = tmp_path / "settings.yaml"
    main.write_text("nodeName: [")
    good = json.loads(stored.path("state/last-good-settings.json").read_text()) | {"main": str(main)}
    (tmp_path / "last-good-settings.json").write_text(json.dumps(good))

    layers = LocalLayers(Source(main, environ={"DRAGOMAN_PATHS__STATE_DIR": str(tmp_path)}))

    settings = layers.load().settings
    assert (settings.node, settings.plugin_configs) == ("sandbox", good["files"]["pluginConfigs"])
    assert layers.last_good.working == good["working"]


@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_the_saved_fragments_are_read(stored):
    body = stored.one("ConfigFragment")
    [fragment] = saved.read(stored.path("state"), descriptors.find())
    assert (fragment.name, fragment.faults) == (body["metadata"]["name"], ())
    sections = body["spec"]["spec"]["deviceManagerConfigs"].values()
    wanted = [entry for section in sections for entries in section.values() for entry in entries]
    for entry, raw in zip(fragment.entries, wanted, strict=True):
        assert entry.raw.items() >= raw.items()


@pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)
def test_a_failed_takeover_is_remembered(stored):
    file = stored.path("takeover.json")
    failure = Attempts(file.parent).last(json.loads(file.read_text())["agent"])
    assert (failure.count, failure.cause.startswith("it exited")) == (1, True)
