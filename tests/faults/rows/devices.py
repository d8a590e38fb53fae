"""Devices are missing."""

import shutil
import signal

from dragoman.devices.health.debounce import MIN_HOLD
from dragoman_testkit.sriov import BNXT, INFINIBAND_WITHOUT_IPOIB
from tests.e2e import thirdparty
from tests.faults import card
from tests.faults.fault import fault
from tests.faults.node import API_BACKEND, add_nics
from tests.support.iproute import ip

UNHEALTHY = ['health="Unhealthy"']


def pool(name, **filter_):
    return {"name": name, "filter": filter_}


def selecting(*names):
    return {"selectors": [{"ifNames": list(names)}]}


def on_parent(name):
    return {"ifaces": [{"parentIfName": name}]}


def select_another(node):
    add_nics("spare")
    node.managers(netdev=selecting("spare"))


@fault("EmptyPool", "matches no device", naming=["pool lab", "ifNames dumy0", "dummy0"])
async def filter_matches_nothing(node):
    node.configure(pools=[pool("lab", ifNames=["dumy0"]), pool("odd", deviceManagers=["odd"])])
    yield
    node.configure(pools=[pool("lab", ifNames=["dummy0"]), pool("odd", deviceManagers=["odd"])])


@fault("OverlappingPools", naming=["all and lab", "dummy0"])
async def two_pools_match_a_device(node):
    node.configure(pools=[pool("all"), pool("lab", deviceManagers=["dummy"])])
    yield
    node.configure(pools=[pool("all", deviceManagers=["odd"]), pool("lab", deviceManagers=["dummy"])])


@fault("DevicesNotOffered", "there is no such link", naming=["late0"])
async def parent_does_not_exist(node):
    node.managers(macvlan=on_parent("late0"))
    yield
    add_nics("late0")


@fault("DevicesNotOffered", "was deleted while a pod had it", naming=["lent0"])
async def virtual_link_ends_with_its_pod(node):
    await node.offer_nic("lent0")
    await node.running_pod("app", "netdev")
    handle = node.node.pods.netns("app")
    await node.agent.kill()
    node.delete_pod("app")
    await node.until(lambda: not handle.exists(), "the runtime removes the namespace's handle")
    await node.agent.launch()
    yield
    add_nics("lent0")


@fault("DeviceWithheld", "carries a default route of the host", naming=["wan0"])
async def link_gets_the_default_route(node):
    await node.offer_nic("wan0")
    ip("route add default dev wan0")
    yield
    node.managers(netdev=None, macvlan=on_parent("wan0"))


@fault("DeviceWithheld", "is a port of", naming=["port0", "br0"])
async def link_becomes_a_bridge_port(node):
    await node.offer_nic("port0")
    ip("link add br0 type bridge", "link set port0 master br0")
    yield
    select_another(node)


@fault("DeviceWithheld", "has the node's address", naming=["mgmt0", "192.0.2.7"])
async def link_has_the_address_of_the_node(node):
    await node.offer_nic("mgmt0")
    ip("address add 192.0.2.7/24 dev mgmt0")
    addresses = [{"type": "InternalIP", "address": "192.0.2.7"}]
    node.api.update_status(node.api.get("nodes", node.node.name) | {"status": {"addresses": addresses}})
    yield
    select_another(node)


@fault("DeviceWithheld", "carries the route to the API server", naming=["api0", API_BACKEND])
async def link_leads_to_the_api_server(node):
    add_nics("api0")
    ip(f"route add {API_BACKEND} dev api0")
    node.managers(netdev=selecting("api0"))
    yield
    select_another(node)


@fault("DeviceWithheld", "it is offered only if", naming=["rail0"])
async def link_has_a_secondary_default_route(node):
    add_nics("rail0")
    ip("route add default dev rail0 table 100")
    node.managers(netdev={"selectors": [{"ifNames": ["rail?"], "drivers": ["veth"]}]})
    yield
    node.managers(netdev=selecting("rail0"))


@fault("DeviceUnhealthy", "it is flapping", naming=["loose0"], also=UNHEALTHY, hold=MIN_HOLD)
async def cable_is_loose(node):
    add_nics("loose0")
    await node.offer("loose0-mv0", macvlan=on_parent("loose0"))
    ip(*[f"link set loose0-wire {state}" for state in ("down", "up")] * 3, "link set loose0-wire down")
    yield
    ip("link set loose0-wire up")


@fault("DeviceWithheld", "offers the same hardware as", naming=["netdev"])
async def two_managers_offer_one_vf(node):
    await card.plug_in(node, INFINIBAND_WITHOUT_IPOIB)
    node.managers(netdev={"selectors": [{"pciAddrs": ["0000:01:10.0"]}]})
    yield
    node.managers(netdev=None)


@fault("DeviceUnhealthy", naming=["cut0-mv0", "cut0 has no carrier"], also=UNHEALTHY)
async def cable_is_pulled(node):
    add_nics("cut0")
    await node.offer("cut0-mv0", macvlan=on_parent("cut0"))
    ip("link set cut0-wire down")
    yield
    ip("link set cut0-wire up")


@fault("PluginMissing", naming=["deviceManagerConfigs.infiniflow"])
async def image_lacks_a_plugin(node):
    script = thirdparty.Script(staging := node.node.folder / "staging", "infiniflow", node.link_kind)
    node.scripts["infiniflow"] = script
    node.managers(infiniflow=script.section(1))
    yield
    shutil.copytree(staging, node.node.folder / "site", dirs_exist_ok=True)
    node.agent.send(signal.SIGHUP)
    await node.until(lambda: "infiniflow0" in node.published(), "its device is published")


@fault("PluginFailed", naming=["plugin broken", "libvendor"], also=['dragoman_plugin_up{plugin="broken"}'])
async def plugin_cannot_be_imported(node):
    site = node.node.folder / "site"
    thirdparty.install(site, "broken", "import libvendor\n")
    await node.restart()
    yield
    shutil.rmtree(next(site.glob("dragoman_broken-*")))
    await node.restart()


@fault("PackageChanged", naming=["uninstalled", "dragoman-odd 1.2.3"])
async def package_is_removed_under_the_agent(node):
    installed = next((node.node.folder / "site").glob("dragoman_odd-*"))
    removed = installed.rename(node.node.folder / installed.name)
    yield
    removed.rename(installed)


@fault("PluginDegraded", "has not returned yet", naming=["plugin odd", "setup_device"], also=["dragoman_plugin_up"])
async def hook_hangs(node):
    await node.restart(limits=node.settings()["limits"] | {"setupDevice": 2})
    await node.agent.ready()
    node.odd.play(setup_device="block")
    node.pod("app", "odd")
    yield
    await node.agent.kill()
    node.odd.play()
    await node.restart(limits=node.settings()["limits"] | {"setupDevice": 300})
    await node.running("app")


@fault(
    "PluginDegraded", "keeps failing, so", naming=["plugin odd", "watch_health", "sensors"], also=["dragoman_plugin_up"]
)
async def health_watch_always_fails(node):
    node.odd.play(health="raise")
    yield
    node.odd.play()


@fault("PublishFailed", naming=["denied by policy"])
async def api_server_refuses_the_slices(node):
    for verb in ("create", "update", "patch", "apply"):
        node.api.faults.fail(403, verb=verb, path="resourceslices", count=10**6, message="denied by policy")
    node.managers(dummy=node.dummies(3))
    yield
    node.api.faults.clear()


@fault("PublishWarning", naming=["uplink0", "DRAConsumableCapacity"])
async def feature_gate_is_off(node):
    node.api.faults.off.add("DRAConsumableCapacity")
    node.managers(macvlan={"ifaces": [{"parentIfName": "uplink0", "count": 4, "shared": True}]})
    yield
    node.managers(macvlan=on_parent("uplink0"))


@fault("DevicesNotOffered", "its driver accepted a count of", naming=["pf0", "bring the PF up"])
async def vfs_are_created_while_the_pf_is_a_port_that_is_down(node):
    await card.plug_in(node, BNXT, vfs=0)
    ip(
        "link add trunk0 type bridge", "link set pf0 down master trunk0"
    )  # The agent sets up only a PF without a master.
    node.managers(sriov={"ifaces": [{"ifName": "pf0", "vfCount": 2}]})
    yield
    ip("link set pf0 up")


@fault("DevicesNotOffered", "set reconcileVfs to change it", naming=["pf0"])
async def pf_has_another_number_of_vfs(node):
    await card.plug_in(node)
    node.managers(sriov={"ifaces": [{"ifName": "pf0", "vfCount": 2}]})
    yield
    node.managers(sriov={"ifaces": [{"ifName": "pf0", "vfCount": 2}], "reconcileVfs": True})
