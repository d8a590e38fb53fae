"""A kernel that lacks options, because their modules cannot be loaded."""

import contextlib
import logging
import platform
import re
import subprocess
from ipaddress import ip_address
from pathlib import Path

import pytest

from dragoman_bridge import _spoof_check
from dragoman_hookspecs import DeviceError, RateLimit
from dragoman_kit.netlink import Netlink, step
from dragoman_kit.pod import _shaping
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.kernel import KernelSupport
from dragoman_policy._settings import PolicySettings
from dragoman_policy._source_check import kernel as source_check
from dragoman_testkit import netns, objects
from tests.e2e.netfilter import SYSCTLS, nft, source_seen
from tests.e2e.setups import bridged
from tests.lab import hardware
from tests.lab.bond import bonded
from tests.lab.features import EGRESS_HOOK
from tests.lab.node import eventually
from tests.policy.kernels import install_nft

pytestmark = pytest.mark.extended


@contextlib.asynccontextmanager
async def without(module):
    """Hide a module's file, and unload it with the modules that use it."""
    folder = Path("/lib/modules", platform.release())
    files = [folder / line.partition(":")[0] for line in (folder / "modules.dep").read_text().splitlines()]
    file = next((file for file in files if file.name.startswith(f"{module}.ko")), None)
    if file is None:
        pytest.skip(f"this kernel has no module {module}")
    if is_permanent(module):
        pytest.skip(f"an earlier test has loaded {module}, which cannot be unloaded; run this file alone")
    hidden = file.rename(file.with_suffix(".hidden"))
    try:
        # An earlier test's namespace may hold it for a moment.
        await eventually(lambda: unload(module), f"{module} is unloaded")
        yield
    finally:
        hidden.rename(file)


def is_permanent(module):
    return re.search(rf"^{module} .*\[permanent]", Path("/proc/modules").read_text(), re.MULTILINE)


def unload(module):
    loaded = Path("/sys/module", module)
    for user in loaded.glob("holders/*"):
        unload(user.name)
    subprocess.run(["rmmod", module], capture_output=True, check=False)
    return not loaded.exists()


def findings(program="nft"):
    kernel = KernelSupport(PolicySettings(nft=program), logging.getLogger())
    with contextlib.suppress(DeviceError):
        kernel.probe()
    return [problem.message for problem in kernel.problems()]


def test_debians_kernel_lacks_nothing_for_policy():
    assert findings() == []


@pytest.mark.parametrize(
    ("module", "option"),
    [
        ("nft_fib_inet", "NFT_FIB_INET"),
        ("nft_objref", "NFT_OBJREF"),
        ("nft_ct", "NFT_CT"),
        ("nf_tables", "NF_TABLES_INET"),
    ],
)
async def test_policy_names_a_missing_part_of_nftables_as_it_does_with_the_stand_in(tmp_path, module, option):
    nft("flush ruleset")
    async with without(module):
        (message,) = findings()
    assert f"lacks CONFIG_{option}" in message
    assert findings(install_nft(tmp_path / "nft", option)) == [message]


@pytest.mark.parametrize(
    ("module", "option"),
    [("nf_conntrack_netlink", "NF_CT_NETLINK"), ("tcp_diag", "INET_DIAG"), ("udp_diag", "INET_UDP_DIAG")],
)
async def test_policy_names_what_it_lacks_for_open_connections(module, option):
    async with without(module):
        (message,) = findings()
    assert f"lacks CONFIG_{option}: policies are enforced" in message


async def test_the_source_check_names_what_it_lacks():
    kernel = source_check.KernelSupport(Nftables("nft"))
    nft("flush ruleset")
    async with without("nf_tables"):
        with pytest.raises(DeviceError, match="lacks CONFIG_NF_TABLES_NETDEV"):
            kernel.require("egress")
    kernel.require("ingress")
    refusal = pytest.raises(DeviceError, match="lacks CONFIG_NETFILTER_EGRESS")
    with contextlib.nullcontext() if EGRESS_HOOK.present() else refusal:
        kernel.require("egress")


def limit_ingress(netlink, link):
    _shaping.apply(netlink, link, "key", RateLimit(ingress=10**6))


REQUESTS = {
    "ifb": ("IFB", limit_ingress),
    "sch_tbf": ("NET_SCH_TBF", limit_ingress),
    "sch_ingress": ("NET_SCH_INGRESS", limit_ingress),
    "cls_u32": ("NET_CLS_U32", limit_ingress),
    "act_mirred": ("NET_ACT_MIRRED", limit_ingress),
    "cls_bpf": ("NET_CLS_BPF", lambda netlink, link: _spoof_check.install(netlink, link.index, [link.mac])),
    "8021q": ("VLAN_8021Q", lambda netlink, link: netlink.add_link("v7", "vlan", link=link.index, vlan_id=7)),
    "vrf": ("NET_VRF", lambda netlink, _: netlink.add_link("red", "vrf", vrf_table=7)),
}


@pytest.mark.parametrize("module", REQUESTS)
async def test_a_refused_link_or_tc_request_names_its_option(module):
    option, request = REQUESTS[module]
    async with without(module):
        with netns.pod() as pod, pod.entered(), Netlink() as netlink:
            netlink.add_link("net1", "veth", peer="wire")
            with pytest.raises(DeviceError, match=f"lacks CONFIG_{option}, .* module {module}"), step("try"):
                request(netlink, netlink.link("net1"))


async def test_a_bridge_is_exempt_from_the_masquerade_without_fib(tmp_path):
    was_loaded = SYSCTLS.exists()
    hardware.sh("modprobe br_netfilter")
    async with without("nft_fib_inet"):
        with contextlib.ExitStack() as stack:
            if not was_loaded:
                stack.callback(unload, "br_netfilter")
            site = bridged.Site(stack, tmp_path)
            site.start_pods()
            assert bridged.sources_seen(site.client, site.server, bridged.SERVER) == bridged.CLIENT
            from_node = source_seen(site.node.netns, site.server.netns, bridged.SERVER[0], source=bridged.NODE[0])
            assert from_node == bridged.GATEWAY[0]


async def test_without_fib_a_default_deny_closes_a_running_pod_and_a_new_one(lab):
    async def start(name, address):
        lab.start_pod(name, {"podIfName": "net1", "addresses": [f"{address}/24"]})
        await lab.running(name)

    async def is_closed():
        return not await lab.pings("early", bonded.PEER)

    async def is_reported():
        return "lacks CONFIG_NFT_FIB_INET" in str((await lab.agent.ask("overview"))["problems"])

    metadata = {"namespace": "default", "name": "deny", "annotations": {"dragoman.dev/policy-for-class": objects.CLASS}}
    head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata}
    await bonded.add_peer(lab)
    await lab.offer(
        deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": "virt1", "shared": True, "count": 2}]}}
    )
    async with without("nft_fib_inet"):
        await start("early", bonded.ADDRESS)
        await eventually(lambda: lab.pings("early", bonded.PEER), "the pod is open")
        lab.apply(head | {"spec": {"podSelector": {}, "policyTypes": ["Ingress", "Egress"]}})
        try:
            await eventually(is_closed, "the running pod is closed")
            await start("late", ip_address(bonded.ADDRESS) + 1)
            assert not await lab.pings("late", bonded.PEER)
            await eventually(is_reported, "the node names the option")
        finally:
            lab.api.delete("multi-networkpolicies", "deny", "default")
            await lab.agent.kill()  # the next one finds the module
