"""Check generated parameters by the agent's rules, so that a mistake shows on the definition and not on a pod."""

from __future__ import annotations

from collections.abc import Sequence

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, Parameters
from dragoman_hookspecs.parameter_rules import check_parameters
from dragoman_kit import schema


def parameter_faults(parameters: JsonObject) -> Sequence[Fault]:
    """Return the errors in the common parameters. Those of a device manager are checked where they are read."""
    common = set(schema.keys(Parameters))
    try:
        return check_parameters(
            schema.decode(Parameters, {key: parameters[key] for key in parameters if key in common})
        )
    except InvalidConfig as error:
        return error.faults
