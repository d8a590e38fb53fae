"""Which of a link's addresses are announced, and how."""

from pathlib import Path

import pytest

from dragoman_hookspecs import Parameters
from dragoman_kit.pod import announced_addresses, announces_as_router, resume_notifications
from tests.support.iproute import ip

IPV4, IPV6 = "192.0.2.7", "2001:db8::7"


@pytest.mark.parametrize(
    ("sysctls", "expected"),
    [
        ({}, [IPV4, IPV6]),
        ({"interface_sysctl_ipv4": {"arp_notify": "0"}}, [IPV6]),
        ({"interface_sysctl_ipv6": {"ndisc_notify": "0"}}, [IPV4]),
        ({"pod_sysctls": {"net.ipv4.conf.net1.arp_notify": "0"}}, [IPV6]),
        ({"pod_sysctls": {"net.ipv6.conf.IFNAME.ndisc_notify": "0"}}, [IPV4]),
        ({"pod_sysctls": {"net.ipv4.conf.net2.arp_notify": "0"}}, [IPV4, IPV6]),
        # The agent silences a link whose addresses another one serves, whatever its class says.
        ({"interface_sysctl_ipv4": {"arp_notify": "0"}, "pod_sysctls": {"net.ipv4.conf.net1.arp_notify": "1"}}, [IPV6]),
    ],
)
def test_a_sysctl_of_the_link_turns_off_the_announcements_of_its_family(sysctls, expected):
    assert announced_addresses(Parameters(pod_if_name="net1", **sysctls), [IPV4, IPV6]) == expected


@pytest.mark.parametrize(
    ("fields", "is_router"),
    [
        ({}, False),
        ({"forwarding": True}, True),
        ({"interface_sysctl_ipv6": {"forwarding": "1"}}, True),
        ({"interface_sysctl_ipv6": {"forwarding": "0"}}, False),
        ({"interface_sysctl_ipv4": {"forwarding": "1"}}, False),
    ],
)
def test_a_link_that_forwards_ipv6_announces_as_a_router(fields, is_router):
    assert announces_as_router(Parameters(**fields)) is is_router


@pytest.mark.kernel
@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, "11"),
        ({"addresses": (f"{IPV4}/24",)}, "10"),
        ({"interface_sysctl_ipv4": {"arp_notify": "0"}}, "01"),
        ({"pod_sysctls": {"net.ipv6.conf.IFNAME.ndisc_notify": "0"}}, "10"),
    ],
)
def test_a_takeover_turns_on_the_notifications_that_the_parameters_do_not_turn_off(pod, fields, expected):
    with pod.entered():
        ip("link add net1 type veth")
    parameters = Parameters(**{"addresses": (f"{IPV4}/24", f"{IPV6}/64")} | fields)
    resume_notifications(pod.netns, "net1", parameters, Path("/proc"))

    names = "ipv4/conf/net1/arp_notify", "ipv6/conf/net1/ndisc_notify"
    with pod.entered():
        assert "".join(Path("/proc/sys/net", name).read_text().strip() for name in names) == expected
