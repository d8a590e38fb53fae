"""Does the privileged part of a connectivity test in the agent: finds other hosts with the addresses of a probe pod.

A probe pod asks for this with a label. For each of its links, the agent asks the network once who has the link's
addresses and gateways, and writes the answers into an event of the pod. The event also lists the host links below the
pod's link that have Cilium's eBPF programs. For a probe that tests broadcasts, the agent first makes the pod's kernel
confirm its neighbours by broadcast.
"""

import json
import threading
import time
from typing import Final

from dragoman_connectivity import _kernel
from dragoman_connectivity._labels import BY_BROADCAST, CILIUM, HOLDERS
from dragoman_hookspecs import Attached, Context, DeviceError, Netns, Observation, ObservePod, PodEvent, Record
from dragoman_kit.pod import address_holders

_BUSY_SECONDS: Final = 0.5
"""The pause of a pod that must wait for another pod's turn."""
_POD_SECONDS: Final = 40
"""Seconds after which no further link of a pod is begun. One without carrier takes 8, and the hook has 60."""
_ONE_AT_A_TIME: Final = threading.Lock()
"""Any pod may have the label, so the node sends the requests of only one at a time."""


def observe(context: Context, pod: ObservePod) -> Observation:
    """Return an event for each of the pod's links."""
    links = [(record, record.netns, record.attached) for record in pod.records if record.netns and record.attached]

    # Outside the lock: the sysctls must be set before the probe pod is told to start its first measurement.
    if BY_BROADCAST in pod.labels:
        for _, netns, link in links:
            try:
                if link.interface:
                    _kernel.resolve_by_broadcast(context.host.proc, netns, link.interface)
            except (DeviceError, OSError) as error:
                context.logger.info("pod %s/%s cannot test broadcasts: %s", pod.namespace, pod.name, error)

    if not _ONE_AT_A_TIME.acquire(blocking=False):
        return Observation(repeat_after=_BUSY_SECONDS)
    try:
        deadline = time.monotonic() + _POD_SECONDS
        events = [_report(context, pod, *link) for link in links if time.monotonic() < deadline]
    finally:
        _ONE_AT_A_TIME.release()
    return Observation(events=tuple(filter(None, events)))


def _report(context: Context, pod: ObservePod, record: Record, netns: Netns, link: Attached) -> PodEvent | None:
    name = f"pod {pod.namespace}/{pod.name}"
    try:
        gateways = record.addresses.gateways if record.addresses else ()
        holders = address_holders(netns, link.interface, link.ips, gateways)
    except (DeviceError, OSError) as error:
        context.logger.info("cannot ask who else has the addresses of %s: %s", name, error)
        return None

    try:
        cilium_links = _kernel.cilium_links(netns, link.interface)
    except (DeviceError, OSError) as error:
        context.logger.info("cannot list the eBPF programs below the link of %s: %s", name, error)
        cilium_links = {}

    answers = "; ".join(f"{address}: {', '.join(macs) or 'none'}" for address, macs in holders.items())
    return PodEvent(
        reason="AddressesProbed",
        message=f"other hosts with the addresses of the pod and its gateways: {answers or 'none'}",
        warning=False,
        annotations={HOLDERS: json.dumps(holders), CILIUM: json.dumps(cilium_links)},
    )
