"""Decide whether a whole pod, with its claims, can be scheduled on a node, and what it then takes of the node.

``Cluster.try_pod`` runs the steps of the scheduler's DynamicResources plugin. Besides allocating the claims, it
accounts for node-allocatable resources (KEP-5517): a device may stand for, or cost, some of the node's cpu, memory or
huge pages. Such an amount is a *charge*, which is added to the requests and limits of the pod that uses the device.
"""

from dragoman_allocator.accounting.charges import AllocatedClaim, UnknownCharge, charged, charges
from dragoman_allocator.accounting.defaults import complete
from dragoman_allocator.accounting.devices import DeviceGone, Devices
from dragoman_allocator.accounting.fits import budget_fault, shortages
from dragoman_allocator.accounting.footprint import container_claims, pod_limits, pod_requests
from dragoman_allocator.accounting.lists import Amounts, texts
from dragoman_allocator.accounting.pods import Claims, UnusableClaim
from dragoman_allocator.accounting.scheduling import Attempt, Cluster, Code, Status

__all__ = [
    "AllocatedClaim",
    "Amounts",
    "Attempt",
    "Claims",
    "Cluster",
    "Code",
    "DeviceGone",
    "Devices",
    "Status",
    "UnknownCharge",
    "UnusableClaim",
    "budget_fault",
    "charged",
    "charges",
    "complete",
    "container_claims",
    "pod_limits",
    "pod_requests",
    "shortages",
    "texts",
]
