"""Finds the names that classes, claims and pods use: of drivers, managers, pools, classes, claims and templates.

Kubernetes takes a misspelt driver or device manager for someone else's, so that is reported here as an error. The
other names become references, which the module ``references`` looks up in the input.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman.cli.parameter_check.candidates import Plugins, selection_of
from dragoman.model.spelling import near_miss
from dragoman.settings.spelling import misspelt_manager
from dragoman_allocator.cel import CompileError
from dragoman_allocator.cel.reads import reads
from dragoman_allocator.objects import DeviceSelector, DeviceSubRequest, ExactRequest
from dragoman_check._check.references import ATTRIBUTES
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, Reference
from dragoman_kit.commands.workloads import PodTemplate
from dragoman_kit.json_access import objects_at, text_at

_CLAIM_FIELDS: Final = {"resourceClaimName": "ResourceClaim", "resourceClaimTemplateName": "ResourceClaimTemplate"}
_IN_POD: Final = (
    ("ResourceClaim", "write resourceClaimName"),
    ("ResourceClaimTemplate", "write resourceClaimTemplateName"),
    ("DeviceClass", "name a ResourceClaimTemplate that requests it"),
)
"""The kinds that a pod may name by mistake in ``resourceClaims``, each with the advice on how to use that kind."""


def misspelt_driver(name: str, drivers: Sequence[str], plugins: Plugins) -> str | None:
    """Return an error message if the name is a near miss of a driver that is checked."""
    if name in plugins.installed.declared:  # the chart's values declare it as a third party's name
        return None
    if meant := near_miss(name, drivers):
        return f"{name!r} is not the driver's name; did you mean {meant}? (If it is, pass it as --driver.)"
    return None


def selector_errors(selectors: Sequence[DeviceSelector], drivers: Sequence[str], plugins: Plugins) -> Iterator[Fault]:
    """Yield a fault for each near miss of the driver or of a manager's type."""
    for index, selector in enumerate(selectors):
        path = f"selectors[{index}].cel.expression"
        try:
            device_reads = reads(selector.cel.expression) if selector.cel else []
        except CompileError:
            continue  # reported with the object's structure

        # A read is one field of the device that the expression uses, with the values that it is compared to.
        named_drivers: list[str] = []
        managers: list[str] = []
        domains: set[str] = set()
        for read in device_reads:
            match read.path:
                case ["driver"]:
                    named_drivers += (*read.expected, *read.excluded)
                case ["attributes", domain, "deviceManager"] if domain in drivers:
                    managers += (*read.expected, *read.excluded)
                case ["attributes" | "capacity", domain, *_]:
                    domains.add(domain)

        messages = [misspelt_driver(name, drivers, plugins) for name in named_drivers]
        messages += [misspelt_manager(name, plugins.installed) for name in managers]
        yield from (Fault(path, message) for message in messages if message)
        # Only a warning, because a device may have attributes in any domain.
        for domain in sorted(domains.difference(named_drivers)):
            if message := misspelt_driver(domain, drivers, plugins):
                yield ConfigWarning(path, message)


def of_selectors(path: str, selectors: Sequence[DeviceSelector], drivers: Sequence[str]) -> Iterator[Reference]:
    """Yield the attributes, pools, entries and parents that the selectors below ``path`` ask for."""
    for driver in drivers:
        selection = selection_of(selectors, driver)
        for attribute in selection.attributes:
            yield Reference(path=f"{path}.selectors", name=attribute, kinds=("attribute",))
        for attribute, kind in ATTRIBUTES.items():
            for value in selection.wanted(attribute):
                yield Reference(path=f"{path}.selectors", name=str(value), kinds=(kind,))


def of_request(path: str, request: ExactRequest | DeviceSubRequest, drivers: Sequence[str]) -> Iterator[Reference]:
    """Yield a request's references: its class, and what its selectors ask for."""
    yield Reference(path=f"{path}.deviceClassName", name=request.device_class_name, kinds=("DeviceClass",))
    yield from of_selectors(path, request.selectors or (), drivers)


def of_pod(workload: JsonObject, template: PodTemplate) -> Iterator[Reference]:
    """Yield a pod's references to claims and claim templates."""
    for index, claim in enumerate(objects_at(template.body, "spec", "resourceClaims")):
        for field, kind in _CLAIM_FIELDS.items():
            yield Reference(
                path=template.path(f"spec.resourceClaims[{index}].{field}"),
                name=text_at(claim, field),
                kinds=(kind,),
                namespace=text_at(workload, "metadata", "namespace"),
                mistaken_for=_IN_POD,
            )
