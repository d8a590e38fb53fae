"""The plugin on a node with simulated RDMA devices."""

from dataclasses import replace

from prometheus_client.parser import text_string_to_metric_families

import dragoman_hookspecs as specs
from dragoman_rdma import plugin
from dragoman_testkit.bench import allocate, context
from dragoman_testkit.contract import LinkBench
from dragoman_testkit.rdma import SimulatedRdma
from dragoman_testkit.sysfs import write_files


class Node:
    """Has mlx5_1 and mlx5_2, whose tos is 8."""

    def __init__(self, folder):
        self.sys, self._scrapes = folder / "sys", []
        self.rdma = SimulatedRdma(self.sys)
        for number in (1, 2):
            (function := self.sys / f"devices/0000:0{number}:00.0").mkdir(parents=True)
            self.rdma.add(f"mlx5_{number}", function, link_layer="Ethernet")
            write_files(self.tos(number).parent, default_roce_tos=8)
        self.device = self.sys / "class/infiniband/mlx5_1"
        base = context(folder, specs.HostPaths(sys=self.sys))
        self.context = replace(base, device_metrics=self._scrapes.append)
        self.start()

    def start(self):
        self.bench = LinkBench(plugin.create(self.context, plugin.settings()), 30)

    def tos(self, number=1):
        return self.sys / f"kernel/config/rdma_cm/mlx5_{number}/ports/1/default_roce_tos"

    def add_gid(self, index, gid, kind="RoCE v2", link="net1"):
        for folder, text in (("gids", gid), ("gid_attrs/types", kind), ("gid_attrs/ndevs", link)):
            write_files(self.device / "ports/1" / folder, **{str(index): text})

    def describe(self, *devices):
        listed = [specs.ClaimDevice(record=each, manager="any", parameters=parameters) for each, parameters in devices]
        return self.bench.call("describe_claim", specs.DescribeClaim(devices=listed))

    def link(self, device, **parameters):
        return specs.Attachment(
            id="1",
            pod=specs.Pod(namespace="default", name="app", uid="uid"),
            netns=specs.Netns(path="", cookie=""),
            interface="net1",
            manager="any",
            record=device,
            parameters=plugin.parameters(**parameters),
        )

    def attach(self, device, **parameters):
        self.bench.repair(link := self.bench.plan(self.link(device, **parameters)))
        return link

    def detach(self, link):
        self.bench.call("after_detach", specs.DetachLink(link=link, netns=None))

    def scrape(self, *devices):
        text = self._scrapes[-1]([specs.HeldDevice(record=each, manager="any", pods=pods) for each, pods in devices])
        return {each.name.removeprefix("dragoman_rdma_"): each.samples for each in text_string_to_metric_families(text)}


def plain(*ips, **state):
    return specs.Record(
        allocation=allocate(specs.Device(name="nic", identity="nic"), specs.Parameters()),
        prepared=specs.Prepared(target=specs.Link(name="eth1", identity="nic"), state=state),
        attached=specs.Attached(interface="net1", ips=ips) if ips else None,
    )


def own(number=1):
    companions = (specs.Companion(kind="rdma", name=f"mlx5_{number}"),)
    target = specs.Link(name="eth1", identity=f"pci:0000:0{number}:00.0", companions=companions)
    return replace(plain(), prepared=specs.Prepared(target=target))
