"""A pod's traffic goes where it went under Multus. ``DRAGOMAN_FLOW_SEEDS=0:500`` tries more generated networks."""

import os
from dataclasses import replace

import pytest

from tests.cluster.harness.programs import runtime
from tests.cni.flows import comparison
from tests.cni.flows.scenarios import Scenario, generate, link
from tests.cni.flows.topology import LANS

pytestmark = pytest.mark.kernel

SEEDS = range(*map(int, os.environ.get("DRAGOMAN_FLOW_SEEDS", "0:6").split(":")))
SBR, DHCP = {"type": "sbr"}, {"type": "dhcp"}


def static(number, routes, *chained, **entry):
    """``routes`` has the host number of the router for each destination."""
    lan = LANS[number - 1]
    ipam = {"type": "static", "routes": [{"dst": to, "gw": lan.host(4, router)} for to, router in routes.items()]}
    return link(number, lan, ipam, *chained, entry={"ips": [lan.cidr(4, 20)], **entry})


def routed(number, lan):
    ipam = {"type": "static", "routes": [{"dst": "0.0.0.0/0", "gw": lan.host(4, 254)}]}
    return link(number, lan, ipam, entry={"ips": [lan.cidr(4, 20)]})


def in_one_subnet(*routes, **options):
    links = []
    for number, of_link in enumerate(routes, 1):
        written = [{"dst": to, "gw": LANS[0].host(4, router)} for to, router in of_link.items()]
        links.append(
            link(number, LANS[0], {"type": "static", "routes": written}, entry={"ips": [f"192.0.2.2{number}/24"]})
        )
    return Scenario(links, **options)


KNOWN = {
    "two default routers in one subnet": in_one_subnet({"0.0.0.0/0": 1}, {"0.0.0.0/0": 254}, lost="net2"),
    "the other link's router": in_one_subnet({"10.21.0.0/16": 254}, {"0.0.0.0/0": 1}, rp_filter=1),
    "no routes of its own, and a strict filter": in_one_subnet({"10.21.0.0/16": 254}, {}, rp_filter=1),
    "node ports with sbr": Scenario([static(1, {"0.0.0.0/0": 1}, SBR)]),
    "Services with sbr": Scenario([static(1, {"0.0.0.0/0": 1, "10.0.0.0/8": 254, "10.20.0.0/16": 1}, SBR)]),
    "a lost VPN": Scenario([static(1, {}, **{"default-route": ["192.0.2.1"]})]),
    "equal routes": Scenario([static(1, {"10.16.0.0/12": 1}), static(2, {"10.16.0.0/12": 1})]),
    "the router of a lease": Scenario([link(1, LANS[0], DHCP)]),
    "a lease before a link in its subnet": Scenario([link(1, LANS[0], DHCP), routed(2, LANS[0])]),
    "a lease after a default route": Scenario([routed(1, LANS[1]), link(2, LANS[0], DHCP)], lost="net2"),
}


@pytest.fixture(scope="module")
def compared(tmp_path_factory):
    with comparison.started(runtime.installed() / "cni", tmp_path_factory.mktemp("flows")) as started:
        yield started


@pytest.mark.parametrize("name", KNOWN)
def test_a_network_that_once_broke_a_rule_keeps_both(compared, name):
    assert compared.violations(KNOWN[name]) == []


@pytest.mark.parametrize("seed", SEEDS)
def test_a_generated_network_keeps_both_rules(compared, seed):
    scenario = generate(seed)
    violations = compared.violations(scenario)
    assert not violations, "\n".join([str(scenario), *violations])


@pytest.mark.parametrize(
    ("name", "planted", "violation"),
    [
        ("node ports with sbr", "rule delete from 10.244.1.2", "only under CNI: tcp from client 192.0.2.60"),
        ("node ports with sbr", "route delete 192.0.2.0/24", "only under 0.1.3: tcp to neighbour 192.0.2.200"),
        ("a lost VPN", "route add default via 10.244.1.1 metric 9", "agent is down: leaks: udp to internet"),
    ],
)
def test_a_planted_bug_is_found(compared, name, planted, violation):
    # On a busy machine, a short round can miss the flow that shows the bug.
    slower = (replace(compared, quiet_seconds=seconds) for seconds in (0.015, 0.2, 2, 5))
    assert any(violation in str(run.violations(KNOWN[name], planted=[planted], retries=())) for run in slower)


def test_the_annotation_gives_the_parameters_of_the_release(compared):
    for scenario in (*KNOWN.values(), *map(generate, range(50))):
        links = [
            replace(plain, annotations=plain.annotations | {"multus.dragoman.dev/legacy-routes": "true"})
            for plain in scenario.links
        ]
        current, released = compared.parameters(Scenario(links))
        assert current == released
