"""Configuration."""

import asyncio

from dragoman.controller.leader_election import Lease
from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.faults.fault import fault
from tests.faults.own_pods import run_in_pod
from tests.faults.signals import AGENT_PORT
from tests.faults.stand_ins import (
    CLUSTER_WIDE,
    CONTROLLER_DEAD,
    NETWORK_CONDITION,
    NOBODY_OBSERVES,
    ONLY_IN_CLUSTER_STATUS,
    PORT_TAKEN,
)

REJECTED = ["dragoman_config_valid"]


def config(kind, name, spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def cluster_config(name, **selector):
    return config("ClusterConfig", name, {"spec": {"logging": {"level": "info"}}, "nodeSelector": selector})


def edit(node, plural, name, **spec):
    found = node.api.get(plural, name)
    node.api.update({**found, "spec": spec})


async def applied(node, name):
    node.apply(cluster_config(name))
    await node.until(
        lambda: node.api.get("clusterconfigs", name).get("status", {}).get("appliedNodes"), "it is applied"
    )


@fault("InvalidSettings", "is not a known key", naming=["logging.levle"], also=REJECTED)
async def misspelt_key(node):
    node.configure(logging={"levle": "info"})
    yield
    node.configure(logging={"level": "info"})


@fault("InvalidSettings", "put it in quotes", naming=["vendorIDs"], also=REJECTED)
async def unquoted_number(node):
    node.managers(netdev={"selectors": [{"vendorIDs": [8086]}]})
    yield
    node.managers(netdev={"selectors": [{"vendorIDs": ["8086"]}]})


@fault("InvalidSpec", "can only be set in the node's settings files or environment", naming=["nodeName"], also=REJECTED)
async def node_config_sets_a_key_of_the_host(node):
    node.apply(config("NodeConfig", node.node.name, {"nodeName": "other"}))
    yield
    edit(node, "nodeconfigs", node.node.name)


@fault("InvalidSettings", "keeps its settings", naming=["plugin odd", "too many devices"], also=REJECTED)
async def plugin_refuses_a_change(node):
    node.managers(odd=node.odd.section(1001))
    yield
    node.managers(odd=node.odd.section(3))


@fault("InvalidSettings", "no installed plugin reads it", naming=["macvaln", "did you mean macvlan"], also=REJECTED)
async def misspelt_section(node):
    node.managers(macvaln={"ifaces": [{"parentIfName": "uplink0"}]})
    yield
    node.managers(macvaln=None, macvlan={"ifaces": [{"parentIfName": "uplink0"}]})


@fault("InvalidSettings", "running on the last good settings", naming=["loging"], also=REJECTED)
async def agent_restarts_with_a_broken_file(node):
    await node.restart(loging={"level": "info"})
    yield
    node.configure(loging=None, logging={"level": "info"})


@fault("EmptyValue", "would lift a restriction", naming=["pools[1].filter.ifNames"])
async def empty_list_in_a_filter(node):
    everything = {"name": "all", "filter": {}}
    node.configure(pools=[everything, {"name": "red", "filter": {"ifNames": []}}])
    yield
    node.configure(pools=[everything])


@fault("ControllerSettingsIgnored", naming=["pluginConfigs.poolStatus"])
async def node_config_has_a_controllers_section(node):
    node.apply(config("NodeConfig", node.node.name, {"pluginConfigs": {"poolStatus": {"graceSeconds": 1}}}))
    yield
    edit(node, "nodeconfigs", node.node.name)


@fault("RestartRequired", naming=["health.interval"])
async def key_is_read_only_at_start(node):
    await node.running_pod("app", "dummy")
    node.configure(health={"interval": 20})
    yield
    await node.restart()


@fault("PluginInUse", naming=["plugin dummy", "pod default/app"])
async def plugin_in_use_is_blocked(node):
    await node.running_pod("app", "dummy")
    before = node.settings().get("blockedPlugins", [])
    node.configure(blockedPlugins=[*before, "dummy"])
    yield
    node.configure(blockedPlugins=before)


@fault(
    "Conflicting",
    "this one changes no node",
    naming=["first", "sandbox"],
    metric='dragoman_cluster_configs{state="conflicting"}',
    instead=CLUSTER_WIDE,
)
async def two_cluster_configs_select_a_node(node):
    await node.controller().launch()
    await applied(node, "first")
    node.apply(cluster_config("second"))
    yield
    node.api.delete("clusterconfigs", "second")


@fault(
    "Progressing",
    "waiting for the agent on",
    naming=["windows-1"],
    metric='dragoman_cluster_configs{state="progressing"}',
    instead=CLUSTER_WIDE,
)
async def selected_node_has_no_agent(node):
    await node.controller().launch()
    await applied(node, "all")
    node.apply({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "windows-1", "labels": {"os": "windows"}}})
    yield
    linux = [{"key": "os", "operator": "NotIn", "values": ["windows"]}]
    edit(node, "clusterconfigs", "all", **cluster_config("all", matchExpressions=linux)["spec"])


@fault("NotObserved", naming=["ClusterConfig all"], metric='up{job="controller"} 0', instead=NOBODY_OBSERVES)
async def no_controller_runs(node):
    node.apply(cluster_config("all"))
    yield
    await node.controller().launch()


@fault(
    "NotObserved",
    naming=["sandbx"],
    metric='dragoman_cluster_config_problems{reason="NotObserved"}',
    instead=NOBODY_OBSERVES,
)
async def node_config_names_no_node(node):
    await node.controller().launch()
    await applied(node, "all")
    node.apply(config("NodeConfig", "sandbx", {}))
    yield
    node.api.delete("nodeconfigs", "sandbx")


@fault("NodeConfigForbidden", naming=["NodeConfig cannot be read"])
async def agent_may_not_read_its_node_config(node):
    node.apply(config("NodeConfig", node.node.name, {}))
    await node.until(lambda: "status" in node.api.get("nodeconfigs", node.node.name), "it is applied")
    node.forbid("nodeconfigs")
    await node.restart()
    yield
    node.api.faults.clear()


@fault("FragmentNotApplied", "is left out", naming=["ConfigFragment storage", "ifaces[0].count"])
async def fragment_has_an_error(node):
    entry = {"name": "storage", "parentIfName": "uplink0", "count": -1}
    node.apply(
        config("ConfigFragment", "storage", {"spec": {"deviceManagerConfigs": {"macvlan": {"ifaces": [entry]}}}})
    )
    yield
    node.api.delete("configfragments", "storage")


@fault(
    "NoLeaderElection",
    "running without leader election",
    naming=["leases"],
    metric='dragoman_controller_problems{reason="NoLeaderElection"}',
    instead=CLUSTER_WIDE,
)
async def controller_may_not_use_leases(node):
    node.forbid("leases")
    node.apply(cluster_config("all"))
    run_in_pod(node, controller := node.controller(), "controller")
    await controller.launch()
    await node.until(lambda: node.api.list("nodeconfigs"), "the controller has stopped waiting for the Lease")
    yield
    node.api.faults.clear()


@fault(
    "AddressPoolRefused",
    naming=["AddressPool wide", "narrow"],
    metric='dragoman_controller_problems{reason="AddressPoolRefused"}',
    instead=CLUSTER_WIDE,
)
async def address_pools_overlap(node):
    await node.controller().launch()
    await applied(node, "all")
    for name, cidr in (("narrow", "192.0.2.0/25"), ("wide", "192.0.2.0/24")):
        node.apply(config("AddressPool", name, {"ranges": [{"cidr": cidr}]}))
    yield
    node.api.delete("addresspools", "wide")


@fault(
    "TooManyReservedAddresses",
    naming=["AddressPool wide", "10.9.16.1"],
    metric='dragoman_controller_problems{reason="TooManyReservedAddresses"}',
    instead=CLUSTER_WIDE,
)
async def a_pool_covers_the_addresses_of_too_many_nodes(node):
    await node.controller().launch()
    await applied(node, "all")
    addresses = [{"type": "ExternalIP", "address": f"10.9.{host // 256}.{host % 256}"} for host in range(1, 4098)]
    body = node.api.list("nodes")[0]
    node.api.update_status(body | {"status": body.get("status", {}) | {"addresses": addresses}})
    node.apply(config("AddressPool", "wide", {"ranges": [{"cidr": "10.9.0.0/16"}]}))
    yield
    node.api.update_status(node.api.list("nodes")[0] | {"status": body.get("status", {})})


@fault(
    "DuplicateAddress",
    naming=["192.0.2.5", "default/left", "default/right"],
    metric='dragoman_controller_problems{reason="DuplicateAddress"}',
    instead=CLUSTER_WIDE,
)
async def two_pods_have_one_address(node):
    await node.controller().launch()
    await applied(node, "all")
    node.managers(macvlan={"ifaces": [{"parentIfName": UPLINK, "count": 2}]})
    await node.until(lambda: sum(UPLINK in name for name in node.published()) == 2, "two links are offered")
    for pod in ("left", "right"):
        await node.running_pod(pod, "macvlan", addresses=["192.0.2.5/24"])
    yield
    node.delete_pod("right")


async def pod_beside_whereabouts(node):
    node.apply(config("AddressPool", "shared", {"ranges": [{"cidr": "192.0.2.5/32"}], "whereabouts": {}}))
    await node.running_pod("web", "dummy", addressFrom={"pool": "shared"})


@fault("AddressAssignedByWhereabouts", naming=["192.0.2.5"])
async def whereabouts_assigns_an_address_that_is_in_use(node):
    await pod_beside_whereabouts(node)
    spec = {"range": "192.0.2.0/24", "allocations": {"5": {"id": "0123abcd", "podref": "default/old"}}}
    head = {"apiVersion": "whereabouts.cni.cncf.io/v1alpha1", "kind": "IPPool", "metadata": {"name": "192.0.2.0-24"}}
    node.api.create(head | {"spec": spec}, "kube-system")
    yield
    node.delete_pod("web")


@fault("WhereaboutsNotWritable", naming=["AddressPool shared"])
async def the_agent_may_not_write_the_objects_of_whereabouts(node):
    node.api.faults.forbid("ippools", verb="create")
    await pod_beside_whereabouts(node)
    yield
    node.api.faults.clear()


@fault(
    "NetworkRefused",
    naming=["NetworkAttachmentDefinition team/lan", "multus.rules.team="],
    metric='dragoman_controller_problems{reason="NetworkRefused"}',
    instead=CLUSTER_WIDE,
)
async def a_namespace_may_not_define_networks(node):
    await node.controller(pluginConfigs={"multus": {"namespaces": ["team"]}}).launch()
    await applied(node, "all")
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    spec = {"config": '{"type": "macvlan", "master": "eth1"}'}
    node.api.create(head | {"metadata": {"namespace": "team", "name": "lan"}, "spec": spec})
    yield
    node.api.delete("network-attachment-definitions", "lan", "team")


@fault(
    "NetworkNotOffered",
    naming=["network default/lan needs link eht1, which no node has"],
    metric='dragoman_controller_problems{reason="NetworkNotOffered"}',
    instead=CLUSTER_WIDE,
)
async def no_node_has_the_parent_of_a_definition(node):
    await node.controller(pluginConfigs={"multus": {"namespaces": ["default"], "graceSeconds": 0.5}}).launch()
    await applied(node, "all")
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    spec = {"config": '{"type": "macvlan", "master": "eht1"}'}
    node.api.create(head | {"metadata": {"namespace": "default", "name": "lan"}, "spec": spec})
    yield
    node.api.delete("network-attachment-definitions", "lan", "default")


@fault(
    "NetworkNotReady",
    naming=["no node has eht1"],
    metric='dragoman_controller_problems{reason="NetworkNotReady"}',
    instead=NETWORK_CONDITION,
)
async def no_node_has_the_parent_of_a_network(node):
    await node.controller(pluginConfigs={"network": {"graceSeconds": 0.5}}).launch()
    await applied(node, "all")
    node.api.create(config("Network", "lan", {"type": "macvlan", "parent": "eht1"}))
    yield
    node.api.delete("networks", "lan")


@fault("NetworkLabelLost", naming=["DeviceClass lan", "kubectl label"], instead=ONLY_IN_CLUSTER_STATUS)
async def the_class_of_a_deleted_network_has_lost_its_label(node):
    left_over = objects.device_class("lan", "false")
    left_over["metadata"]["annotations"] = {"network.dragoman.dev/network": "lan"}
    node.api.create(left_over)
    yield
    node.api.delete("deviceclasses", "lan")


@fault("FragmentNotOffered", naming=["ConfigFragment lan needs link eht1"], instead=ONLY_IN_CLUSTER_STATUS)
async def no_node_has_the_parent_of_a_fragment(node):
    def settings(parent):
        return {"deviceManagerConfigs": {"macvlan": {"ifaces": [{"name": "lan", "parentIfName": parent, "count": 1}]}}}

    node.api.create(config("ConfigFragment", "lan", {"spec": settings("eht1")}))
    yield
    edit(node, "configfragments", "lan", spec=settings(UPLINK))


@fault(
    "NoController",
    naming=["no controller runs"],
    metric='up{job="controller"} 0',
    instead=CONTROLLER_DEAD,
    hold=Lease(namespace="").duration,
)
async def controller_is_killed(node):
    run_in_pod(node, controller := node.controller(), "controller")
    await controller.launch()
    await applied(node, "all")
    await controller.kill()
    yield
    await controller.launch()


@fault(
    "Invalid",
    "is not a known device manager",
    naming=["sriov", "sr-iov"],
    metric='dragoman_cluster_configs{state="invalid"}',
    instead=CLUSTER_WIDE,
)
async def cluster_config_filters_by_a_settings_key(node):
    await node.controller().launch()
    await applied(node, "all")
    edit(
        node,
        "clusterconfigs",
        "all",
        spec={"pools": [{"name": "all", "filter": {"deviceManagers": ["dummy", "sriov"]}}]},
    )
    yield
    edit(
        node,
        "clusterconfigs",
        "all",
        spec={"pools": [{"name": "all", "filter": {"deviceManagers": ["dummy", "sr-iov"]}}]},
    )


@fault("PortUnavailable", naming=[f"{AGENT_PORT + 1}"], instead=PORT_TAKEN)
async def metrics_port_is_taken(node):
    other = await asyncio.start_server(lambda _, writer: writer.close(), "127.0.0.1", AGENT_PORT + 1)
    node.resources.callback(other.close)
    node.configure(monitoring={"listen": f"127.0.0.1:{AGENT_PORT + 1}"})
    yield
    node.configure(monitoring={"listen": f"127.0.0.1:{AGENT_PORT + 2}"})
