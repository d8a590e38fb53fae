"""Whatever ``convert`` accepts gives output that passes ``config check``, for random definitions and pods."""

import bisect
import json
import os
import random

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.documents import to_yaml
from dragoman_multus._migration.convert import Options, convert

SEEDS = range(2, 2 + int(os.environ.get("DRAGOMAN_CONVERT_SEEDS", "1")))
COUNT = 150
MAC = "02:00:00:00:00:07"
V4, V6 = ["192.0.2.0/24", "192.0.2.0/30", "192.0.2.5/29", "192.0.2.0/31"], ["2001:db8::/64", "2001:db8::/126"]
IPS = [*(f"192.0.2.{n}" for n in (0, 1, 1, 2, 2, 3, 6, 255)), "198.51.100.1", "2001:db8::1", "fe80::1", "0.0.0.0"]
ADDRESSES = ["192.0.2.2/24", "192.0.2.1/32", "192.0.2.0/24", "2001:db8::2/64", "198.51.100.9/24"]
SYSCTLS = ["net.ipv4.conf.net1.rp_filter", "net.ipv6.conf.net1.disable_ipv6", "net/ipv6/conf/red/accept_dad"]
RESOURCES = ["fast", "Fast_1", "a" * 63]


class Generator(random.Random):
    """Each option is a list of values, or a function that returns one."""

    def some(self, **options):
        chosen = {key: each for key, each in options.items() if self.random() < 0.35}
        return {key: each() if callable(each) else self.choice(each) for key, each in chosen.items()}

    def several(self, create):
        return lambda: [create() for _ in range(self.randint(1, 2))]

    def route(self):
        destination = self.choice([*V4, *V6, "0.0.0.0/0", "0.0.0.0/0", "::/0", "10.0.0.0/8"])
        return {"dst": destination} | self.some(gw=IPS, priority=[0, 5], table=[0, 9, 254, 255], scope=[0, 253, 254])

    def local_range(self):
        return {"subnet": self.choice(V4 + V6)} | self.some(rangeStart=IPS, rangeEnd=IPS, gateway=IPS)

    def shared_range(self):
        exclude = self.several(lambda: self.choice(IPS + V4 + V6))
        return {"range": self.choice(V4 + V6)} | self.some(range_start=IPS, range_end=IPS, exclude=exclude)

    def ipam(self):
        addresses = self.several(lambda: {"address": self.choice(ADDRESSES)} | self.some(gateway=IPS))
        shared = self.some(gateway=IPS, addresses=addresses, network_name=["a", "Not a label"])
        kind, keys = self.choice(
            [
                ("static", self.some(addresses=addresses)),
                ("host-local", self.local_range()),
                ("host-local", {"ranges": self.several(self.several(self.local_range))()}),
                ("whereabouts", self.shared_range() | shared),
                ("whereabouts", {"ipRanges": self.several(self.shared_range)()} | shared),
                ("dhcp", {}),
                ("nv-ipam", self.some(poolName=["a", "a.b,c", "A b", "a" * 253], poolType=["CIDRPool"])),
            ]
        )
        return {"type": kind, **keys} | self.some(routes=self.several(self.route))

    def link(self):
        parent, yes, vlans = {"master": self.choice(["eth1", "eth2", "eth1.7", "a*"])}, [True], [0, 1, 7, 4094]
        bridge = self.some(bridge=["br0", "eth1"], vlan=vlans, vlanTrunk=[[{"id": 7}], [{"minID": 1, "maxID": 9}]])
        bridge |= self.some(isGateway=yes, isDefaultGateway=yes, hairpinMode=yes, promiscMode=yes, macspoofchk=yes)
        bridge |= self.some(preserveDefaultVlan=[True, False], disableContainerInterface=yes, portIsolation=yes)
        vf = self.some(vlan=vlans, vlanQoS=[0, 3], vlanProto=["802.1ad"], trust=["on"], spoofchk=["off"], mac=[MAC])
        vf |= self.some(min_tx_rate=[0, 10], max_tx_rate=[0, 10**7], link_state=["disable"], deviceID=["0000:3b:00.1"])
        bond = {"linksInContainer": True, "links": [{"name": "net1"}, {"name": "net2"}]}
        bond |= {"mode": self.choice(["active-backup", "802.3ad", "balance-tlb"]), "miimon": self.choice(["0", "100"])}
        bond |= self.some(failOverMac=[1, 2], tlbDynamicLb=[0], xmitHashPolicy=["layer2"], allSlavesActive=[1])
        kind, keys = self.choice(
            [
                ("macvlan", parent | self.some(mode=["private", "passthru"], mac=[MAC])),
                ("macvlan", {}),
                ("ipvlan", parent | self.some(mode=["l3", "l3s"])),
                ("vlan", parent | {"vlanId": self.choice(vlans)}),
                ("bridge", bridge),
                ("host-device", self.some(device=["eth1", "eth3"], hwaddr=[MAC], pciBusID=["0000:3b:00.1"])),
                ("sriov", vf),
                ("ib-sriov", self.some(vfioPciMode=yes, link_state=["enable"])),
                ("bond", bond),
            ]
        )
        keys |= self.some(mtu=[68, 1280, 9000], allowPersistentIPs=yes, capabilities=[{"ips": True}])
        return {"type": kind, **keys} | ({"ipam": self.ipam()} if self.random() < 0.8 else {})

    def chained(self):
        sysctls = [{"net.ipv4.conf.IFNAME.rp_filter": "0"}, {"net.ipv6.conf.IFNAME.disable_ipv6": "1"}, {"net.a": ""}]
        return self.choice(
            [
                {"type": "tuning"} | self.some(mac=[MAC], mtu=[576, 9000], promisc=[True], txQLen=[0], sysctl=sysctls),
                {"type": "sbr"} | self.some(table=[9, 254], gateways=[["192.0.2.1"]]),
                {"type": "vrf", "vrfname": self.choice(["red", "net1", "eth0"])} | self.some(table=[9, 254]),
                {"type": "bandwidth"} | self.some(egressRate=[8000, 10**14], egressBurst=[1], ingressRate=[10**6]),
            ]
        )

    def definition(self, name):
        plugins = [self.link(), *(self.chained() for _ in range(self.choice([0, 0, 1, 2])))]
        annotations = self.some(**{"k8s.v1.cni.cncf.io/nodeSelector": ["zone=a"]})
        annotations |= self.some(
            **{f"multus.dragoman.dev/{key}": ["true"] for key in ("node-access", "keep-cluster-routes")}
        )
        annotations |= {"k8s.v1.cni.cncf.io/resourceName": "example.com/fast"} if self.random() < 0.7 else {}
        header = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
        spec = {"config": json.dumps({"plugins": plugins})}
        return header | {"metadata": {"name": name, "annotations": annotations}, "spec": spec}

    def pod(self, name, networks):
        options = {"ips": lambda: [self.choice(ADDRESSES)], "mac": [MAC], "default-route": [[], ["192.0.2.1"]]}
        options |= {"interface": ["net2", "red", "lo", "a{n}"], "ipam-claim-reference": ["vm", "Not a name"]}
        entries = [{"name": self.choice(networks)} | self.some(**options) for _ in range(self.randint(1, 3))]
        metadata = {"name": name, "annotations": {"k8s.v1.cni.cncf.io/networks": json.dumps(entries)}}
        sysctl = {"name": self.choice(SYSCTLS), "value": self.choice(["0", "1", "on"])}
        spec = {"containers": [{"name": "app"}]} | self.some(securityContext=[{"sysctls": [sysctl]}], nodeName=["a"])
        return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}

    def pfs(self):
        names = self.several(
            lambda: self.choice(["eth1", "eth1#0-3", "eth2#2,9-70", "a*", "a" * 16, "a b", "eth1#3,3"])
        )
        return self.some(pfNames=names, rootDevices=[["0000:3b:00.0"], ["3b:00.1#1"]])

    def node_policy(self, name):
        spec = {"resourceName": self.choice(RESOURCES), "numVfs": self.choice([1, 8, 65535])}
        spec["nicSelector"] = self.pfs() | self.some(vendor=["8086"], deviceID=["0x154c"])
        spec |= self.some(mtu=[68, 9000], deviceType=["vfio-pci"], isRdma=[True], linkType=["ib"], priority=[0, 99])
        spec |= self.some(needVhostNet=[True], externallyManaged=[True], nodeSelector=[{"a": ""}])
        return {"kind": "SriovNetworkNodePolicy", "metadata": {"name": name}, "spec": spec}

    def resource(self):
        selectors = self.pfs() | self.some(vendors=[["15b3"]], pciAddresses=[["3b:02.0"]], linkTypes=[["ether"]])
        selectors |= self.some(drivers=[["iavf"], ["vfio-pci", "igb_uio"], ["a/b"]], isRdma=[True], needVhostNet=[True])
        prefix = self.some(resourcePrefix=["example.com", f"{'a' * 63}.example.com"])
        return {"resourceName": self.choice(RESOURCES), "selectors": selectors} | prefix

    def device_plugin(self, namespace):
        key = self.choice(["config.json", "node-1", f"{'a' * 60}.example.com"])
        data = {key: json.dumps({"resourceList": self.several(self.resource)()})}
        return {"kind": "ConfigMap", "metadata": {"name": "device-plugin-config", "namespace": namespace}, "data": data}

    def policy(self, name, networks):
        version = self.choice(["v1beta1", "v1beta2", "v1"])
        metadata = {"name": name, "annotations": {"k8s.v1.cni.cncf.io/policy-for": self.choice(networks)}}
        header = {"apiVersion": f"k8s.cni.cncf.io/{version}", "kind": "MultiNetworkPolicy"}
        return header | {"metadata": metadata, "spec": {"podSelector": {}}}


def accepted(bodies):
    results = convert([Manifest("file", each) for each in bodies], Options(driver="net.dragoman.dev"))
    return [each for each in results if not each.errors]


@pytest.mark.variation
@pytest.mark.parametrize("seed", SEEDS)
def test_the_output_passes_config_check(tmp_path, seed):
    generator = Generator(seed)
    definitions = [each.manifest.body for each in accepted(generator.definition(f"n{n}") for n in range(COUNT))]
    names = [each["metadata"]["name"] for each in definitions]
    results = accepted([*definitions, *(generator.pod(f"p{n}", names) for n in range(COUNT))])
    assert min(len(names), len(results) - len(names)) > COUNT / 10
    policies = accepted(generator.policy(f"m{n}", names) for n in range(6))
    assert_valid(tmp_path, [*results, *policies])


@pytest.mark.parametrize("seed", SEEDS)
def test_the_output_for_resources_passes_config_check(tmp_path, seed):
    generator = Generator(seed)
    results = accepted(
        create(f"r{n}") for n in range(20) for create in (generator.node_policy, generator.device_plugin)
    )
    assert len(results) > 5
    assert_valid(tmp_path, results)


def hosts(count):
    return [f"10.0.{n // 100}.{n % 100 * 2 + 3}" for n in range(count)]


def routes(count):
    return [{"dst": f"172.16.{n // 250}.{n % 250}/32"} for n in range(count)]


def network(*chained, name="long", **main):
    config = json.dumps({"plugins": [{"type": "macvlan", "master": "eth1"} | main, *chained]})
    return {"kind": "NetworkAttachmentDefinition", "metadata": {"name": name}, "spec": {"config": config}}


def pooled(**keys):
    return network(ipam={"type": "whereabouts", "range": "10.0.0.0/16", **keys})


def in_ranges(count, **keys):
    return network(
        ipam={"type": "host-local", "ranges": [[{"subnet": f"10.{n}.0.0/24"} for n in range(count)]], **keys}
    )


GROWING = {
    "exclusions": lambda n: pooled(exclude=hosts(n)),
    "exclusions and a router": lambda n: pooled(exclude=hosts(n), routes=[{"dst": "0.0.0.0/0", "gw": "10.0.9.1"}]),
    "routes of the class": lambda n: pooled(gateway="10.0.0.1", routes=routes(n)),
    "routes of the pool": lambda n: in_ranges(2, routes=routes(n)),
    "ranges": in_ranges,
    "addresses": lambda n: pooled(addresses=[{"address": f"{each}/16"} for each in hosts(n)]),
    "search domains": lambda n: network(dns={"search": [f"<{each}>.example.com" for each in hosts(n)]}),
    "sysctls": lambda n: network({"type": "tuning", "sysctl": {f"net.core.setting_{i}": "1" for i in range(n)}}),
    "name": lambda n: network(name="a" * n),
}


@pytest.mark.variation
def test_the_largest_definitions_that_are_accepted_pass_config_check(tmp_path):
    results = []
    for number, (what, create) in enumerate(GROWING.items()):
        largest = bisect.bisect(range(1, 512), False, key=lambda n, create=create: not accepted([create(n)]))
        assert 15 <= largest < 511, what
        body = create(largest)
        body["metadata"]["namespace"] = f"space-{number}"  # as long as "default"
        results += accepted([body])
    assert len(results) == len(GROWING)
    assert_valid(tmp_path, results)


def assert_valid(folder, results):
    (file := folder / "native.yaml").write_text(
        "\n---\n".join(to_yaml(one) for each in results for one in each.objects)
    )
    checked = CliRunner().invoke(main, ["config", "check", str(file)])
    assert (checked.stdout, checked.exit_code) == ("", 0), checked.stdout
