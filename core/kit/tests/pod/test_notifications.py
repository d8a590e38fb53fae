"""Which of a link's addresses are announced."""

import pytest

from dragoman_hookspecs import Parameters
from dragoman_kit.pod import announced_addresses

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
