"""Sixteen links of one pool on a real node, with a default route that leaves the cluster on ``eth0``."""

from pathlib import Path

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.nodes import files
from tests.objects.addresses import address_pool

CRDS = [f"--filename={path}" for path in (Path(__file__).parents[2] / "deploy" / "crds").glob("address*.yaml")]
GATEWAY, REMOTE, WIRE = "198.18.0.1", "198.19.0.1", "uplink1-wire"


@pytest.fixture
def network(case):
    node = case.node
    node.kubectl("apply", "--server-side", "--force-conflicts", *CRDS)
    node.kubectl("wait", "--for=condition=Established", "--timeout=100s", *CRDS)
    pools = "/apis/dragoman.dev/v1alpha1/addresspools"
    pool = address_pool("rails", {"cidr": "198.18.0.0/24", "gateway": GATEWAY}, routes=[{"destination": "0.0.0.0/0"}])
    case.api.request("POST", pools, pool)
    for address in (f"{GATEWAY}/24", f"{REMOTE}/32"):
        node.run("ip", "address", "add", address, "dev", WIRE)
    yield
    case.delete("job")
    node.run("ip", "-4", "address", "flush", "dev", WIRE)
    case.api.request("DELETE", f"{pools}/rails")


@pytest.mark.extended
@pytest.mark.usefixtures("network")
def test_each_link_reaches_beyond_the_gateway_and_services_stay_on_eth0(case):
    parameters = {"podIfName": "net{n}", "addressFrom": {"pool": "rails"}, "keepClusterRoutes": True}
    case.create(objects.template("net", objects.request("net", "shared"), config=[objects.config(parameters)]))
    case.create(objects.pod("job", *(objects.of_template("net", f"rail{number}") for number in range(16))))
    case.running("job")

    case.exec("job", "sh", "-ec", f"for n in $(seq 16); do ping -c 1 -W 30 -I net$n {REMOTE}; done")
    assert " dev net" in case.exec("job", "ip", "route", "get", REMOTE)
    for address in ("10.96.0.10", files.pod_range(2).partition("/")[0], files.ADDRESS):
        assert " dev eth0" in case.exec("job", "ip", "route", "get", address)
    case.exec("job", "ping", "-c", "1", "-W", "30", files.ADDRESS)
