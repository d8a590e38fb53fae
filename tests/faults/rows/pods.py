"""A pod does not start, or loses its lease."""

import json
from functools import partial

from dragoman_kit.netns import entered, identify, opened
from dragoman_multus._pod.admission import admit
from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.sysfs import add_symlink
from tests.e2e.harness import UPLINK
from tests.e2e.setups import reallocation
from tests.e2e.setups.configs import fragment
from tests.faults import card
from tests.faults.fault import fault
from tests.faults.node import add_nics
from tests.faults.stand_ins import NO_CLAIM_YET
from tests.objects.addresses import address_pool
from tests.support.iproute import ip

WAITING = ["dragoman_pods_waiting"]
not_prepared = partial(fault, "PrepareFailed", also=WAITING)
not_attached = partial(fault, "ClaimFailing", also=WAITING)


def pod_of(node, device_class, **spec):
    """Create the pod ``app`` with further fields in its spec."""
    pod = objects.pod("app", templates={"nic": "app"})
    node.apply(objects.template("app", objects.devices([objects.request("net", device_class)])))
    node.apply({**pod, "spec": pod["spec"] | spec})


async def neighbour(node, nic):
    """Offer a NIC whose cable leads to a machine with the address 192.0.2.1, and return that."""
    machine = node.resources.enter_context(netns.pod())
    ip(f"link add {nic} up type veth peer name eth0 netns {machine.netns.path}")
    with machine.entered():
        ip("link set eth0 up", "address add 192.0.2.1/24 dev eth0")
    await node.offer(f"nic-{nic}", netdev={"selectors": [{"ifNames": [nic]}]})
    return machine


@not_prepared("do not fit device", naming=["mtu"])
async def parameter_is_invalid(node):
    node.pod("app", "dummy", mtu="large")
    yield
    await node.recreate("app", "dummy", mtu=1400)


@not_prepared("name another IPAMClaim", naming=["web.lan", "wan"])
async def ipam_claim_is_for_another_network(node):
    def ipam_claim(name, network):
        head = {"apiVersion": "k8s.cni.cncf.io/v1alpha1", "kind": "IPAMClaim"}
        return head | {"metadata": {"name": name, "namespace": "default"}, "spec": {"network": network}}

    pool = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "guests"}}
    parameters = {"addressFrom": {"pool": "guests"}, "allowed": {"ipamClaim.name": {}}}
    node.apply(pool | {"spec": {"ranges": [{"cidr": "198.51.100.0/24"}]}})
    node.apply(objects.device_class("guests", objects.manager_is("dummy"), parameters))
    node.apply(ipam_claim("web.lan", "wan"))
    node.apply(ipam_claim("web.guests", "guests"))
    node.pod("app", "guests", ipamClaim={"name": "web.lan"})
    yield
    await node.recreate("app", "guests", ipamClaim={"name": "web.guests"})


@not_prepared("AddressPool … is exhausted", naming=["small"])
async def address_pool_is_exhausted(node):
    pool = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "small"}}
    node.apply(pool | {"spec": {"ranges": [{"cidr": "203.0.113.5/32"}]}})
    await node.running_pod("first", "dummy", addressFrom={"pool": "small"})
    node.pod("app", "dummy", addressFrom={"pool": "small"})
    yield
    node.delete_pod("first")
    await node.running("app")


async def wire_with_a_pool(node, name, subnet):
    """Create a parent, a class and a pool of this name. The pool assigns from .100, and its gateway is .1."""
    node.apply(address_pool(name, {"cidr": f"{subnet}.0/24", "gateway": f"{subnet}.1", "start": f"{subnet}.100"}))
    node.apply(objects.device_class(name, objects.manager_is("macvlan")))
    add_nics(name)
    await node.offer(f"{name}-mv0", macvlan={"ifaces": [{"parentIfName": name}]})


@not_prepared("the static address … assigns", naming=["10.71.0.100", "AddressPool pooled"])
async def static_address_is_in_a_pool(node):
    await wire_with_a_pool(node, "pooled", "10.71.0")
    node.pod("app", "pooled", addresses=["10.71.0.100/24"])
    yield
    await node.recreate("app", "pooled", addresses=["10.71.0.9/24"])


@not_prepared("the static address … is a gateway of", naming=["10.72.0.1", "AddressPool gated"])
async def static_address_is_a_gateway(node):
    await wire_with_a_pool(node, "gated", "10.72.0")
    node.pod("app", "gated", addresses=["10.72.0.1/24"])
    yield
    await node.recreate("app", "gated", addresses=["10.72.0.9/24"])


@fault("NetworkUnavailable", naming=["default/lan"], events=["NetworkUnavailable"], instead=NO_CLAIM_YET)
async def definition_is_missing(node):
    await node.controller(pluginConfigs={"multus": {"namespaces": ["default"]}}).launch()
    pod = objects.pod("app")
    pod["metadata"] |= {"namespace": "default", "annotations": {"k8s.v1.cni.cncf.io/networks": "lan"}}
    node.apply(admit(pod, ()))
    yield
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    spec = {"config": json.dumps({"type": "macvlan", "master": UPLINK})}
    node.api.create(head | {"metadata": {"namespace": "default", "name": "lan"}, "spec": spec})
    await node.until(lambda: node.api.list("resourceclaimtemplates"), "the pod's template exists")
    node.delete_pod("app")


@not_prepared("is locked", naming=["mtu"])
async def parameter_is_locked(node):
    node.apply(objects.device_class("strict", objects.manager_is("dummy"), {"mtu": 1400, "locked": ["mtu"]}))
    node.pod("app", "strict", mtu=1300)
    yield
    await node.recreate("app", "strict")


@not_prepared("is set by the device class", naming=["forwarding"])
async def claim_changes_what_its_class_binds(node):
    node.apply(objects.device_class("host", objects.manager_is("dummy"), {"forwarding": False}))
    node.pod("app", "host", forwarding=True)
    yield
    await node.recreate("app", "host")


@not_prepared("would lift a restriction", naming=["locked", "DeviceClass unfilled"])
async def restriction_of_the_class_is_empty(node):
    node.apply(objects.device_class("unfilled", objects.manager_is("dummy"), {"locked": []}))
    node.pod("app", "unfilled")
    yield
    node.api.update(objects.device_class("unfilled", objects.manager_is("dummy"), {"locked": ["*"]}))
    await node.recreate("app", "unfilled")


@not_prepared("is not among the namespaces that are allowed", naming=["namespace default"])
async def class_is_for_another_namespace(node):
    node.apply(objects.device_class("storage", objects.manager_is("dummy"), {"namespaces": ["storage"]}))
    node.pod("app", "storage")
    yield
    node.delete_pod("app")


@not_prepared("no link plugin of this name is installed", naming=["linkPlugins.firewall"])
async def link_plugin_is_missing(node):
    node.pod("app", "dummy", linkPlugins={"firewall": {}})
    yield
    await node.recreate("app", "dummy")


@fault("PodNotReported", naming=["default/app"], also=WAITING)
async def annotation_cannot_be_written(node):
    node.apply(objects.device_class("reported", objects.manager_is("dummy"), {"reportAs": {"name": "default/lan"}}))
    node.api.faults.fail(503, verb="apply", path="/pods/", count=10**6)
    node.pod("app", "reported")
    yield
    node.api.faults.clear()


@not_prepared("which publishes no devices", naming=["net.dragoman.io", "default/app"])
async def driver_of_the_parameters_is_misspelt(node):
    config = {"opaque": {"driver": "net.dragoman.io", "parameters": {"mtu": 1400}}}
    node.apply(objects.template("app", objects.devices([objects.request("net", "dummy")], [config])))
    node.apply(objects.pod("app", templates={"nic": "app"}))
    yield
    await node.recreate("app", "dummy", mtu=1400)


@not_attached("turn node access off", naming=["parent bare0 has no address", "default/app"])
async def parent_has_no_address_for_node_access(node):
    add_nics("bare0")
    await node.offer("bare0-mv0", macvlan={"ifaces": [{"parentIfName": "bare0"}]})
    access = {"linkPlugins": {"nodeAccess": {"enabled": True}}}
    node.apply(objects.device_class("reached", objects.manager_is("macvlan"), access))
    node.pod("app", "reached", addresses=["192.0.2.5/24"])
    yield
    ip("address add 192.0.2.100/24 dev bare0")
    await node.running("app")


@not_attached("cannot set the RDMA traffic class", naming=["no RDMA device of its own", "default/app"])
async def link_with_a_traffic_class_has_no_rdma_device(node):
    node.apply(objects.device_class("lossless", objects.manager_is("dummy"), {"linkPlugins": {"rdma": {"tos": 96}}}))
    node.pod("app", "lossless")
    yield
    await node.recreate("app", "dummy")


@not_prepared("it belongs to a Multus definition", naming=["DeviceClass any-macvlan"])
async def class_selects_the_device_of_a_definition(node):
    node.apply(fragment("private") | {"metadata": {"name": "multus.red.private"}})
    await node.until(lambda: "private-mv" in node.published(), "the definition's device is published")
    node.apply(objects.device_class("any-macvlan", objects.manager_is("macvlan")))
    node.pod("app", "any-macvlan")
    yield
    await node.recreate("app", "dummy")


@not_attached("has no network namespace of its own", naming=["default/app"])
async def pod_uses_the_host_network(node):
    pod_of(node, "dummy", hostNetwork=True)
    yield
    await node.recreate("app", "dummy")


@not_attached("runs under … which ignores devices", naming=["gVisor", "default/app"])
async def pod_runs_under_gvisor(node):
    pod_of(node, "dummy", runtimeClassName="gvisor")
    yield
    await node.recreate("app", "dummy")


@not_attached("choose another podIfName", naming=["eth0", "default/app"])
async def interface_name_is_taken(node):
    node.pod("app", "dummy", podIfName="eth0")
    yield
    await node.recreate("app", "dummy", podIfName="net1")


@fault("PodWaiting", "follows when that pod ends", also=WAITING, naming=["default/first", "default/app"])
async def two_pods_name_one_claim(node):
    node.apply(objects.claim("nic", objects.devices([objects.request("net", "dummy")])))
    node.apply(objects.pod("first", claims={"nic": "nic"}))
    await node.running("first")
    node.apply(objects.pod("app", claims={"nic": "nic"}))
    yield
    await node.recreate("app", "dummy")


@not_prepared("is still held by", naming=["odd0", "default/previous"])
async def device_is_allocated_twice(node):
    # For a holder that is leaving, the prepare would first wait 40 s.
    await node.running_pod("previous", "odd")
    claim = node.api.create(objects.claim("nic", objects.devices([objects.request("net", "odd")])))
    node.api.update_status(claim | {"status": {"allocation": node.claim_of("previous")["status"]["allocation"]}})
    node.apply(objects.pod("app", claims={"nic": "nic"}))
    yield
    node.delete_pod("previous")
    await node.running("app")


@fault("AllocationChanged", "was allocated anew", also=WAITING, naming=["default/nic", "dummy0", "dummy1"])
async def claim_is_allocated_anew_before_its_pod_has_ended(node):
    await reallocation.start_first_pod(node, "dummy")
    await reallocation.pass_on(node, reallocation.other_device)
    yield
    node.delete_pod("app")
    await node.ended("app")
    node.apply(objects.pod("app-2", claims={"nic": "nic"}))
    await node.running("app-2")


@not_attached("is already used by … on the network", naming=["192.0.2.1"])
async def another_machine_has_the_address(node):
    await neighbour(node, "lan0")
    node.pod("app", "netdev", addresses=["192.0.2.1/24"], detectConflicts=True)
    yield
    await node.recreate("app", "netdev", addresses=["192.0.2.2/24"], detectConflicts=True)


@fault("AddressTaken", "has addresses that other machines use", naming=["network lan", "192.0.2.1"])
async def a_network_has_the_address_of_another_machine(node):
    machine = node.resources.enter_context(netns.pod())
    ip(f"link add lan2 up type veth peer name eth0 netns {machine.netns.path}")
    with machine.entered():
        ip("link set eth0 up", "address add 192.0.2.1/24 dev eth0")

    def exclude(addresses):
        pool = node.api.get("addresspools", "lan")
        pool["spec"]["ranges"][0]["exclude"] = [addresses]
        node.api.update(pool)

    spec = {"type": "macvlan", "parent": "lan2", "ranges": ["192.0.2.0/24"], "exclude": ["192.0.2.2-192.0.2.254"]}
    node.apply(*translate({"metadata": {"name": "lan"}, "spec": spec}, objects.DRIVER).objects)
    node.pod("app", "lan")
    await node.until(lambda: "already used" in str(node.events("app")), "the pod has probed the only address")
    exclude("192.0.2.3-192.0.2.254")
    await node.running("app")
    yield
    exclude("192.0.2.1")
    node.api.delete("deviceclasses", "lan")


@not_attached("no DHCP server answered yet")
async def dhcp_server_is_silent(node):
    with (await neighbour(node, "lan1")).entered():
        server = node.resources.enter_context(serving("eth0", None))
    node.pod("app", "netdev", dhcp=True)
    yield
    server.change(address="192.0.2.50/24")
    await node.running("app")


@fault("LeaseEnded", naming=["192.0.2.50", "has ended"])
async def dhcp_server_stops(node):
    with (await neighbour(node, "lan1")).entered():
        server = node.resources.enter_context(serving("eth0", Offer(seconds=4)))
    node.pod("app", "netdev", dhcp=True)
    await node.running("app")
    server.offer = None
    yield
    server.offer = Offer()


@fault("DefaultRouteWithheld", naming=["lan3", "IPv4", "removeDefaultRoute"])
async def kill_switch_holds_when_a_lease_returns(node):
    with (await neighbour(node, "lan3")).entered():
        server = node.resources.enter_context(serving("eth0", Offer(routes=[("0.0.0.0/0", "192.0.2.1")])))
    node.pod("app", "netdev", dhcp=True, dhcpDefaultRoute="preferred")
    await node.running("app")
    with opened(identify(str(node.node.pods.netns("app")))) as handle, entered(handle):
        ip("route add unreachable default metric 4096", "route delete default dev lan3")
    server.change(address="192.0.2.51/24")
    yield
    await node.recreate("app", "netdev", dhcp=True, dhcpDefaultRoute="preferred")


@fault("MtuLowered", naming=["1400", "1500", "parent lan4"])
async def parent_loses_its_mtu(node):
    ip("link add lan4 up type veth peer name lan4-wire", "link set lan4-wire up")
    await node.offer("lan4-mv0", macvlan={"ifaces": [{"parentIfName": "lan4"}]})
    node.pod("app", "macvlan", mtu=1500)
    await node.running("app")
    ip("link set lan4 mtu 1400")
    yield
    ip("link set lan4 mtu 1500")


@not_attached("cannot inherit", naming=["lan2", "192.0.2.50/24"])
async def inherited_address_would_expire(node):
    with (await neighbour(node, "lan2")).entered():
        node.resources.enter_context(serving("eth0", None)).change(address="192.0.2.50/24")
    ip("address add 192.0.2.50/24 dev lan2 valid_lft 3600 preferred_lft 3600")
    node.pod("app", "netdev", inherit=["addresses"])
    yield
    await node.recreate("app", "netdev", inherit=["addresses"], dhcp=True)


@not_attached("does not exist on this kernel", naming=["no_such_knob"])
async def sysctl_does_not_exist(node):
    node.pod("app", "dummy", interfaceSysctlIPv4={"no_such_knob": "1"})
    yield
    await node.recreate("app", "dummy")


@fault("SysctlsReadOnly", naming=["/proc/sys/net"])
async def sysctls_are_read_only(node):
    read_only = "mount --bind /proc/sys /proc/sys; mount -o remount,bind,ro /proc/sys"
    node.agent.isolate(mounts=read_only)
    await node.restart()
    yield
    (proc := node.node.folder / "host-proc").mkdir()
    node.agent.isolate(mounts=f"mount --rbind /proc {proc}; {read_only}")
    await node.restart(paths=node.paths(proc=proc))


@not_prepared("has no IOMMU", naming=["0000:01:10.0"])
async def iommu_is_off(node):
    link = (await card.plug_in(node)).path(0) / "iommu_group"
    group = link.resolve()
    link.unlink()
    node.pod("app", "sr-iov", driver="vfio-pci")
    yield
    add_symlink(link, group)


@not_prepared("shares IOMMU group", naming=["0000:01:10.0", "0000:01:00.0"])
async def acs_is_off(node):
    vf = (await card.plug_in(node)).path(0)
    add_symlink(member := (vf / "iommu_group").resolve() / "devices/0000:01:00.0", (vf / "physfn").resolve())
    node.pod("app", "sr-iov", driver="vfio-pci")
    yield
    member.unlink()


@not_attached("can only be leased to netkit", naming=["eth0"], lab=True)
async def cni_plugin_uses_veth(lab):
    from tests.lab import hardware, netkit_pods  # noqa: PLC0415 - only for the guest

    hardware.add_netdevsim("ens1f0", 8)
    await lab.offer("ens1f0", **netkit_pods.SETTINGS)
    lab.start_pod("app")
    yield
    await netkit_pods.replace_interface(lab, "app")
    await lab.running("app")
