"""Adds to ``dragoman explain`` what the Multus controller warns of for a running pod or its definitions.

Conflicts between definitions are worked out again here. Warnings on how admission has *converted* the pod, by replacing
its networks annotation with a claim, are read from the controller's events.
"""

from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import Cause, ExplainSubject, Fact
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_kit.json_access import object_at
from dragoman_multus._controller.served import ServedNetworks
from dragoman_multus._explain.events import own_events
from dragoman_multus._explain.origins import classes, template_of

LASTING: Final = ("AddressNotPersistent", "NeedsMultus", "ResourceLimitRemoved")
"""Reasons of events that stay true as long as their pod exists."""


class ConflictExplainer:
    """An explainer for conflicts between definitions. It caches translations, so an instance serves one command."""

    def __init__(self) -> None:
        self._served: dict[str, ServedNetworks] = {}

    def __call__(self, request: ExplainSubject) -> Iterator[Cause]:
        """Yield the conflicts of a running pod's definitions with those that the user may list."""
        if not _is_running(request):
            return
        objects = request.objects
        for name in classes(request).values():
            if name.namespace not in self._served:
                definitions = objects.list(NETWORK_DEFINITIONS) or objects.list(NETWORK_DEFINITIONS, name.namespace)
                self._served[name.namespace] = ServedNetworks(definitions or (), objects, request.driver)
            yield from self._served[name.namespace].conflicts(name)


def explain_events(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield the controller's warnings about how a running pod was converted."""
    if not (_is_running(request) and template_of(request.subject)):
        return
    for event in own_events(request):
        if event.get("reason") in LASTING:
            yield Cause(text=str(event.get("message")))
        elif event.get("reason") == "NetworkKeysIgnored":
            yield Fact(text=f"in its annotation, {event.get('message')}")


def _is_running(request: ExplainSubject) -> bool:
    return not request.stuck and object_at(request.subject, "status").get("phase") == "Running"
