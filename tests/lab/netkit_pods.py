"""Gives a pod the netkit interface that a leased RX queue needs."""

import os
import socket

SETTINGS = {
    "deviceManagerConfigs": {"rxQueue": {"enabled": True, "ifaces": [{"ifName": "ens1f0", "count": 4}]}},
    "pools": [{"name": "rx-queue-pool", "filter": {"deviceManagers": ["rxQueue"], "ifNames": ["ens1f0"]}}],
}


def netkit(rx_queues=3):
    """Return the command for a pair whose peer end is eth0."""
    return f"ip link add primary numrxqueues {rx_queues} type netkit mode l2 peer name eth0 numrxqueues {rx_queues}"


async def switch_to_netkit(lab, pod):
    """The sandbox gives pods a veth. Replace it as a netkit CNI plugin would, once the agent has complained."""
    await lab.until(lambda: any("can only be leased to netkit" in event for event in lab.events(pod)), "the reason")
    await lab.until(lambda: lab.waits(pod), "the container is held back")
    await replace_interface(lab, pod)
    await lab.running(pod)


async def replace_interface(lab, pod):
    # Under the veth's name, the host end is deleted when the pod stops, as CNI DEL does.
    host_end = socket.if_indextoname((await lab.ip("link show eth0", pod))[0]["link_index"])
    await lab.sh(f"ip link del eth0; {netkit()}; ip link set primary netns {os.getpid()} name {host_end} up", pod)
