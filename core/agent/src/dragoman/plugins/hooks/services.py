"""Selects the devices that concern a node service, and asks the services for the variables of their containers."""

import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace

from dragoman.plugins.hooks.calls import PluginCalls, about
from dragoman_hookspecs import ContainerVariables, Device, DragomanError, NodeService, Record


def selects(service: NodeService, device: Device) -> bool:
    """Return whether a device has the service's ``device_attribute``, with a value that fits its pattern."""
    if not service.device_attribute:
        return True
    value = device.attributes.get(service.device_attribute)
    if value is None:
        return False
    return not service.attribute_pattern or re.fullmatch(service.attribute_pattern, str(value)) is not None


async def container_variables(services: Iterable[tuple[NodeService, PluginCalls]], record: Record) -> dict[str, str]:
    """Return the variables of the services that select a device. One that fails adds none, and fails no claim."""
    env: dict[str, str] = {}
    for service, calls in services:
        if selects(service, record.allocation.device):
            subject = replace(about(record.allocation), is_optional=True)
            with suppress(DragomanError):  # logged by the call
                env |= (await calls.call("container_variables", ContainerVariables(record=record), about=subject)).env
    return env
