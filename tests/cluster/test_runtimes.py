"""What must hold on both runtimes, where CRI-O behaves differently from containerd."""

import contextlib

import pytest

from dragoman_testkit._dhcp_server import Offer, Received, serving
from tests.cluster.harness import objects
from tests.cluster.harness.nodes.container_runtime import RUNTIME, SOCKET
from tests.cluster.harness.nodes.node import LENDERS


def start(case, name, device_class, parameters, **spec):
    request, config = objects.request("net", device_class), objects.config({"podIfName": "net1"} | parameters)
    case.create(objects.template(name, request, config=[config]), objects.pod(name, objects.of_template(name), **spec))


def test_a_host_network_pod_changes_nothing_on_the_node(case):
    """CRI-O reports a path for the node's own network namespace."""
    parameters = {"addresses": ["198.51.100.7/24"], "routes": [{"destination": "203.0.113.0/24"}]}
    start(case, "hosted", "uplink", parameters, hostNetwork=True)

    def tried():
        return case.events("hosted", "DeviceNotAttached") or case.pod("hosted")["status"]["phase"] == "Running"

    case.until(tried, "the agent has seen the sandbox")
    assert case.node.run("ip", "address", "show", "to", "198.51.100.0/24") == ""
    assert case.node.run("ip", "route", "show", "203.0.113.0/24") == ""
    assert "net1" not in case.node.run("ip", "link")
    case.event("hosted", "DeviceNotAttached", "no network namespace of its own")
    assert case.pod("hosted")["status"]["phase"] == "Pending"


def test_a_borrowed_virtual_link_returns_to_the_node(case):
    """CRI-O removes the namespace, which destroys such a link, before it reports the stop."""

    def addresses():
        files = (case.node.spaces.path(f"/sys/class/net/{name}/address") for name in LENDERS)
        return {file.read_text() for file in files if file.exists()}

    before = addresses()
    start(case, "borrower", "borrowed", {})
    case.running("borrower")
    assert len(addresses()) == 1
    case.delete("borrower")
    case.until(lambda: not case.rows(), "the device is free")
    assert addresses() == before


def test_a_dhcp_lease_is_released(case):
    """The release leaves through the pod's link, so it needs the namespace too."""
    wire = "uplink0-wire"
    with contextlib.ExitStack() as stack:
        case.node.ip(f"address add 192.0.2.1/24 dev {wire}")
        stack.callback(case.node.ip, f"address delete 192.0.2.1/24 dev {wire}")
        with case.node.spaces.network():
            server = stack.enter_context(serving(wire, Offer(address="192.0.2.50/24")))
        start(case, "leased", "uplink", {"dhcp": True})
        case.running("leased")
        case.delete("leased")
        case.until(lambda: Received("RELEASE", "192.0.2.50") in server.received, "the server gets a release", 30)


@pytest.mark.extended
def test_a_cdi_folder_that_the_runtime_does_not_read_is_reported(case):
    """The runtimes report their folders under different keys."""
    case.agent.settings["paths"] = {"runtimeSocket": SOCKET}
    case.agent.restart()
    config = case.node.runtime.config_file
    original = config.read_text()

    def restart_with(text):
        config.write_text(text)
        case.node.parts[RUNTIME].end()
        case.node.repair()

    try:
        restart_with(original.replace('cdi_spec_dirs = ["/var/run/cdi"]', 'cdi_spec_dirs = ["/run/elsewhere"]'))
        case.until(lambda: "reads /run/elsewhere" in case.agent.answer().get("reason", ""), "status names it", 60)
        assert not case.agent.status()["ready"]
    finally:
        restart_with(original)
    case.agent.part.wait_ready()
