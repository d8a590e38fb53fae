"""VFs in pods, through the whole agent."""

import asyncio
import json
from importlib.metadata import entry_points
from pathlib import Path

import pytest
import yaml

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.lab.hardware import rename, vfio_node
from tests.lab.node import eventually
from tests.lab.sriov import crash, vfs
from tests.lab.sriov.vfs import FIRST, SECOND, THIRD

EXAMPLE = list(yaml.safe_load_all((Path(__file__).parents[3] / "deploy/examples/sriov.yaml").read_text()))


def refusal(lab, pod):
    return " ".join(lab.events(pod, "FailedPrepare"))


async def test_the_example_pods_reach_each_other_in_their_vlan_and_no_pod_in_another(lab):
    await lab.sh(rename("pf0", "ens1f0"))
    await lab.offer(
        FIRST,
        deviceManagerConfigs=vfs.section({"ifName": "ens1f0", "vfCount": 4}, enabled=True),
        pools=[{"name": "sriov-pool", "filter": {"deviceManagers": ["sr-iov"], "pfNames": ["ens1f0"]}}],
    )
    for each in EXAMPLE:
        lab.api.create(each, "default")
    lab.start_pod("outsider", {"vlan": 200, "podIfName": "net1", "addresses": ["192.0.2.3/24"]})
    await lab.running("sriov-left", "sriov-right", "outsider")

    await eventually(lambda: lab.pings("sriov-left", "192.0.2.2"), "the pods reach each other")
    assert not await lab.pings("outsider", "192.0.2.1")
    assert await lab.sh("cat /proc/sys/net/ipv4/conf/net1/arp_filter", "sriov-left") == "1\n"
    # Only the VLAN keeps it out: it does reach its own.
    await lab.sh("ip link add tagged up link virt1 type vlan id 200; ip address add 192.0.2.4/24 dev tagged")
    await eventually(lambda: lab.pings("outsider", "192.0.2.4"), "the outsider reaches its VLAN")

    await lab.end("sriov-left", "sriov-right", "outsider")
    assert [each["vlan_list"] for each in vfs.settings("ens1f0")] == [[{}]] * 4


@pytest.mark.extended
async def test_a_class_grants_trust_a_claim_cannot_and_rejected_settings_name_the_kernels_reason(lab):
    vfs.create(3)
    before = vfs.state()
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section())
    lab.apply(objects.device_class("trusted", parameters={"trust": True, "spoofCheck": False}))
    parameters = {"podIfName": "net1", "vlan": 7, "vlanQos": 5, "mac": vfs.MAC.upper(), "mtu": 1400, "maxTxRate": 50}
    lab.start_pod("router", parameters, objects.request(device_class_name="trusted"))
    await lab.running("router")

    vf, [link] = vfs.settings()[0], await lab.ip("link show net1", "router")
    assert (vf["trust"], vf["spoofchk"], vf["rate"]["max_tx"]) == (True, False, 50)
    assert vf["vlan_list"] == [{"vlan": 7, "qos": 5}]
    assert (vf["address"], link["address"], link["mtu"]) == (vfs.MAC, vfs.MAC, 1400)

    lab.start_pod("tenant", {"trust": True, "spoofCheck": False})
    lab.start_pod("unsupported", {"vlan": 8, "linkState": "enable"})
    await lab.until(lambda: refusal(lab, "tenant") and refusal(lab, "unsupported"), "both claims are refused")
    assert all(word in refusal(lab, "tenant") for word in ("trust", "spoofCheck", "device class"))
    assert "link state enable on VF 2 of pf0: Operation not supported" in refusal(lab, "unsupported")

    await lab.end("router", "tenant", "unsupported")
    assert vfs.state() == before


async def test_a_dpdk_pod_gets_device_nodes_and_variables_and_its_health_follows_the_pf(lab):
    vfs.create(2)
    before = vfs.state()
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section())
    lab.start_pod("dpdk", {"driver": "vfio-pci", "resourceName": "intel.com/dpdk"}, objects.request(count=2))
    await lab.running("dpdk")

    groups = [vfio_node(vfs.path(index)) for index in (0, 1)]
    environment = lab.node.pods.container("dpdk").env
    assert environment["PCIDEVICE_INTEL_COM_DPDK"] == "0000:01:10.0,0000:01:10.2"
    assert json.loads(environment["PCIDEVICE_INTEL_COM_DPDK_INFO"])["0000:01:10.2"]["vfio"]["dev-mount"] == groups[1]
    assert set(lab.node.pods.container("dpdk").device_nodes) == {"/dev/vfio/vfio", *groups}
    assert vfs.driver(0) == vfs.driver(1) == "vfio-pci"

    await eventually(lambda: vfs.health(lab, FIRST) == "Healthy: ", "the VF is healthy")
    await lab.sh("ip link set pf0 down; ip link set pf0 name renamed0")
    await eventually(lambda: "renamed0 is down" in vfs.health(lab, FIRST), "the VF is unhealthy")

    await lab.sh("ip link set renamed0 up")
    await lab.end("dpdk")
    await lab.sh(rename("renamed0", "pf0"))
    assert vfs.state() == before


@pytest.mark.extended
async def test_vfs_that_are_removed_under_their_claims_are_unhealthy_and_the_pods_can_end(lab):
    vfs.create(3)
    await lab.offer(THIRD, deviceManagerConfigs=vfs.section({"ifName": "pf0", "vfCount": 3}))
    lab.start_pod("kernel", {"vlan": 100})
    lab.start_pod("dpdk", {"driver": "vfio-pci"})
    await lab.running("kernel", "dpdk")

    vfs.set_count(0)

    await eventually(lambda: all("Unhealthy" in vfs.health(lab, each) for each in (FIRST, SECOND)), "VFs are unhealthy")
    await eventually(lambda: "no longer exists" in vfs.health(lab, lab.device_of("dpdk")), "the reason is reported")
    await lab.until(lambda: lab.events("kernel", "DeviceLost"), "the pod has an event")
    await lab.end("kernel", "dpdk")
    await lab.until(lambda: not lab.published(), "the VFs are withdrawn")
    assert vfs.count() == 0


@pytest.mark.extended
async def test_the_inventory_follows_counts_drivers_names_and_hot_plug(lab):
    async def shows(attribute, value):
        def current():
            return lab.published().get(FIRST, {}).get("attributes", {}).get(attribute)

        await lab.until(lambda: current() == {"string": value}, f"{attribute} is {value!r}")

    vfs.create(1)
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section())
    lab.start_pod("holder")
    await lab.running("holder")
    await lab.offer(deviceManagerConfigs=vfs.section({"ifName": "pf0", "vfCount": 2}, reconcileVfs=True))
    await eventually(lambda: "postponed: claim default/holder" in "".join(lab.agent.log_tail()), "the change waits")
    assert vfs.count() == 1
    await lab.end("holder")
    await lab.until(lambda: SECOND in lab.published(), "the count is changed")

    await lab.sh(f"ip link set $(ls {vfs.path(0)}/net) name blue0")
    await shows("kernelIfName", "blue0")
    vfs.rebind(0, None)
    await shows("driver", "")
    vfs.rebind(0, "vfio-pci")
    await shows("driver", "vfio-pci")

    await lab.sh("echo 1 > /sys/bus/pci/devices/0000:01:00.0/remove")
    try:
        await lab.until(lambda: not lab.published(), "the unplugged card's VFs are withdrawn")
    finally:
        await lab.sh("echo 1 > /sys/bus/pci/rescan")
    await lab.sh("ip link set $(ls /sys/bus/pci/devices/0000:01:00.0/net) name pf0 up")
    await shows("driver", "igbvf")


@pytest.mark.extended
async def test_the_scheduler_accounts_for_bandwidth_and_the_pf_enforces_it(lab):
    def rates():
        return sorted(each["rate"]["max_tx"] for each in vfs.settings())

    vfs.create(4)
    await lab.offer("0000-01-00-0-vfs", deviceManagerConfigs=vfs.section({"ifName": "pf0", "bandwidth": "1G"}))
    lab.start_pod("large", request=objects.request(capacity={"requests": {"bandwidth": "600M"}}))
    lab.start_pod("default")
    await lab.running("large", "default")
    assert rates() == [0, 0, 250, 600]

    lab.start_pod("waiting", request=objects.request(capacity={"requests": {"bandwidth": "200M"}}))
    await lab.until(lambda: "capacity" in lab.scheduling("waiting"), "1050 Mbit/s do not fit")
    await lab.end("large")
    await lab.running("waiting")
    assert rates() == [0, 0, 200, 250]


@pytest.mark.extended
async def test_pods_come_and_go_on_three_pfs_at_once(lab):
    async def churn(pf, vlan):
        selector = {"cel": {"expression": f'device.attributes["{DRIVER}"].pfName == "{pf}"'}}
        for number, more in enumerate(({"driver": "vfio-pci"}, {"mac": f"02:00:00:00:00:{vlan}"})):
            pod = f"{pf}-{vlan}-{number}"
            lab.start_pod(pod, {"vlan": vlan, **more}, objects.request(selectors=[selector]))
            await lab.running(pod)
            index = lab.published()[lab.device_of(pod)]["attributes"]["vfID"]["int"]
            assert vfs.settings(pf)[index]["vlan_list"] == [{"vlan": vlan}]
            await lab.end(pod)

    counts = {"pf0": 2, "pf1": 1, "pf2": 1}
    for pf, number in counts.items():
        vfs.create(number, pf)
    before = [vfs.state(pf) for pf in counts]
    await lab.offer(FIRST, deviceManagerConfigs={"sriov": {"offer": "all"}})
    await asyncio.gather(churn("pf0", 10), churn("pf0", 11), churn("pf1", 12), churn("pf2", 13))
    assert [vfs.state(pf) for pf in counts] == before


@pytest.mark.extended
async def test_a_vf_survives_a_kill_of_the_agent_at_each_step_of_its_life(lab):
    async def restart_until(condition):
        async with asyncio.timeout(800):
            while not condition():
                if lab.agent.pid is None:
                    await lab.agent.launch()
                await asyncio.sleep(0.3)

    vfs.create(1)
    before = vfs.state()
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section())
    # Loading the other plugins would be most of each restart.
    others = [each.dist.name for each in entry_points(group="dragoman.plugins") if each.name != "sriov"]
    lab.agent.environ["DRAGOMAN_BLOCKED_PLUGINS"] = json.dumps(others)
    crash.STEPS.write_text("")
    lab.agent.prelude = f"{crash.__name__}:install"
    await lab.agent.kill()

    lab.start_pod("app", {"vlan": 100, "mac": vfs.MAC, "podIfName": "net1"})
    await restart_until(lambda: lab.phase("app") == "Running")
    assert lab.pod_links("app")["net1"].mac == vfs.MAC
    assert vfs.settings()[0]["vlan_list"] == [{"vlan": 100}]
    lab.delete_pod("app")
    await restart_until(lambda: not lab.api.list("pods"))

    assert vfs.state() == before
    hooks = {step.split()[0] for step in crash.STEPS.read_text().splitlines()}
    assert hooks == {"setup_device", "attach_device", "detach_device", "free_device"}
