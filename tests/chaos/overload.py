"""A period in which the API servers' own flow control answers Dragoman's requests with 429.

A FlowSchema sends the requests of Dragoman's service accounts to a priority level without seats. Such a level still
runs one request at a time, so the harness keeps one running on each server. Watches that are open go on.
"""

import contextlib
from collections.abc import Iterator
from http import HTTPStatus

from tests.chaos.loop import Loop
from tests.cluster.harness.api import Api, ApiError, Wire
from tests.cluster.harness.nodes import balancer, files, parts
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

_NAME = "chaos-overload"
_VERSION = "flowcontrol.apiserver.k8s.io/v1"
_EVERYTHING = {"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "namespaces": ["*"], "clusterScope": True}
_LEVEL = {
    "type": "Limited",
    "limited": {"nominalConcurrencyShares": 0, "borrowingLimitPercent": 0, "limitResponse": {"type": "Reject"}},
}
_SCHEMA = {
    "priorityLevelConfiguration": {"name": _NAME},
    "matchingPrecedence": 50,
    "rules": [
        {
            "subjects": [{"kind": "ServiceAccount", "serviceAccount": {"namespace": helm.NAME, "name": "*"}}],
            "resourceRules": [_EVERYTHING],
            "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}],
        }
    ],
}
_OBJECTS = {
    "prioritylevelconfigurations": ("PriorityLevelConfiguration", _LEVEL),
    "flowschemas": ("FlowSchema", _SCHEMA),
}
_HEADERS = {
    "Authorization": "Bearer admin",
    "Impersonate-User": f"system:serviceaccount:{helm.NAME}:{_NAME}",
    "Content-Type": "application/json",
}
_REVIEWS = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
"""Every account may post there, and nothing is stored."""
_TIMEOUT = 900.0
"""Other faults may keep the API servers down meanwhile."""


class _Seat:
    """The only place for a request of the priority level, on one server."""

    def __init__(self, machine: Node, address: str) -> None:
        self._probe = Wire(machine.spaces, parts.authority(machine.disk), address)
        self._holder = Wire(machine.spaces, parts.authority(machine.disk), address)
        self.has_rejected = False

    def keep_taken(self) -> None:
        """Take the seat again if a request gets through, as after a restart of the server."""
        with contextlib.suppress(OSError):
            status, _ = self._probe.send("GET", "/version", None, _HEADERS)
            if status == HTTPStatus.TOO_MANY_REQUESTS:
                self.has_rejected = True
            else:
                self._holder.send_without_body("POST", _REVIEWS, _HEADERS)

    def close(self) -> None:
        self._probe.close()
        self._holder.close()


@contextlib.contextmanager
def overloaded(machine: Node) -> Iterator[None]:
    """Begin the block once a server rejects requests. Raises ``NotReached`` if none does."""
    addresses = balancer.SERVERS.values() if balancer.SECOND in machine.parts else [files.ADDRESS]
    seats = [_Seat(machine, address) for address in addresses]
    with contextlib.ExitStack() as stack:
        api = stack.enter_context(contextlib.closing(machine.connect()))
        for seat in seats:
            stack.callback(seat.close)
            # A thread for each, because a frozen server does not answer the probe.
            stack.enter_context(Loop(seat.keep_taken, 0.5))
        stack.callback(until, lambda: _delete_rules(api), "the rules of the overload are deleted", _TIMEOUT)

        until(lambda: _apply_rules(api), "the rules of the overload are stored", _TIMEOUT)
        until(lambda: any(seat.has_rejected for seat in seats), "an API server answers 429", _TIMEOUT)
        yield


def _apply_rules(api: Api) -> bool:
    for plural, (kind, spec) in _OBJECTS.items():
        manifest = {"apiVersion": _VERSION, "kind": kind, "metadata": {"name": _NAME}, "spec": spec}
        path, query = f"/apis/{_VERSION}/{plural}/{_NAME}", {"fieldManager": "chaos"}
        api.request("PATCH", path, manifest, query=query, content="application/apply-patch+yaml")
    return True


def _delete_rules(api: Api) -> bool:
    for plural in reversed(_OBJECTS):
        try:
            api.request("DELETE", f"/apis/{_VERSION}/{plural}/{_NAME}")
        except ApiError as error:
            if error.code != HTTPStatus.NOT_FOUND:
                raise
    return True
