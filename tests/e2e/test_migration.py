"""The source and the target pod of a migration on one bridge, with the same MAC and addresses."""

import asyncio
import json
import socket
import subprocess

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.objects.addresses import address_pool
from tests.support.kubevirt import Namespace, take_link

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

MAC = "02:00:00:00:01:01"
ADDRESSES = ("192.0.2.9", "2001:db8::9")


def sh(commands, namespace=None):
    prefix = ["nsenter", f"--net={namespace}"] if namespace else []
    return subprocess.check_output([*prefix, "sh", "-ec", commands], text=True)


def sent(namespace):
    (link,) = json.loads(sh("ip -json -stats link show net1", namespace))
    return link["stats64"]["tx"]["packets"]


def answers(address):
    """Ask all ports for the address, and return whether a kernel then refuses a connection."""
    sh("ip neighbour flush dev br0")
    try:
        socket.create_connection((address, 9), timeout=0.2).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return True


async def start(harness, name):
    harness.start_pod(name, request=objects.request("net", "guests"))
    await harness.running(name)
    return harness.node.pods.netns(name)


async def with_source(make_harness):
    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    sh(f"ip link add br0 up address 02:00:00:00:00:01 type bridge mcast_snooping 0; ip link set {UPLINK} master br0")
    sh("ip address add 192.0.2.1/24 dev br0; ip address add 2001:db8::1/64 dev br0 nodad")
    await harness.start()
    parameters = {"podIfName": "net1", "mac": MAC, "addressFrom": {"pool": "lan"}, "ipamClaim": {"name": "web"}}
    head = {"apiVersion": "k8s.cni.cncf.io/v1alpha1", "kind": "IPAMClaim"}
    harness.apply(
        address_pool("lan", "192.0.2.0/24", "2001:db8::/64"),
        head | {"metadata": {"name": "web", "namespace": "default"}, "spec": {"network": "lan"}},
        objects.device_class("guests", objects.manager_is("bridge"), parameters | {"requestedAddresses": [*ADDRESSES]}),
    )
    await start(harness, "source")
    return harness


async def test_the_targets_kernel_sends_nothing_until_the_source_has_ended(make_harness):
    harness = await with_source(make_harness)
    target = await start(harness, "target")
    await eventually(lambda: all(map(answers, ADDRESSES)), "the source answers")
    shown = sh("ip address show net1 up", target)
    assert [each for each in (MAC, *ADDRESSES) if each not in shown] == []
    assert sent(target) == 0

    await harness.agent.kill()
    await harness.start()
    harness.delete_pod("source")
    await harness.ended("source")
    await eventually(lambda: all(map(answers, ADDRESSES)), "the target answers")
    assert "dragoman-mute" not in sh("nft list tables", target)


@pytest.mark.soak
async def test_a_guest_behind_the_targets_bridge_is_reached_while_the_source_still_runs(make_harness):
    harness = await with_source(make_harness)
    target = await start(harness, "target")
    sh("ip link set net1 down", harness.node.pods.netns("source"))
    harness.apply(objects.pod("guest"))
    await harness.running("guest")
    take_link(Namespace(target), "net1").start_guest(Namespace(harness.node.pods.netns("guest")))
    await eventually(lambda: answers(ADDRESSES[0]), "the guest answers")
    assert "dragoman-mute" in sh("nft list tables", target)


@pytest.mark.soak
async def test_a_link_that_cannot_be_muted_is_attached_with_a_warning(make_harness):
    harness = await with_source(make_harness)
    target = await start(harness, "target")
    table = sh("nft list tables arp", target).strip()
    owner = await asyncio.create_subprocess_exec("nsenter", f"--net={target}", "nft", "-i", stdin=subprocess.PIPE)
    try:
        owner.stdin.write(f"delete {table}\nadd {table} {{ flags owner; }}\n".encode())
        await eventually(lambda: "owner" in sh("nft list ruleset", target), "another program owns the table")
        sh("ip link delete net1", target)
        await harness.until(lambda: harness.events("target", "LinkNotMuted"), "the pod is warned")
        await eventually(lambda: "net1" in harness.pod_links("target"), "the link is back")
    finally:
        owner.stdin.close()
        await owner.wait()
