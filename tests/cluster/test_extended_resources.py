"""Pods that ask for devices with a resource limit and name no claim: a class's ``extendedResourceName``."""

import pytest

from tests.cluster.harness.objects import container, device_class, pod
from tests.cluster.harness.programs import build

pytestmark = pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36")

RESOURCE = "example.com/nic"


@pytest.fixture
def offer(case):
    def create(parameters):
        made = device_class("lab", parameters, name="by-limit")
        case.api.apply(made | {"spec": made["spec"] | {"extendedResourceName": RESOURCE}})

    yield create
    case.api.delete("DeviceClass", "by-limit")


def limited(name, *limits):
    containers = [
        container(f"c{index}") | {"resources": {"limits": {RESOURCE: limit}}} for index, limit in enumerate(limits)
    ]
    return pod(name, containers=containers)


def links(case, name):
    return set(case.exec(name, "ls", "/sys/class/net", container="c0").split()) - {"lo", "eth0"}


def test_a_limit_gives_that_many_links_with_the_parameters_of_the_class(case, offer):
    offer({"podIfName": "net1", "mtu": 1400})
    case.create(limited("one", 1), limited("two", 2))
    case.running("one", "two")

    assert (links(case, "one"), links(case, "two")) == ({"net1"}, {"net1", "net2"})
    assert case.exec("two", "cat", "/sys/class/net/net2/mtu").strip() == "1400"
    case.delete("one", "two")
    case.until(lambda: not case.rows(), "the devices are free")


@pytest.mark.extended
def test_the_limits_of_several_containers_need_a_numbered_name(case, offer):
    offer({"podIfName": "net{n}"})
    case.create(limited("both", 1, 2))
    case.running("both")

    assert links(case, "both") == {"net1", "net2", "net3"}
    claim = case.pod("both")["status"]["extendedResourceClaimStatus"]["resourceClaimName"]
    found = case.exec("both", "find", "/var/run/kubernetes.io/dra-device-attributes", "-type", "f", container="c1")
    assert f"/resourceclaims/{claim}/container-1-request-0/" in found
