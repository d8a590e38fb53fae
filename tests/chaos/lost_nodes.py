"""The loss of a node, handled as the production page says, and its return."""

from __future__ import annotations

import contextlib
import logging
import time
from collections.abc import Callable

from tests.chaos.checker import NAMESPACE, STATEFUL
from tests.chaos.supervisor import POWER, Supervisor
from tests.cluster.harness.api import Api, ApiError
from tests.cluster.harness.waiting import until

log = logging.getLogger("chaos")

_TAINT = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}
_TIMEOUT = 600.0
"""Other faults go on meanwhile, and hit the controller and the API server."""
_REUSE_SECONDS = 10.0
"""For other nodes to take the freed addresses."""


def lose_node(api: Api, supervisor: Supervisor, *, returns_tainted: bool) -> None:
    """Keep a node off until it has lost its pods and addresses. Raises ``NotReached``."""
    name = supervisor.node.name
    with supervisor.down(POWER):
        _until(lambda: _set_taint(api, name, present=True), f"{name} is tainted")
        _until(lambda: _has_lost_everything(api, name), f"the addresses of {name} are free")
        log.info("%s has lost its addresses, and returns %s the taint", name, "with" if returns_tainted else "without")
        time.sleep(_REUSE_SECONDS)
        if not returns_tainted:
            _until(lambda: _set_taint(api, name, present=False), f"the taint of {name} is gone")
    _until(lambda: _is_ready(api, name), f"{name} is ready")
    _until(lambda: _set_taint(api, name, present=False), f"the taint of {name} is gone")


def _until(condition: Callable[[], bool], what: str) -> None:
    def look() -> bool:
        with contextlib.suppress(ApiError):  # a conflict, or an API server that starts
            if condition():
                return True
        time.sleep(1)
        return False

    until(look, what, _TIMEOUT)


def _set_taint(api: Api, name: str, *, present: bool) -> bool:
    """Another fault may have deleted the Node. The grace period frees its addresses then."""
    if node := api.get("Node", name):
        taints = [taint for taint in node["spec"].get("taints", ()) if taint["key"] != _TAINT["key"]]
        if present:
            taints.append(_TAINT)
        version = node["metadata"]["resourceVersion"]
        api.patch("Node", name, {"metadata": {"resourceVersion": version}, "spec": {"taints": taints}})
    return True


def _has_lost_everything(api: Api, name: str) -> bool:
    held = [*api.within(NAMESPACE).list("Pod"), *api.within(STATEFUL).list("Pod")]
    for plural in ("addressblocks", "addressreservations"):
        held += api.request("GET", f"/apis/dragoman.dev/v1alpha1/{plural}")["items"]
    return all(body["spec"].get("nodeName") != name for body in held)


def _is_ready(api: Api, name: str) -> bool:
    node = api.get("Node", name)
    conditions = node["status"].get("conditions", ()) if node else ()
    return any(condition["type"] == "Ready" and condition["status"] == "True" for condition in conditions)
