"""List the attribute values that a constraint compares, to show in an explanation why it cannot be satisfied.

``RequestReasons`` is the result of checking the node's devices against one request on its own. A device without
``findings`` fits that request. A ``Value`` is a pair of a type and a value or set of values, or else ``UNKNOWN``.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress

from dragoman_allocator.allocation.attributes import UNKNOWN, Value
from dragoman_allocator.allocation.prepare import Library
from dragoman_allocator.allocation.view import NodeView
from dragoman_allocator.errors import AllocationFailed
from dragoman_allocator.objects import ResourceClaim
from dragoman_allocator.reasons.model import RequestReasons
from dragoman_allocator.reasons.survey import parts

_SHOWN = 4


class Values:
    """Looks up attribute values on the devices of one node."""

    def __init__(self, library: Library, view: NodeView | None) -> None:
        """``view`` is None if the node's pools could not be gathered. There are no devices then."""
        self._library = library
        self._devices = {device.id: device for device, _ in view.candidates} if view is not None else {}

    def of(self, claim: ResourceClaim, request: RequestReasons, attribute: str) -> list[str]:
        """Return the attribute's values on the devices that fit the request on their own, with "…" if there are many.

        Values of different types never match, so the type is added where two look alike. If the request derives the
        attribute, the derived values are listed, whatever the devices publish (KEP-6080).
        """
        lookup = self._library.attribute_lookup(attribute, _derived(claim, request.request))
        typed_values: set[tuple[str, str]] = set()
        for device in request.devices:
            if not device.findings:
                # The lookup worked when the device was found to fit. It can fail here only if two requests have the
                # same name, so that the other request's expression is used.
                with suppress(AllocationFailed):
                    typed_values.update(_pairs(lookup(self._devices[device.device])))

        types_per_text = Counter(text for text, _ in typed_values)
        texts = [f"{text} ({kind})" if types_per_text[text] > 1 else text for text, kind in sorted(typed_values)]
        return texts if len(texts) <= _SHOWN else [*texts[:_SHOWN], "…"]

    def shareable(self, request: RequestReasons) -> bool:
        """Return whether several requests may take one of the devices that fit the request alone."""
        return any(self._devices[device.device].shareable for device in request.devices if not device.findings)


def _derived(claim: ResourceClaim, request: str) -> dict[str, str]:
    """Return the expressions of the attributes that the named request or subrequest derives, by attribute."""
    expressions = {}
    for device_request in claim.spec.devices.requests or ():
        for name, part in parts(device_request):
            if name == request:
                for attribute in part.derived_attributes or ():
                    expressions[attribute.name] = attribute.expression
    return expressions


def _pairs(value: Value | None) -> Iterator[tuple[str, str]]:
    """Yield the text and the type of a value, or of each element of a set."""
    if value == UNKNOWN:
        # With DRAListTypeAttributes off, a list is the only stored attribute that has no comparable value.
        yield "a list", UNKNOWN
    elif isinstance(value, tuple):
        kind, content = value
        elements = content if isinstance(content, frozenset) else (content,)
        for element in elements:
            text = str(element).lower() if isinstance(element, bool) else str(element)
            yield text, kind
