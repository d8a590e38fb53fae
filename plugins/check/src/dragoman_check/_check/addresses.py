"""Warns if the addresses that a claim would get from ``addressFrom`` do not fit its other parameters.

If the source, such as an AddressPool, is among the checked files, its provider previews what it would assign. The
check then finds a source that refuses the request, and a route whose gateway no such address could reach.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from dragoman.cli.command_plugins import AddressPreview
from dragoman.cli.parameter_check.candidates import ANY_DEVICE
from dragoman.model.claims.addresses import with_addresses
from dragoman.model.claims.parameters import applicable, decode
from dragoman_hookspecs import (
    AssignedAddresses,
    ConfigWarning,
    DragomanError,
    Fault,
    InvalidConfig,
    JsonObject,
    Parameters,
    UnreachableGateway,
)
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import text_at
from dragoman_kit.parameter_rules import check_parameters
from dragoman_kit.schema import below


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressUse:
    """The merged parameters of a class or a request, which have ``addressFrom``."""

    place: Manifest
    """The class or claim."""
    values: JsonObject
    source_path: str
    """Where to report that the source refuses the request."""
    routes_path: str
    """Where to report an unreachable gateway. Empty if the check of the class reports it already."""
    namespace: str = ""


def warnings(use: AddressUse, preview: AddressPreview) -> Iterator[Fault]:
    """Yield a warning for each thing that a node would refuse. ``preview`` stands for one address provider.

    These are not errors, because the cluster may have another version of the source than the checked files.
    """
    if not (source := text_at(use.values, "addressFrom", preview.type)):
        return
    try:
        answers = preview.assign(source, use.namespace)
    except DragomanError as error:
        yield ConfigWarning(use.source_path, str(error))
        return

    try:
        parameters = decode(applicable(use.values, ANY_DEVICE), None)
    except InvalidConfig:
        return  # reported with the parameters
    # The source may assign any of its answers, so warn only if a gateway is unreachable with each of them.
    by_answer = [_unreachable_gateways(parameters, assigned) for assigned in answers]
    if use.routes_path and by_answer and all(by_answer):
        for fault in by_answer[0]:
            message = f"with an address from {preview.type} {source}, {fault.message}"
            yield ConfigWarning(below(use.routes_path, fault.path), message)


def _unreachable_gateways(parameters: Parameters, assigned: AssignedAddresses) -> Sequence[Fault]:
    """Return the errors of the routes whose gateway cannot be reached with the assigned addresses."""
    merged = with_addresses(parameters, assigned)
    # ``merged`` has the provider's routes first. Move the user's to the front, so that a fault's path has the index
    # that the user sees. ``addressFrom`` is cleared, because its addresses are filled in now.
    provider_routes = merged.routes[: len(merged.routes) - len(parameters.routes)]
    complete = replace(merged, address_from=Parameters().address_from, routes=(*parameters.routes, *provider_routes))
    return [fault for fault in check_parameters(complete) if isinstance(fault, UnreachableGateway)]
