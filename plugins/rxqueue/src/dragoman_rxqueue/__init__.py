"""Device manager that leases RX queues of a NIC to the netkit interfaces of pods."""

from dragoman_hookspecs import DeviceManager
from dragoman_rxqueue.manager import RxQueues
from dragoman_rxqueue.settings import RxQueueSettings

plugin = DeviceManager(
    type="rxQueue",
    settings_key="rxQueue",
    settings=RxQueueSettings,
    create=RxQueues,
    applies=frozenset({"podIfName", "interfaceSysctlIPv4", "interfaceSysctlIPv6"}),
    in_place=True,
    concurrent=8,
    attributes=frozenset({"ifName", "kernelIfName", "mac"}),
)
