"""A device is lost or not released."""

import re
import shutil
import uuid

from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import no_delay
from dragoman_testkit.sysfs import write_files
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.faults import card
from tests.faults.fault import fault
from tests.faults.node import add_nics
from tests.faults.stand_ins import ALREADY_REPAIRED
from tests.lab.bond import bonded
from tests.policy import vlan_tags
from tests.support.iproute import ip

_LINK_PLUGIN = """
from dragoman_hookspecs import LinkPlugin, hookimpl

class Rules:
    def __init__(self, context, settings):
        self.file = context.state_dir / "rules"

    @hookimpl
    def after_attach(self):
        self.file.touch()

    @hookimpl
    def verify_links(self, request):
        return [self.file.read_text() for _ in request.links]

plugin = LinkPlugin(type="rules", settings_key="rules", create=Rules)
"""


async def _pod_with_link_plugin(node):
    thirdparty.install(node.node.folder / "site", "rules", _LINK_PLUGIN)
    await node.restart_healthy()
    await node.running_pod("app", "dummy", linkPlugins={"rules": {}})


@fault("LinkPluginMissing", naming=["link plugin rules", "default/app"])
async def link_plugin_is_blocked_while_a_pod_uses_it(node):
    await _pod_with_link_plugin(node)
    await node.restart(blockedPlugins=["rules"])
    yield
    await node.restart(blockedPlugins=None)


@fault("LinkPluginFailing", naming=["link plugin rules", "FileNotFoundError"])
async def link_plugin_cannot_verify(node):
    await _pod_with_link_plugin(node)
    (file := node.node.state_dir / "plugins" / "rules" / "rules").unlink()
    yield
    file.touch()


@fault("ClosedVlansReachable", "VLANs of closed Networks", naming=["default/app", "dragoman plugins"])
async def plugin_for_closed_vlans_is_blocked(node):
    await node.restart_healthy(blockedPlugins=["dragoman-network"])
    add_nics("trunk0")
    link = {"type": "macvlan", "parent": "trunk0"}
    node.apply(*vlan_tags.closed_network("red", **link), *vlan_tags.open_network("lan", **link))
    node.start_pod("app", request=objects.request("net", "lan"))
    await node.running("app")
    yield
    await node.restart(blockedPlugins=None)


@fault("ClaimFailing", naming=["net1 disappeared", "default/app"], events=["DeviceLost", "LinkLost"])
async def parent_disappears(node):
    add_nics("gone0")
    await node.offer("gone0-mv0", macvlan={"ifaces": [{"parentIfName": "gone0"}]})
    await node.running_pod("app", "macvlan", podIfName="net1")
    ip("link delete gone0")
    yield
    add_nics("gone0")
    await eventually(lambda: "net1" in node.pod_links("app"), "the link is back")


@fault(
    "ClaimFailing",
    "correct that … or recreate the pod",
    naming=["on the host", "02:00:00:00:00:bb"],
    events=["DeviceDrifted"],
)
async def another_operator_changes_a_vf(node):
    pf = await card.plug_in(node)
    await node.running_pod("app", "sr-iov", mac="02:00:00:00:00:aa")
    pf.configure(0, VfSettings(mac="02:00:00:00:00:bb"))
    yield
    pf.configure(0, VfSettings(mac="02:00:00:00:00:aa"))


@fault("StartedWithoutDevice", events=["StartedWithoutDevice"], instead=ALREADY_REPAIRED)
async def pod_starts_while_the_agent_is_down(node):
    node.node.pods.components.before_sandbox = lambda _: node.agent.kill()
    node.apply(objects.template("app", objects.devices([objects.request("net", "dummy")])))
    node.apply(objects.pod("app", templates={"nic": "app"}, containers={"app": []}))
    await node.running("app")
    node.node.pods.components.before_sandbox = no_delay
    await node.agent.launch()
    yield
    await node.recreate("app", "dummy")


@fault("StatusNotWritten", "the device status of", naming=["default/app", "forbidden"])
async def claim_status_is_refused(node):
    for verb in ("update", "patch", "apply"):
        node.api.faults.forbid("resourceclaims", verb=verb)
    node.pod("app", "dummy")
    yield
    node.api.faults.clear()


@fault("DeviceNotRecorded", naming=["default/app"])
async def state_is_lost_before_the_status_is_written(node):
    for verb in ("update", "patch", "apply"):
        node.api.faults.forbid("resourceclaims", verb=verb)
    node.pod("app", "dummy")
    await node.running("app")
    await node.agent.kill()
    node.api.faults.clear()
    shutil.rmtree(node.node.state_dir)
    await node.agent.launch()
    yield
    await node.recreate("app", "dummy")


@fault("ClaimFailing", "is not loaded", naming=["manager odd"], events=["has not recovered it since"])
async def manager_is_missing_after_a_reboot(node):
    await node.running_pod("app", "odd")
    async with node.node.powered_off():
        proc = node.node.folder / "proc"
        write_files(proc / "sys/kernel/random", boot_id=uuid.uuid4())
        (proc / "sys/net").symlink_to("/proc/sys/net")
    await node.restart(blockedPlugins=["odd"], paths=node.paths(proc=proc))
    yield
    await node.restart(blockedPlugins=None)
    await node.running("app")


async def _pod_with_bond(lab, *parents):
    macvlan = {"ifaces": [{"parentIfName": each, "shared": True, "count": 2} for each in ("virt0", "virt1")]}
    await lab.offer("bond", "virt0-mv", "virt1-mv", deviceManagerConfigs={"macvlan": macvlan} | bonded.BONDS)
    bonded.start(lab, by="parentIfName", on=dict(zip(("net1", "net2"), parents, strict=True)))
    await lab.running("app")


@fault("BondDegraded", naming=["bond0 has 1 of 2 members", "request net1 is down"], lab=True)
async def member_of_a_bond_fails(lab):
    await _pod_with_bond(lab, "virt0", "virt1")
    await lab.sh("ip link set net1 down", "app")
    yield
    await lab.sh("ip link set net1 up", "app")


@fault("BondNotRedundant", naming=["share virt0"], lab=True)
async def members_of_a_bond_share_a_parent(lab):
    await _pod_with_bond(lab, "virt0", "virt0")
    yield
    await lab.end("app")


@fault("ClaimFailing", "is not back on the host yet", naming=["virt0"], lab=True)
async def process_holds_the_namespace(lab):
    await lab.offer(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["virt0"]}]}})
    lab.start_pod("app")
    await lab.running("app")
    handle = lab.node.pods.netns("app")
    with handle.open():
        await lab.agent.kill()
        lab.delete_pod("app")
        await eventually(lambda: not handle.exists(), "the runtime removes the namespace's handle")
        await lab.agent.start()
        yield
    await lab.ended("app")


@fault("ClaimFailing", "a foreign link has taken its name", naming=["data0"])
async def another_link_takes_the_name(node):
    await node.offer_nic("data0")
    await node.running_pod("app", "netdev", podIfName="net1")
    ip(f"link add data0 type {node.link_kind}")
    node.delete_pod("app")
    yield
    explained = await node.run("explain", "pod/app")
    assert re.match("pod default/app: (cannot end|terminating) .* a foreign link has taken its name", explained.out), (
        explained
    )
    ip("link set data0 name other0")
    await node.ended("app")


@fault("ClaimFailing", "which is not running; install or enable it", naming=["dragoman-odd"])
async def plugin_is_removed_under_a_claim(node):
    await node.running_pod("app", "odd")
    claim = node.claim_of("app")["metadata"]["name"]
    node.managers(odd=None)
    await node.restart(blockedPlugins=["odd"])
    await node.agent.ready()
    node.delete_pod("app")
    yield
    released = await node.run("allocations", "release", f"default/{claim}")
    assert released.code == 0, released.err
    await node.ended("app")
