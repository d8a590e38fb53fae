"""Lets the kubelet take a pod's exclusive CPUs and memory from the NUMA node of its VFs.

The kubelet's Topology Manager ignores the devices of claims, but follows those of device plugins. So for each listed
resource, such as ``intel.com/fast``, this plugin serves a device plugin with placeholder devices, called tokens, on the
NUMA node of the resource's real devices. A pod that has a limit of one token is aligned with that NUMA node.

A second service warns any pod that is not aligned, with or without tokens.
"""

from dragoman_hookspecs import Commands, NodeService
from dragoman_kit.hardware.pci import PCI_BUS_ID
from dragoman_numa._plugin import NumaCommands, NumaService, create_check
from dragoman_numa._settings import NumaSettings

__all__ = ["plugin"]

plugin = (
    NodeService(settings_key="numa", settings=NumaSettings, create=NumaService),
    NodeService(settings_key="numaCheck", create=create_check, device_attribute=PCI_BUS_ID),
    Commands(settings_key="numaCommands", create=lambda *_: NumaCommands()),
)
