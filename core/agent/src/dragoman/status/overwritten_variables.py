"""Finds environment variables that two claims of one container set differently. The runtime keeps only one value."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from dragoman_hookspecs import JsonObject, Problem
from dragoman_kit.wording import some


class RequestVariables(NamedTuple):
    """The environment variables that link plugins set for a device of a request or subrequest."""

    claim: str
    """The claim's name in the pod's ``spec.resourceClaims``."""
    request: str
    env: Mapping[str, str]


def overwritten(spec: JsonObject, requests: Sequence[RequestVariables]) -> Problem | None:
    """Return one warning about the conflicting variables of all containers in a pod's spec, or None."""
    # What takes part in a conflict.
    containers: set[str] = set()
    claims: set[str] = set()
    variables: set[str] = set()
    for container in (*spec["containers"], *(spec.get("initContainers") or ())):
        first_setter: dict[str, RequestVariables] = {}
        for request in _used_by(container, requests):
            for name, value in request.env.items():
                other = first_setter.setdefault(name, request)
                if other.claim != request.claim and other.env[name] != value:
                    containers.add(container["name"])
                    claims.update((other.claim, request.claim))
                    variables.add(name)

    if not variables:
        return None
    return Problem(
        reason="VariableOverwritten",
        message=f"container {some(sorted(containers))} gets {some(sorted(variables))} "
        f"from only one of the claims {some(sorted(claims))}",
        advice="put these devices into one claim, with a request for each",
    )


def _used_by(container: JsonObject, requests: Sequence[RequestVariables]) -> Iterator[RequestVariables]:
    """Yield the requests whose devices the container gets. It references a whole claim, or one request of it."""
    for use in (container.get("resources") or {}).get("claims") or ():
        named_request = use.get("request")
        for request in requests:
            top_level_name = request.request.partition("/")[0]
            if use["name"] == request.claim and named_request in (None, "", top_level_name):
                yield request
