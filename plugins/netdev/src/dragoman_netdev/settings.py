"""Settings of the netdev manager: which of the host's devices it offers."""

from __future__ import annotations

from dataclasses import dataclass

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_kit.selectors import Selector

__all__ = ["NetdevSettings", "Selector"]


@dataclass(frozen=True, slots=True, kw_only=True)
class NetdevSettings:
    """Host interfaces and RDMA devices that pods may take."""

    selectors: tuple[Selector, ...] = ()
    """A device is offered if any selector matches it. Without selectors nothing is offered."""

    def __post_init__(self) -> None:
        faults = [
            Fault(f"selectors[{index}].defaultRoute", "the node needs that link, so no pod can take it; use macvlan")
            for index, selector in enumerate(self.selectors)
            if selector.default_route
        ]
        if faults:
            raise InvalidConfig(faults)
