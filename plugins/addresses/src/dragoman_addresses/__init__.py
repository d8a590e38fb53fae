"""Assigns IP addresses to the devices of claims.

- ``pool`` serves ``addressFrom: {pool: NAME}`` on each node, from AddressPool objects.
- ``cni`` serves ``addressFrom: {cni: NAME}`` by running a CNI IPAM plugin.
- ``controller`` keeps the pools' status, frees the addresses of dead nodes, and reports duplicates.

This module has their *descriptors*, the records that tell Dragoman each part's settings and how to create it. Every
``dragoman`` command imports this module, so the implementations are imported only when they are created.
"""

from collections.abc import Callable, Iterable
from pkgutil import resolve_name

from dragoman_addresses.cni._source import source_error
from dragoman_addresses.settings import CniSettings, ControllerSettings, PoolSettings, pool_name_error
from dragoman_hookspecs import AddressProvider, Commands, Consequence, Context, Controller, PreviewChange


def _lazy(name: str) -> Callable[[Context, object], object]:
    """Return a factory that imports the class ``module:Class`` of this package when it is called."""

    def create(context: Context, settings: object) -> object:
        return resolve_name(f"{__name__}.{name}")(context, settings)

    return create


def _preview_change(request: PreviewChange) -> Iterable[Consequence]:
    from dragoman_addresses._preview import preview  # noqa: PLC0415 - too slow for --help

    return preview(request)


pool_provider = AddressProvider(
    type="pool",
    settings_key="addressPools",
    settings=PoolSettings,
    create=_lazy("pool.provider:PoolProvider"),
    concurrent=256,  # Every pod of a node may wait for an address. Threads start on demand.
    check_source=pool_name_error,
)
cni_provider = AddressProvider(
    type="cni",
    settings_key="cniIpam",
    settings=CniSettings,
    create=_lazy("cni.provider:CniProvider"),
    concurrent=8,
    check_source=source_error,
)
plugin = (
    pool_provider,
    cni_provider,
    Controller(
        settings_key="addressController",
        settings=ControllerSettings,
        create=_lazy("controller.loop:AddressController"),
        preview=_preview_change,
    ),
    # The commands share the controller's section, so that no key is added to the settings.
    Commands(settings_key="addressController", settings=ControllerSettings, create=_lazy("_command:AddressCommands")),
)
