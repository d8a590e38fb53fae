"""The annotation network-status, from real links and with an API server in memory."""

import json
import logging
import subprocess
from dataclasses import dataclass, field

import pytest

from dragoman_hookspecs import (
    ApiRefused,
    Attached,
    Device,
    Dns,
    MetadataDevice,
    Parameters,
    PodDevice,
    Record,
    ReportAs,
    ReportPod,
    Route,
)
from dragoman_multus._status import annotation
from dragoman_testkit import netns
from dragoman_testkit.bench import allocate

KEY = "k8s.v1.cni.cncf.io/network-status"
LOGGER = logging.getLogger("test")


@dataclass
class Pods:
    annotations: dict = field(default_factory=dict)
    refusal: ApiRefused | None = None
    requests: list = field(default_factory=list)

    def get(self, path):
        self.requests.append(("get", path))
        return {"metadata": {"annotations": self.annotations}}

    def apply(self, path, body):
        self.requests.append(("apply", path, body["metadata"]["uid"]))
        if self.refusal:
            raise self.refusal
        self.annotations |= body["metadata"]["annotations"]


def device(parameters, network_data, *, attached=True, **attributes):
    allocation = allocate(Device(name="d", identity="d"), parameters)
    record = Record(
        allocation=allocation, attached=Attached(interface=network_data["interfaceName"]) if attached else None
    )
    values = {name: {"string": value} for name, value in attributes.items()}
    described = MetadataDevice(
        request="r", driver="d", pool="n", device="d", share_id=None, attributes=values, network_data=network_data
    )
    return PodDevice(record=record, metadata=described)


STORAGE = ReportAs(name="red/storage", dns=Dns(search=("example.com",)))
LINK = device(Parameters(report_as=STORAGE), {"interfaceName": "net1"})
VF = device(
    Parameters(report_as=ReportAs(name="red/fast"), routes=(Route(destination="default", gateway="10.2.0.1"),)),
    {"interfaceName": "net2", "hardwareAddress": "02:00:00:00:00:02", "ips": ["10.2.0.5/24"]},
    attached=False,
    pfPciBusID="0000:3b:00.0",
    **{"resource.kubernetes.io/pciBusID": "0000:3b:02.1"},
)


def write(cluster, *devices, namespace=None, required=True):
    request = ReportPod(namespace="red", name="db", uid="u1", netns=namespace, devices=devices, cluster=cluster)
    annotation.write(request, required=required, logger=LOGGER)
    return json.loads(cluster.annotations.get(KEY, "null"))


def ip(pod, *commands):
    with pod.entered():
        subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


@pytest.fixture
def pod():
    with netns.private_host(), netns.pod() as made:
        ip(
            made,
            "link add eth0 address 02:00:00:00:00:0a mtu 1450 type veth peer name net1",
            "link set net1 address 02:00:00:00:00:01 mtu 9000",
            *(f"link set {name} up" for name in ("lo", "eth0", "net1")),
            "addr add 10.0.0.5/24 dev eth0",
            "route add default via 10.0.0.1",
            "addr add 192.0.2.5/24 dev net1",
            "addr add 2001:db8::5/64 dev net1 nodad",
            "route add 10.9.0.0/16 via 192.0.2.9",
            "route add default via 192.0.2.1 table 100",
        )
        yield made


@pytest.mark.kernel
def test_one_request_writes_the_default_network_and_every_device_in_order(pod):
    cluster = Pods()
    default, vf, link = write(cluster, VF, LINK, namespace=pod.netns)
    assert cluster.requests == [("apply", "/api/v1/namespaces/red/pods/db/status", "u1")]
    assert default == {
        "name": "default",
        "interface": "eth0",
        "ips": ["10.0.0.5"],
        "mac": "02:00:00:00:00:0a",
        "mtu": 1450,
        "default": True,
        "gateway": ["10.0.0.1"],
        "dns": {},
    }
    assert link == {
        "name": "red/storage",
        "interface": "net1",
        "ips": ["192.0.2.5", "2001:db8::5"],
        "mac": "02:00:00:00:00:01",
        "mtu": 9000,
        "gateway": ["192.0.2.1"],
        "dns": {"search": ["example.com"]},
    }
    pci = {"pci-address": "0000:3b:02.1", "pf-pci-address": "0000:3b:00.0"}
    assert vf == {
        "name": "red/fast",
        "interface": "net2",
        "ips": ["10.2.0.5"],
        "mac": "02:00:00:00:00:02",
        "gateway": ["10.2.0.1"],
        "dns": {},
        "device-info": {"type": "pci", "version": "1.1.0", "pci": pci},
    }


OF_MULTUS = [{"name": "cbr0", "interface": "eth0"}, {"name": "red/overlay", "interface": "ovn1"}]
FORGED = [{"name": "blue/secret", "interface": "net1"}, {"name": "blue/other", "interface": "net7"}, 7]


@pytest.mark.kernel
@pytest.mark.parametrize(
    ("annotations", "kept"),
    [
        ({KEY: json.dumps([*OF_MULTUS, *FORGED])}, ["red/overlay"]),
        ({KEY: "[]", "multus.dragoman.dev/default-network-status": json.dumps(OF_MULTUS)}, ["red/overlay"]),
        ({KEY: "{"}, []),
        ({KEY: "7"}, []),
    ],
)
def test_of_the_entries_of_multus_only_those_for_other_links_are_kept(pod, annotations, kept):
    ip(pod, "link add ovn1 up type veth peer name wire")
    found = write(Pods(dict(annotations)), LINK, namespace=pod.netns)
    assert [each["name"] for each in found] == ["default", "red/storage", *kept]


@pytest.mark.parametrize(
    ("status", "message", "required", "retried"),
    [
        (404, "pods not found", True, False),
        (422, "metadata.uid: Invalid value: field is immutable", True, False),
        (422, "metadata.annotations: Too long", True, True),
        (403, "forbidden", True, True),
        (403, "forbidden", False, False),
    ],
)
def test_a_refusal_is_an_error_unless_the_pod_is_gone_or_the_right_is_optional(status, message, required, retried):
    cluster, raised = Pods(refusal=ApiRefused(message, status=status)), False
    try:
        write(cluster, VF, required=required)
    except ApiRefused:
        raised = True
    assert (raised, len(cluster.requests)) == (retried, 1)
