"""What a pod inherits of its node's forwarding. Only the machine's first namespace passes that on."""

import pytest

from tests.lab.hardware import sh

IPV4, IPV6 = "/proc/sys/net/ipv4/ip_forward", "/proc/sys/net/ipv6/conf/all/forwarding"


@pytest.fixture
def forwarding_node():
    before = {path: sh(f"cat {path}").strip() for path in (IPV4, IPV6)}
    sh(f"echo 1 >{IPV4}; echo 1 >{IPV6}")
    yield
    sh("; ".join(f"echo {value} >{path}" for path, value in before.items()))


@pytest.mark.extended
@pytest.mark.usefixtures("forwarding_node")
async def test_a_pod_inherits_only_ipv4_forwarding_and_its_link_does_not(lab):
    await lab.offer("dummy0", deviceManagerConfigs={"dummy": {"enabled": True, "count": 1}})
    lab.start_pod("app", {"podIfName": "net1", "addresses": ["192.0.2.1/24", "2001:db8::1/64"]})
    await lab.running("app")

    of_link = [f"/proc/sys/net/{family}/conf/net1/forwarding" for family in ("ipv4", "ipv6")]
    values = await lab.sh(f"cat {IPV4} {IPV6} {' '.join(of_link)}", "app")
    assert values.split() == ["1", "0", "0", "0"]
