"""Asks the API server whether the networks that a policy names exist.

A watch would send every class, Network and definition to every node. So a node reads single objects instead, and only
while it prepares a Network's device for a pod that is selected by a policy for other networks.
"""

import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Context, JsonObject, api_path
from dragoman_policy._classes import read_class
from dragoman_policy._names import is_class, is_definition, short_name
from dragoman_policy._policy import Policy

_CLASSES: Final = "/apis/resource.k8s.io/v1/deviceclasses"
_NETWORKS: Final = "/apis/dragoman.dev/v1alpha1/networks"
_NAMESPACES_OF_DEFINITIONS: Final = "/apis/k8s.cni.cncf.io/v1/namespaces"
_NOT_GENERATED: Final = "labelSelector=%21network.dragoman.dev/driver,%21multus.dragoman.dev/driver"
"""Leaves out the classes of Networks and of existing definitions, of which there can be thousands."""
_TRUSTED_SECONDS: Final = 2.0
"""How long a network counts as existing, so that pods that start together share one request."""
_PARALLEL_REQUESTS: Final = 8


class NetworkLookup:
    """Finds the policies that hold back their pods. Thread-safe."""

    def __init__(self, context: Context) -> None:
        self._cluster = context.cluster
        self._driver = context.driver_name
        self._found: dict[str, float] = {}
        """The monotonic time at which each network was found. It is replaced as a whole, and so needs no lock."""

    def first_holding(self, policies: Sequence[Policy]) -> Policy | None:
        """Return the first policy for which ``Policy.holds_back`` is true. Raises ``DragomanError``."""
        # Policies for the same networks have the same answer.
        distinct = {policy.networks: policy for policy in reversed(policies)}.values()
        with ThreadPoolExecutor(_PARALLEL_REQUESTS) as pool:
            answers = pool.map(self._holds_back, distinct)
            holding = [policy for policy, holds_back in zip(distinct, answers, strict=True) if holds_back]
        return min(holding, key=lambda policy: policy.name, default=None)

    def _holds_back(self, policy: Policy) -> bool:
        if not policy.holds_back(self._exists):
            return False
        # A class can stand for a definition that is gone, as after ``dragoman multus convert``. Only a list shows that.
        if not any(map(is_definition, policy.networks)):
            return True
        classes = self._cluster.list(f"{_CLASSES}?{_NOT_GENERATED}")
        reported = policy.networks & {network for body in classes for network in read_class(body, self._driver)}
        for network in reported:
            self._remember(network)
        return not reported

    def _exists(self, network: str) -> bool:
        if time.monotonic() - self._found.get(network, -_TRUSTED_SECONDS) < _TRUSTED_SECONDS:
            return True
        if exists := self._get(network) is not None:
            self._remember(network)
        return exists

    def _get(self, network: str) -> JsonObject | None:
        name = short_name(network)
        if is_definition(network):
            namespace = network.partition("/")[0]
            path = api_path(_NAMESPACES_OF_DEFINITIONS, namespace, "network-attachment-definitions", name)
        else:
            path = api_path(_CLASSES if is_class(network) else _NETWORKS, name)

        try:
            return self._cluster.get(path)
        except ApiRefused as refusal:
            if refusal.status != HTTPStatus.NOT_FOUND:
                raise
            return None

    def _remember(self, network: str) -> None:
        now = time.monotonic()
        recent = {name: found_at for name, found_at in self._found.items() if now - found_at < _TRUSTED_SECONDS}
        self._found = recent | {network: now}
