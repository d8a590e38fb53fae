"""Device manager for dummy links, which are created when a claim is prepared and deleted when it is freed."""

from dataclasses import dataclass

from dragoman_hookspecs import (
    LINK_PARAMETERS,
    Allocation,
    Device,
    DeviceManager,
    InvalidConfig,
    Inventory,
    Match,
    WatchDevices,
    hookimpl,
)
from dragoman_kit.host import created_links
from dragoman_kit.managers import NetdevManager
from dragoman_kit.netlink import Netlink


@dataclass(frozen=True, slots=True, kw_only=True)
class DummySettings:
    """Settings of the dummy manager."""

    count: int = 0
    """Number of devices."""
    link_kind: str = "dummy"
    """Kind of link to create; ``ifb`` works on kernels without dummy links."""

    def __post_init__(self) -> None:
        if self.count < 0:
            raise InvalidConfig.at("count", f"must be 0 or more, not {self.count}")

    @property
    def device_count(self) -> int:
        """The number that the agent checks against its limits."""
        return self.count


class Dummy(NetdevManager[DummySettings]):
    """The dummy manager. Its devices are fixed by the settings; only their links come and go.

    The base class implements the hooks. It calls ``inventory`` for each scan, and ``make_link`` for each claim.
    """

    type = "dummy"
    _kind_works = False

    def inventory(self) -> Inventory:
        """Return ``count`` devices, which are unhealthy if the kernel cannot create their links."""
        needs_probe = self.settings.count > 0 and not self._kind_works
        problem = self._probe() if needs_probe else ""
        return Inventory(devices=tuple(_device(name, problem) for name in _names(self.settings)))

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Add a link of the configured kind."""
        netlink.add_link(name, self.settings.link_kind)

    def _probe(self) -> str:
        """Return why the kernel cannot create the links, or "". It tries to create one in a throwaway namespace.

        A failure is tried again at each scan: a module may get loaded.
        """
        kind = self.settings.link_kind
        try:
            created_links.probe_kind(kind)
        except OSError as error:
            return f"the kernel cannot create {kind} links ({error.strerror}); load its module or set linkKind to ifb"
        self._kind_works = True
        return ""

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Watch the host's links, because one could take a device's name. Without devices there is nothing to watch."""
        if self.settings.count:
            super().watch_devices(request)
        request.stopped.wait()


def _names(settings: DummySettings) -> list[str]:
    return [f"dummy{index}" for index in range(settings.count)]


def _device(name: str, problem: str) -> Device:
    return Device(
        name=name,
        identity=f"tag:{Dummy.type}/{name}",
        attributes={"ifName": name, "kernelIfName": name},
        filter_values={"ifNames": name, "pfNames": Match.ALWAYS},
        unhealthy=problem,
    )


plugin = DeviceManager(
    type=Dummy.type,
    settings_key="dummy",
    settings=DummySettings,
    create=Dummy,
    applies=LINK_PARAMETERS,  # The common parameters that a claim may set for these devices.
    own_mac=lambda _: True,  # Every link has a MAC of its own, which an address provider may therefore choose.
    attributes=frozenset({"ifName", "kernelIfName"}),
    reach="pod",  # A dummy link has no wire, so its traffic never leaves the pod.
    device_names=_names,
)
