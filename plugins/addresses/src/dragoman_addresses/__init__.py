"""Assigns IP addresses to the devices of claims.

- ``pool`` serves ``addressFrom: {pool: NAME}`` on each node, from AddressPool objects.
- ``cni`` serves ``addressFrom: {cni: NAME}`` by running a CNI IPAM plugin.
- ``controller`` keeps the pools' status, frees the addresses of dead nodes, and reports duplicates.
- ``model`` has the stored objects, and the rules that nodes, the controller and the commands share.
- The private modules here are the commands: ``dragoman addresses``, and the additions to others (``_command``).

This module has their *descriptors*, the records that tell Dragoman each part's settings and how to create it. Every
``dragoman`` command imports this module, so the implementations are imported only when they are created.
"""

from collections.abc import Iterable

from dragoman_addresses.cni._source import source_error
from dragoman_addresses.settings import CniSettings, ControllerSettings, PoolSettings, pool_name_error
from dragoman_hookspecs import AddressProvider, Commands, Consequence, Context, Controller, PreviewChange
lazy from dragoman_addresses._command import AddressCommands
lazy from dragoman_addresses._preview import preview
lazy from dragoman_addresses.cni.provider import CniProvider
lazy from dragoman_addresses.controller.loop import AddressController
lazy from dragoman_addresses.pool.provider import PoolProvider


def _create_pool_provider(context: Context, settings: PoolSettings) -> object:
    return PoolProvider(context, settings)


def _create_cni_provider(context: Context, settings: CniSettings) -> object:
    return CniProvider(context, settings)


def _create_controller(context: Context, settings: ControllerSettings) -> object:
    return AddressController(context, settings)


def _create_commands(context: Context, settings: ControllerSettings) -> object:
    return AddressCommands(context, settings)


def _preview_change(request: PreviewChange) -> Iterable[Consequence]:
    return preview(request)


pool_provider = AddressProvider(
    type="pool",
    settings_key="addressPools",
    settings=PoolSettings,
    create=_create_pool_provider,
    concurrent=256,  # Every pod of a node may wait for an address. Threads start on demand.
    check_source=pool_name_error,
    replaces_taken=True,
    follows_source=True,
    reports_role_changes=True,
)
cni_provider = AddressProvider(
    type="cni",
    settings_key="cniIpam",
    settings=CniSettings,
    create=_create_cni_provider,
    concurrent=8,
    check_source=source_error,
)
plugin = (
    pool_provider,
    cni_provider,
    Controller(
        settings_key="addressController",
        settings=ControllerSettings,
        create=_create_controller,
        preview=_preview_change,
    ),
    # The commands share the controller's section, so that no key is added to the settings.
    Commands(settings_key="addressController", settings=ControllerSettings, create=_create_commands),
)
