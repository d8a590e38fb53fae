"""The probe of a link that is still on the host, on real packets."""

import itertools
import time
from pathlib import Path
from types import SimpleNamespace

import pytest

from dragoman_hookspecs import (
    AddressConflict,
    DeviceError,
    EarlyProbe,
    HostPaths,
    Link,
    Parameters,
    ProbeAttempt,
    Safeguards,
)
from dragoman_kit.host import identity
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import _carrier, _neighbours, end_early_probes, move_in, snapshot
from dragoman_testkit.waiting import until
from tests.support.early_probes import check_free_address, check_taken_address, create_link, probe
from tests.support.iproute import ip
from tests.support.switches import neighbour

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("host")]

ADDRESS, STABLE = "192.0.2.10/24", "02:00:00:00:00:77"
FAMILIES = pytest.mark.parametrize("address", [ADDRESS, "2001:db8::10/64"])
KINDS = pytest.mark.parametrize("kind", ["macvlan", "bridge"])


def create_nic(host):
    ip("link add nic0 type veth peer name switch", "link set switch up")
    return Link(name="nic0", identity=identity.identify(host.link("nic0")))


@KINDS
@FAMILIES
@pytest.mark.parametrize("mac", [None, STABLE])
def test_the_wire_sees_one_probe_and_only_the_pods_mac(pod, kind, address, mac):
    check_free_address(create_link(kind), pod, address, mac)


@KINDS
@FAMILIES
def test_a_machine_is_found(kind, address):
    check_taken_address(create_link(kind), address)


@pytest.mark.parametrize("place", ["host", "pod"])
def test_a_bridge_link_probes_only_once_its_port_forwards(pod, monkeypatch, place):
    link, parameters = create_link("bridge"), Parameters(pod_if_name="net1", addresses=(ADDRESS,))
    # A dormant port stays as any port is until the kernel's worker has seen its carrier.
    ip("link set port mode dormant")
    waking = SimpleNamespace(monotonic=time.monotonic, sleep=lambda _: ip("link set port state up"))
    monkeypatch.setattr(_carrier, "time", waking)

    with neighbour("switch") as requests:
        if place == "host":
            probe(link, parameters)
        else:
            move_in(snapshot(link), parameters, pod.netns, safeguards=Safeguards(probe=True))
    assert sum(request.is_probe and request.address == "192.0.2.10" for request in requests) == 3


def test_a_bridge_link_without_a_probe_announces_once_its_port_forwards(pod):
    link = create_link("bridge")
    ip("link set port mode dormant")
    with neighbour("switch") as requests:
        move_in(snapshot(link), Parameters(pod_if_name="net1", addresses=(ADDRESS,)), pod.netns)
        ip("link set port state up")
        until(lambda: any(request.address == "192.0.2.10" for request in requests), "the address is announced")


def test_a_veth_that_leads_to_no_bridge_leaves_the_announcement_to_the_kernel(host, pod, monkeypatch):
    repeated = []
    monkeypatch.setattr(_neighbours, "announce_on_carrier", lambda *arguments, **_: repeated.append(arguments))
    link = create_nic(host)
    with neighbour("switch") as requests:
        move_in(snapshot(link), Parameters(pod_if_name="net1", addresses=(ADDRESS,)), pod.netns)
        until(lambda: any(request.address == "192.0.2.10" for request in requests), "the address is announced")
    assert not repeated


def test_a_nic_of_the_host_probes_too(host, pod):
    check_free_address(create_nic(host), pod, ADDRESS)


def test_a_new_reservation_probes_from_the_links_own_mac(host):
    link = create_link("macvlan")
    with neighbour("switch") as requests:
        assert probe(link, Parameters(addresses=(ADDRESS,), mac=STABLE), hides_mac=True) is EarlyProbe.SILENT
    assert {request.sender for request in requests if request.address == "192.0.2.10"} == {host.link("eth1").mac}


def test_an_address_of_the_parent_is_a_conflict():
    link = create_link("macvlan")
    ip(f"address add {ADDRESS} dev parent")
    with pytest.raises(AddressConflict, match="used by this node"):
        probe(link, Parameters(addresses=(ADDRESS,)))


@pytest.mark.parametrize(("command", "mac"), [("address add 10.0.0.1/24 dev nic0", None), ("link show nic0", STABLE)])
def test_a_nic_that_the_probe_would_change_is_left_to_the_attach(host, command, mac):
    link = create_nic(host)
    ip(command)
    assert probe(link, Parameters(addresses=(ADDRESS,), mac=mac)) is None


def test_the_attach_does_not_wait_for_carrier_again(host, pod, monkeypatch):
    link = create_nic(host)
    ip("link set switch down")
    assert probe(link, Parameters(addresses=(ADDRESS,))) is EarlyProbe.NO_CARRIER

    monkeypatch.setattr("time.sleep", lambda _: pytest.fail("the attach waits"))
    safeguards = Safeguards(probe=True, attempt=ProbeAttempt(early=EarlyProbe.NO_CARRIER))
    with pytest.raises(DeviceError, match="no carrier"):
        move_in(
            snapshot(link), Parameters(addresses=(ADDRESS,), detect_conflicts=True), pod.netns, safeguards=safeguards
        )


class Killed(BaseException):
    pass


def test_the_next_agent_restores_a_nic_after_a_kill_at_any_step(host, monkeypatch):
    link, set_link = create_nic(host), Netlink.set_link
    flags = host.link("nic0").flags

    for steps in itertools.count():
        allowed = iter(range(steps))

        def set_until_killed(*arguments, allowed=allowed, **changes):
            if next(allowed, None) is None:
                raise Killed
            set_link(*arguments, **changes)

        with monkeypatch.context() as patch:
            patch.setattr(Netlink, "set_link", set_until_killed)
            try:
                probe(link, Parameters(addresses=("2001:db8::10/64",)))
            except Killed:
                pass
            else:
                break
        end_early_probes(HostPaths())

        nic = host.link("nic0")
        assert (nic.up, nic.group, nic.flags) == (False, 0, flags), steps
        assert Path("/proc/sys/net/ipv6/conf/nic0/disable_ipv6").read_text() == "0\n"
    assert steps > 1
