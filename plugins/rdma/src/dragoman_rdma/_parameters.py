"""The parameters and settings of the RDMA link plugin."""

from dataclasses import dataclass, field
from typing import Annotated

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_hookspecs.values import one_of

TYPE = "rdma"
TOS, TRAFFIC_CLASS = "tos", "trafficClass"

_LIBRARY = one_of("nccl", "ucx", "nvshmem")


@dataclass(frozen=True, slots=True, kw_only=True)
class RdmaParameters:
    """Parameters of the link plugin."""

    device_lists: tuple[Annotated[str, _LIBRARY], ...] = ()
    """The libraries whose variable lists this device."""
    tos: int | None = field(default=None, metadata={"class_only": ("*",)})
    """The default traffic class of RoCE connections that are made through rdma_cm."""
    traffic_class: int | None = field(default=None, metadata={"class_only": ("*",)})
    """The traffic class of the RoCE connections that the driver sets up. It needs NVIDIA's own driver."""

    def __post_init__(self) -> None:
        invalid = {key: value for key, value in self.classes.items() if not 0 <= value <= 255}
        if invalid:
            raise InvalidConfig(Fault(key, f"must be from 0 to 255, not {value}") for key, value in invalid.items())

    @property
    def classes(self) -> dict[str, int]:
        """The traffic classes that are set, by their keys."""
        values = {TOS: self.tos, TRAFFIC_CLASS: self.traffic_class}
        return {key: value for key, value in values.items() if value is not None}


@dataclass(frozen=True, slots=True, kw_only=True)
class RdmaSettings:
    """RDMA devices in pods."""

    counters: bool = True
    """Export the counters of the RDMA devices that claims hold."""
