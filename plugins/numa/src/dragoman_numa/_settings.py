"""The settings of the NUMA plugin, in the section ``pluginConfigs.numa``."""

from dataclasses import dataclass, field

from dragoman_hookspecs import HOST_ONLY, InvalidConfig
from dragoman_hookspecs.values import Seconds
from dragoman_kit.networks import numa_token


@dataclass(frozen=True, slots=True, kw_only=True)
class NumaSettings:
    """Tokens from which the kubelet learns the NUMA node of a resource's devices."""

    resources: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """The resources that get tokens, such as `intel.com/fast`. With the chart, set `plugins.numa.resources`."""
    check_seconds: Seconds = field(default=30, metadata=HOST_ONLY)
    """How long the kubelet may take to connect, and how often the pods of a removed resource are counted."""

    def __post_init__(self) -> None:
        if not 0.1 <= self.check_seconds <= 3600:
            raise InvalidConfig.at("checkSeconds", f"must be between 0.1 and 3600, not {self.check_seconds}")
        for index, resource in enumerate(self.resources):
            try:
                numa_token(resource)
            except ValueError as error:
                raise InvalidConfig.at(f"resources[{index}]", str(error)) from None
