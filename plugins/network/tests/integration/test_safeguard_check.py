"""``config check`` names the Networks whose running pods rely on an agent that neither probes nor ignores routers."""

import pytest
import yaml
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER

STATIC = {"type": "macvlan", "parent": "eth1", "parameters": {"addresses": ["192.0.2.9/24"]}}
CHOSEN = {"type": "macvlan", "parent": "eth1", "allowed": {"addresses": {}}}
LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
ADVERTISED = {"autoconfigured": ["2001:db8:1::9/64"]}
ROUTER = "an IPv6 router advertises itself to pod default/web"


def running(network, pod, attached, **data):
    """Return the claim of a pod with the address 192.0.2.9, as an agent of 0.1.8 has left it."""
    device = {"driver": DRIVER, "pool": "node", "device": "eth1-mv"}
    data |= {
        "apiVersion": "status.dragoman.dev/v1",
        "advertised": {"attributes": {"entry": {"string": translate(network, DRIVER).entries[0]}}},
        "attachment": {"podName": pod, "attached": {"ips": ["192.0.2.9/24"], **attached}},
    }
    allocation = {"devices": {"results": [device | {"request": "net"}]}}
    claim = objects.claim(pod, objects.devices([objects.request("net", "lan")]))
    return claim | {"status": {"allocation": allocation, "devices": [device | {"data": data}]}}


def check(spec, *pods, attached=None, **data):
    network = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}
    documents = yaml.safe_dump_all([network, *(running(network, pod, attached or {}, **data) for pod in pods)])
    return CliRunner().invoke(main, ["config", "check", "--strict", "-"], documents)


@pytest.mark.parametrize(
    ("spec", "attached", "warning"),
    [
        (LAN, ADVERTISED, ROUTER),
        ({"type": "macvlan", "parent": "eth1", "dhcp": True}, ADVERTISED, ROUTER),
        (LAN, {}, ""),
        (LAN | {"ranges": ["192.0.2.0/24", "2001:db8::/64"]}, ADVERTISED, ""),
        (LAN | {"gateways": ["192.0.2.1"], "routes": [{"destination": "default"}]}, ADVERTISED, ""),
        (LAN | {"parameters": {"interfaceSysctlIPv6": {"accept_ra_defrtr": 0}}}, ADVERTISED, ""),
        (STATIC, {}, "a new pod waits while another has them"),
        (STATIC | {"parameters": STATIC["parameters"] | {"detectConflicts": False}}, {}, ""),
    ],
)
def test_a_network_is_named_if_its_next_pods_would_differ(spec, attached, warning):
    result = check(spec, "web", attached=attached)
    assert result.exit_code == (1 if warning else 0), result.output
    assert warning in result.output


def test_pods_that_share_an_address_are_named():
    assert "several pods have 192.0.2.9, such as default/a" in check(CHOSEN, "a", "b").output


def test_a_pod_that_has_the_safeguards_already_is_no_reason_to_warn():
    result = check(LAN, "web", attached=ADVERTISED, safeguards={"probe": True, "no_advertised_default": True})
    assert result.exit_code == 0, result.output
