"""The pods of the SR-IOV example keep their VFs through an upgrade, and get them back after a power cut."""

import re

import pytest

from tests.cluster.sriov.site import SRIOV_POOL, example

pytestmark = [pytest.mark.extended, pytest.mark.timeout(2400)]

LEFT, RIGHT = PODS = ("sriov-left", "sriov-right")
RIGHT_ADDRESS = "192.0.2.2"


@pytest.fixture(scope="module")
def site(session_site):
    session_site.clean()
    session_site.configure(**SRIOV_POOL)
    session_site.apply(*example("sriov"))
    session_site.running(*PODS)
    session_site.ping(LEFT, RIGHT_ADDRESS)
    return session_site


def restarts(site):
    return [site.case.pod(name)["status"]["containerStatuses"][0]["restartCount"] for name in PODS]


def test_an_upgrade_loses_no_packet(site):
    before = restarts(site)
    site.sh(LEFT, f"ping -i 0.5 {RIGHT_ADDRESS} >/tmp/pings 2>&1 </dev/null &")

    site.install({"agent.podAnnotations": {"example.com/revision": "2"}})

    site.ping(LEFT, RIGHT_ADDRESS)
    output = site.sh(LEFT, "killall -INT ping; until grep -q transmitted /tmp/pings; do sleep 1; done; cat /tmp/pings")
    sent = int(re.search(r"(\d+) packets transmitted", output)[1])
    answered = {int(number) for number in re.findall(r"seq=(\d+)", output)}
    assert sent > 10
    assert answered >= set(range(sent - 1)), "only the last may still be on its way"
    assert restarts(site) == before
    assert [pod["status"]["containerStatuses"][0]["restartCount"] for pod in site.agents()] == [0]


def test_after_a_power_cut_the_vfs_are_created_again_and_the_pods_get_the_same_ones(site):
    functions = [site.link("net1", pod)["parentdev"] for pod in PODS]

    site.guest.reboot()

    site.until(lambda: all(restarts(site)), "the containers have started again")
    site.running(*PODS)
    site.ping(LEFT, RIGHT_ADDRESS)
    links = [site.link("net1", pod) for pod in PODS]
    assert [link["parentdev"] for link in links] == functions
    assert [site.metadata(pod)["networkData"]["hardwareAddress"] for pod in PODS] == [link["address"] for link in links]
    assert site.vlans_of_vfs("pf0") == [0, 0, 100, 100]
