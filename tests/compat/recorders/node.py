"""Write the state folder of a busy node, and the objects that it and the controller stored, to ``recorded/``."""

import asyncio
import json
import shutil
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_kit import netns
from dragoman_multus._pod.admission import admit
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from tests.compat.recorders import KINDS, OUTPUT, PLURALS, save_node
from tests.e2e import thirdparty
from tests.e2e.harness import LIMITS, UPLINK, Harness
from tests.e2e.netfilter import nft, source_seen
from tests.e2e.upgrading import NewAgent
from tests.e2e.workplace import private_host
from tests.lab.vm import build
from tests.objects.addresses import address_pool

API = {"apiVersion": "dragoman.dev/v1alpha1"}
BRIDGES = [{"name": "local0", "create": True}, {"name": "uplinked"}, {"name": "bare"}]
SETTINGS = {
    "deviceManagerConfigs": {
        "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 16, "shared": True}]},
        "netdev": {"selectors": [{"ifNames": ["spare0"]}, {"drivers": ["mlx5_core"], "vendorIDs": ["0x15b3"]}]},
        "sriov": {"ifaces": [{"ifName": "ens1f0", "vfCount": 4, "bandwidth": "25G"}], "offer": "listed"},
        "rxQueue": {"ifaces": [{"ifName": "ens2f0", "count": 2}]},
        "bridge": {"bridges": BRIDGES},
        "nodeTag": {"tags": [{"name": "in-no-pool"}]},
    },
    "pools": [{"name": "all", "filter": {"deviceManagers": ["macvlan", "netdev", "bridge"]}}],
}
PORT = {"addresses": ["198.18.3.2/24"], "gatewayAddresses": ["198.18.3.1/24"], "hairpin": True, "portIsolation": True}
DHCP = {"dhcp": True, "dhcpSendHostname": True, "routes": [{"destination": "10.0.0.0/8", "gateway": "192.0.2.9"}]}
LINK_PLUGINS = {"nodeAccess": {"enabled": True}, "group": {"id": 7}}
PODS = {
    "dhcp": ("macvlan", DHCP),
    "pool": ("macvlan", {"addressFrom": {"pool": "storage"}}),
    "cni": ("macvlan", {"addressFrom": {"cni": "storage"}}),
    "nic": ("netdev", {"mtu": 1300}),
    "bridge": ("bridge", PORT),
    "reached": ("macvlan", {"addresses": ["198.18.5.5/24", "2001:db8:2::5/64"], "linkPlugins": LINK_PLUGINS}),
}
GUEST = {"addressFrom": {"pool": "guests"}, "ipamClaim": {"name": "web.lan"}}
LAN = {
    "cniVersion": "1.0.0",
    "type": "macvlan",
    "master": UPLINK,
    "ipam": {
        "type": "whereabouts",
        "range": "198.18.2.0/24",
        "gateway": "198.18.2.1",
        "routes": [{"dst": "0.0.0.0/0"}],
    },
}
HOST = f"""address add 192.0.2.1/24 dev {UPLINK}-wire
    link add spare0 up mtu 1400 type veth peer name spare0-wire
    link set spare0-wire up
    address add 198.18.0.1/24 dev spare0
    address add 2001:db8:1::1/64 dev spare0 nodad
    route add 198.19.0.0/24 via 198.18.0.2 dev spare0 metric 7
    route add 198.19.1.0/24 via 198.18.0.2 dev spare0 table 100
    rule add from 198.18.0.1 table 100 priority 100
    neighbour add 198.18.0.9 lladdr 02:00:00:00:00:09 dev spare0
    address add 198.18.5.100/24 dev {UPLINK}
    address add 2001:db8:2::100/64 dev {UPLINK} nodad
    link add uplinked up type bridge
    link add bare up type bridge
    link add eth9 master uplinked type veth peer name wire9
"""

prepare_environment()


def start(stack, *command, **options):
    stack.callback(stack.enter_context(subprocess.Popen(command, **options)).terminate)


def start_dhcp_server(stack):
    dnsmasq = [build.tools() / "usr/sbin/dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0"]
    dnsmasq += ["--leasefile-ro", "--no-ping", "--dhcp-range=192.0.2.50,192.0.2.50,12h"]
    start(stack, *dnsmasq, f"--interface={UPLINK}-wire", env=build.tool_environment())


def track_connections():
    """Only a node that tracks connections gets the nftables rules of node access."""
    nft("table ip cluster { chain out { type filter hook output priority 0; ct state new accept; }; }")
    source_seen(netns.own(), netns.own(), "198.18.5.100")


@pytest.mark.asyncio(loop_scope="session")
async def test_record(tmp_path, request):
    ipam = {"subnet": "203.0.113.0/24", "dataDir": str(tmp_path)}
    binary = shutil.copy(build.tools() / "usr/lib/cni/host-local", tmp_path)
    network = {"name": "storage", "binary": str(binary), "ipam": ipam}
    plugins = {"cniIpam": {"networks": [network]}, "multus": {"namespaces": ["default"]}}
    settings = {"pluginConfigs": plugins, "limits": LIMITS, "podUid": "11111111-1111-4111-8111-111111111111"}
    folder = make_folder()
    request.addfinalizer(lambda: remove_folder(folder))
    async with private_host() as kind, SandboxNode(folder, settings=settings, api=ApiServer(extra=KINDS)) as node:
        harness = Harness(node, kind)
        thirdparty.install_link_group(folder / "site")
        harness.environ.update(thirdparty.path(folder / "site"))
        harness.api.update(with_zone(harness.api.get("nodes", node.name)))
        await asyncio.to_thread(subprocess.run, ["ip", "-batch", "-"], input=HOST.encode(), check=True)
        track_connections()
        with ExitStack() as stack:
            start_dhcp_server(stack)
            start(stack, sys.executable, "-m", "dragoman", "--config", node.settings_file, "controller")
            await harness.start()
            await fail_a_takeover(harness)
            await run_pods(harness)
            await harness.agent.kill()
            save(harness)


def with_zone(node):
    node["metadata"].setdefault("labels", {})["example.com/zone"] = "a"
    return node


async def fail_a_takeover(harness):
    new = NewAgent(harness).process
    await new.start()
    await new.kill()
    await harness.agent.ready()


async def run_pods(harness):
    pool = {"cidr": "198.51.100.0/29", "gateway": "198.51.100.1", "exclude": ["198.51.100.2"]}
    selector = {"matchExpressions": [{"key": "example.com/off", "operator": "DoesNotExist"}]}
    harness.apply(
        address_pool("storage", pool, routes=[{"destination": "10.1.0.0/16", "metric": 5}], namespaces=["default"]),
        address_pool("stable", {"cidr": "198.18.1.0/24", "start": "198.18.1.10"}, stable=True, network="blue"),
        address_pool("guests", {"cidr": "198.18.4.0/24"}, {"cidr": "2001:db8:4::/64"}),
        API
        | {"kind": "ClusterConfig", "metadata": {"name": "all"}, "spec": {"nodeSelector": selector, "spec": SETTINGS}},
    )
    others = {"stable": ("macvlan", {"addressFrom": {"pool": "stable"}}), "guest": ("macvlan", GUEST)}
    for name, (manager, parameters) in (PODS | others).items():
        own = f'{objects.manager_is(manager)} && device.attributes["{objects.DRIVER}"].pool == "all"'
        own += f' && device.attributes["{objects.DRIVER}"].entry == "local0"' * (manager == "bridge")
        harness.apply(objects.device_class(name, own, {"podIfName": "net1", **parameters}))
    for name in PODS:
        harness.start_pod(name, request=objects.request(device_class_name=name))
    harness.apply(objects.claim("stable", objects.devices([objects.request(device_class_name="stable")])))
    harness.apply(objects.pod("stable", claims={"nic": "stable"}), *multus_workload())
    await harness.running(*PODS, "stable", "multus")
    await migrate_a_guest(harness)
    await harness.attached(*PODS, "source", "target")
    await harness.settled()

    def is_complete():
        plurals = ("clusterconfigs", "nodeconfigs", "addresspools", "ipamclaims")
        statuses = (each.get("status", {}) for each in harness.api.list("nodereports"))
        reports = (all(map(each.get, ("problems", "links", "unhealthy", "withheld"))) for each in statuses)
        described = all(each.get("status") for plural in plurals for each in harness.api.list(plural))
        return described and any(reports) and any(each["endpoints"] for each in harness.api.list("endpointslices"))

    await harness.until(is_complete, "the statuses and the EndpointSlice are written")


async def migrate_a_guest(harness):
    """Leave a virtual machine in the middle of a migration, so that its reservation has both holders."""
    head = {"apiVersion": "kubevirt.io/v1", "name": "web", "controller": True}
    machine, instance = (head | {"kind": kind, "uid": kind} for kind in ("VirtualMachine", "VirtualMachineInstance"))
    metadata = {"name": "web.lan", "namespace": "default", "ownerReferences": [machine]}
    claim = {"apiVersion": "k8s.cni.cncf.io/v1alpha1", "kind": "IPAMClaim", "metadata": metadata}
    harness.apply(claim | {"spec": {"network": "guests", "interface": "net1"}})
    harness.apply(objects.template("guest", objects.devices([objects.request(device_class_name="guest")])))
    for name in ("source", "target"):
        pod = objects.pod(name, templates={"nic": "guest"})
        pod["metadata"]["ownerReferences"] = [instance]
        harness.apply(pod)
        await harness.running(name)


def multus_workload():
    """Yield a definition, a converted pod, and a Service for the pod's address on that network."""
    metadata = {"name": "lan", "namespace": "default"}
    definition = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    annotations = {"k8s.v1.cni.cncf.io/nodeSelector": "example.com/zone=a"}
    yield definition | {"metadata": metadata | {"annotations": annotations}, "spec": {"config": json.dumps(LAN)}}
    pod = objects.pod("multus")
    pod["metadata"] |= {"labels": {"app": "db"}, "annotations": {"k8s.v1.cni.cncf.io/networks": "lan"}}
    yield admit(pod, ())
    metadata = metadata | {"annotations": {"dragoman.dev/network": "lan", "dragoman.dev/selector": "app=db"}}
    spec = {"clusterIP": "None", "ipFamilies": ["IPv4"], "publishNotReadyAddresses": True}
    yield {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}


def ip(*arguments, inside=()):
    return json.loads(subprocess.check_output([*inside, "ip", "-json", "-details", *arguments]))


def node_access(harness):
    """Return what node access has put into the kernel, which has all of its state."""
    [name] = (each for each in harness.host_links() if each.startswith("drgnode"))
    in_pod = ("nsenter", f"--net={harness.node.pods.netns('reached')}")
    [rules] = (each for each in (nft(f"list {line}") for line in nft("list tables").splitlines()) if name in each)
    return {
        "link": ip("link", "show", name)[0],
        "routes": [each for family in ("-4", "-6") for each in ip(family, "route", "show", "dev", name)],
        "neighbours": ip("neighbour", "show", "dev", name, "nud", "permanent"),
        "podNeighbours": ip("neighbour", "show", "dev", "net1", "nud", "permanent", inside=in_pod),
        "rules": rules,
        "forwarding": Path(f"/proc/sys/net/ipv4/conf/{name}/forwarding").read_text().strip(),
    }


def save(harness):
    save_node(harness, OUTPUT, PLURALS)
    shutil.copy(harness.node.folder / "run/takeover.json", OUTPUT)
    (OUTPUT / "node-access.json").write_text(json.dumps(node_access(harness), indent=2) + "\n")
    without_bytecode = shutil.ignore_patterns("__pycache__")
    shutil.copytree(thirdparty.LINK_GROUP / "src", OUTPUT / "link-group-plugin/src", ignore=without_bytecode)
