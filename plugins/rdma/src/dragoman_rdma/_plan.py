"""Plans the change of a link's RDMA traffic class, and finds the parameters that this node cannot apply.

The traffic class is the QoS marking of a device's RoCE packets. It has two settings: ``tos``, in the configfs of
rdma_cm, and ``trafficClass``, which only NVIDIA's own driver has. The agent stores the plan before the link enters its
pod, so that the node's values can be restored afterwards.
"""

import enum

import msgspec

from dragoman_hookspecs import Attachment
from dragoman_kit.hardware import TrafficClasses
from dragoman_rdma._parameters import TOS, TRAFFIC_CLASS, RdmaParameters


class Obstacle(enum.Enum):
    """Why a parameter is not applied. The ledger stores the values."""

    NO_DEVICE = "noDevice"
    NO_CONFIGFS = "noConfigfs"
    NO_DRIVER = "noDriver"
    READ_ONLY = "readOnly"


_CAUSE_AND_ADVICE = {
    Obstacle.NO_DEVICE: (
        "the link has no RDMA device of its own",
        "select devices with the attribute rdma, or remove the traffic class; then recreate the pod",
    ),
    Obstacle.NO_CONFIGFS: (
        "tos needs /sys/kernel/config/rdma_cm, which the agent does not see",
        "load rdma_cm and mount configfs on the node, and give the agent /sys with the chart value "
        "plugins.rdma.writableSysfs=true; then restart the agent",
    ),
    Obstacle.NO_DRIVER: (
        "trafficClass (tc in a definition) needs NVIDIA's own driver",
        "set the class in the application, as with NCCL_IB_TC, and remove that key; then recreate the pod",
    ),
    Obstacle.READ_ONLY: (
        "the agent's /sys is read-only",
        "set the chart value plugins.rdma.writableSysfs=true",
    ),
}
_IF_MISSING = {TOS: Obstacle.NO_CONFIGFS, TRAFFIC_CLASS: Obstacle.NO_DRIVER}
"""For each setting, the obstacle to report if its file does not exist."""


class Plan(msgspec.Struct, frozen=True, omit_defaults=True):
    """The result of ``plan_link``."""

    before: dict[str, int] = {}
    """The host's value of each setting that the plugin looks after, by the key of its parameter."""
    obstacles: tuple[Obstacle, ...] = ()
    """Why some of the parameters cannot be applied. Only a pod that was running already has a link with any."""

    @classmethod
    def of(cls, link: Attachment) -> Plan:
        """Read a link's stored plan."""
        return msgspec.convert(link.plan, cls)

    @property
    def why_not_set(self) -> str:
        """The cause of each obstacle with its advice, or ""."""
        return "; ".join(text for obstacle in dict.fromkeys(self.obstacles) for text in _CAUSE_AND_ADVICE[obstacle])

    def wanted(self, parameters: RdmaParameters) -> dict[str, int]:
        """Return the values that the device must have in the pod."""
        return {key: parameters.classes.get(key, value) for key, value in self.before.items()}


def create(kernel: TrafficClasses, device: str | None, parameters: RdmaParameters) -> Plan:
    """Plan for a link's own RDMA device, which is on the host. Raises ``OSError``."""
    if device is None:
        return Plan(obstacles=(Obstacle.NO_DEVICE,) if parameters.classes else ())

    before, obstacles = {}, []
    # Moving the device to another network namespace resets tos. So the host's value is recorded, to be set again in the
    # pod, even without the parameter.
    for key in sorted({TOS, *parameters.classes}):
        is_read_only = kernel.is_read_only(device, key)
        value = None if is_read_only else kernel.read(device, key)
        if value is not None:
            before[key] = value
        elif key in parameters.classes:
            obstacles.append(Obstacle.READ_ONLY if is_read_only else _IF_MISSING[key])
    return Plan(before, tuple(obstacles))
