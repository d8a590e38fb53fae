"""Source routing for pooled addresses through the whole agent. The kit's tests send the packets."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.pod_network import ip_in_job
from tests.objects.addresses import address_pool

pytestmark = pytest.mark.variation


def routed_by_source(harness):
    """Return the links over which their own address reaches a remote host by the pool's gateway."""
    return {
        name
        for name, link in harness.pod_links("job").items()
        for address in link.addresses
        if f"via 192.0.2.1 dev {name} " in ip_in_job(harness, f"route get 203.0.113.1 from {address.partition('/')[0]}")
    }


async def test_two_links_of_a_pool_are_numbered_and_routed_again_after_a_loss(make_harness):
    harness = await make_harness()
    lan = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1"}
    harness.apply(address_pool("lan", lan, routes=[{"destination": "198.51.100.0/24"}]))
    await harness.start()
    parameters = {"podIfName": "rail0", "addressFrom": {"pool": "lan"}, "sourceRouting": True}
    harness.start_pod("job", parameters, objects.request(count=2))
    await harness.running("job")
    assert routed_by_source(harness) == {"rail0", "rail1"}
    assert "rail" not in ip_in_job(harness, "route show default")
    rules = len(ip_in_job(harness, "rule").splitlines())

    ip_in_job(harness, "link delete rail0")
    await eventually(lambda: routed_by_source(harness) == {"rail0", "rail1"}, "the link is back")
    await eventually(lambda: len(ip_in_job(harness, "rule").splitlines()) == rules, "only the new link has rules")
    await harness.clean()
