import inspect

import pytest

from dragoman.devices.publisher import SliceSink
from dragoman.devices.slices.controller import SlicePublisher
from dragoman.kube.claims.reader import ClaimReader
from dragoman.kube.claims.status import StatusWriter
from dragoman.kube.events import EventWriter
from dragoman.reconcile.shared.ports import ClaimSource, ClaimStatusSink, EventSink

_READER: type[ClaimSource] = ClaimReader
_STATUS: type[ClaimStatusSink] = StatusWriter
_SLICES: type[SliceSink] = SlicePublisher
_EVENTS: type[EventSink] = EventWriter


@pytest.mark.parametrize(
    ("implementation", "port", "method"),
    [
        (_READER, ClaimSource, "read"),
        (_STATUS, ClaimStatusSink, "write"),
        (_SLICES, SliceSink, "publish"),
        (_EVENTS, EventSink, "enqueue"),
    ],
)
def test_the_clients_implement_the_engines_ports(implementation: type, port: type, method: str) -> None:
    wanted, given = (inspect.signature(getattr(side, method)) for side in (port, implementation))
    assert (list(given.parameters), given.return_annotation) == (list(wanted.parameters), wanted.return_annotation)
