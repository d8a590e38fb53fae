"""Warns a pod, with an event, if its exclusive CPUs are on another NUMA node than its NIC or VF.

It asks the kubelet's pod-resources socket for the CPUs of each such pod.
"""

from collections.abc import Mapping, Sequence
from typing import Final

import grpc

from dragoman_hookspecs import Context, Observation, ObservePod, PodEvent, Record, hookimpl
from dragoman_kit.hardware.pci import NUMA_NODE, PCI_BUS_ID
from dragoman_numa._alignment import ContainerCpus, mismatches
from dragoman_numa._proto import kubelet_pb2 as messages

_KUBELET_SECONDS: Final = 10
_ADVICE: Final = "check the kubelet's Topology Manager policy and the pod's NUMA token"
_THROTTLED_SECONDS: Final = 1
"""The pause after the kubelet has refused a call, because all its clients share a limit of 100 a second."""
_RETRY_SECONDS: Final = 30
_RENEW_SECONDS: Final = 1800
"""Seconds until the warning is repeated. ``dragoman explain`` reads the event, which expires after an hour."""


class NumaCheck:
    """Compares the NUMA nodes of pods' CPUs and NICs. ``cpu_nodes`` has the NUMA node of each CPU."""

    def __init__(self, context: Context, cpu_nodes: Mapping[int, int]) -> None:
        self._socket = context.kubelet_root / "pod-resources" / "kubelet.sock"
        self._logger = context.logger
        self._cpu_nodes = cpu_nodes

    @hookimpl
    def observe_pod(self, request: ObservePod) -> Observation:
        """Return the event ``NumaMisaligned`` if a container is far from its NIC."""
        if not (nics := _nics(request.records)):
            return Observation()
        try:
            containers = self._containers(request)
        except grpc.RpcError as error:
            self._logger.debug("cannot get the CPUs of pod %s/%s: %s", request.namespace, request.name, error.details())
            is_throttled = error.code() is grpc.StatusCode.RESOURCE_EXHAUSTED
            return Observation(repeat_after=_THROTTLED_SECONDS if is_throttled else _RETRY_SECONDS)

        message = "; ".join(mismatches(containers, nics, self._cpu_nodes))
        events = (PodEvent(reason="NumaMisaligned", message=f"{message}; {_ADVICE}"),) if message else ()
        return Observation(events=events, repeat_after=_RENEW_SECONDS if containers else _RETRY_SECONDS)

    def _containers(self, pod: ObservePod) -> list[ContainerCpus]:
        # Use a new channel for each call. A reused one would stay in backoff after a kubelet restart.
        with grpc.insecure_channel(f"unix:{self._socket}", [("grpc.use_local_subchannel_pool", 1)]) as channel:
            get = channel.unary_unary(
                "/v1.PodResourcesLister/Get", messages.PodName.SerializeToString, messages.PodAnswer.FromString
            )
            answer = get(messages.PodName(name=pod.name, namespace=pod.namespace), timeout=_KUBELET_SECONDS)
        return [
            ContainerCpus(name=container.name, exclusive_cpus=tuple(container.cpus), has_claims=bool(container.claims))
            for container in answer.pod.containers
        ]


def _nics(records: Sequence[Record]) -> dict[str, int]:
    """Return the NUMA node of each NIC or VF, by its name for messages.

    A link such as a macvlan has no PCI address of its own, and is left out.
    """
    nics = {}
    for record in records:
        attributes = record.allocation.device.attributes
        address, node = attributes.get(PCI_BUS_ID), attributes.get(NUMA_NODE)
        if address and isinstance(node, int):
            interface = record.attached.interface if record.attached else record.allocation.parameters.pod_if_name
            nics[f"{interface or 'its NIC'} ({address})"] = node
    return nics
