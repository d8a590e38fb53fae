"""The loss of a node, handled by hand as maintain-nodes.md says or by a fencing operator, and its return."""

import contextlib
import logging
import time
from collections.abc import Callable

from tests.chaos.checker import NAMESPACE, STATEFUL
from tests.chaos.supervisor import POWER, Supervisor
from tests.cluster.harness.api import Api, ApiError, Object
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

log = logging.getLogger("chaos")

_TAINT = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}
_CONTROLLER = f"{helm.NAME}-controller"
_TIMEOUT = 600.0
"""Other faults go on meanwhile, and hit the controller and the API server."""
_REUSE_SECONDS = 10.0
"""For other nodes to take the freed addresses."""


def lose_node(api: Api, supervisor: Supervisor, *, returns_tainted: bool) -> None:
    """Keep a node off until it has lost its pods and addresses. Raises ``NotReached``."""
    name = supervisor.node.name
    with supervisor.down(POWER):
        _until(lambda: _set_taint(api, name, present=True), f"{name} is tainted")
        _until(lambda: not (_pods_of(api, name) or _addresses_of(api, name)), f"the addresses of {name} are free")
        log.info("%s has lost its addresses, and returns %s the taint", name, "with" if returns_tainted else "without")
        time.sleep(_REUSE_SECONDS)
        if not returns_tainted:
            _until(lambda: _set_taint(api, name, present=False), f"the taint of {name} is gone")
    _until(lambda: _is_ready(api, name), f"{name} is ready")
    _until(lambda: _set_taint(api, name, present=False), f"the taint of {name} is gone")


def fence_node(api: Api, supervisor: Supervisor) -> None:
    """Act like a fencing operator, which lifts the taint as soon as the pods are gone. Raises ``NotReached``.

    The node stays off until it has lost its addresses too.
    """
    name = supervisor.node.name
    _until(lambda: _is_ready(api, name) and bool(_addresses_of(api, name)), f"{name} is ready and has addresses")
    with supervisor.down(POWER):
        _until(lambda: not _is_ready(api, name), f"{name} is not ready")
        leader = until(lambda: _leader(api), "a controller leads")
        _until(lambda: _set_taint(api, name, present=True), f"{name} is tainted")
        until(lambda: not _pods_of(api, name), f"the pods of {name} are gone", _TIMEOUT)
        _until(lambda: _set_taint(api, name, present=False), f"the taint of {name} is gone")
        log.info("%s is no longer tainted, and still has: %s", name, ", ".join(_addresses_of(api, name)) or "nothing")

        _until(lambda: not _addresses_of(api, name) or _leader(api) != leader, f"the addresses of {name} are free")
        if _addresses_of(api, name):
            log.warning("%s keeps its addresses, because the controller has lost its lease meanwhile", name)
        else:
            log.info("%s has lost its addresses without the taint", name)
        time.sleep(_REUSE_SECONDS)
    _until(lambda: _is_ready(api, name), f"{name} is ready")


def controller_nodes(api: Api) -> set[str]:
    """Wait until each pod of the controller has a node and none is left over from a rollout, and return those nodes."""
    release = api.within(helm.NAME)

    def settled() -> set[str]:
        pods = release.list("Pod", labelSelector="app.kubernetes.io/component=controller")
        replicas = release.get("Deployment", _CONTROLLER)["spec"]["replicas"]
        nodes = {pod["spec"].get("nodeName", "") for pod in pods}
        return nodes if len(pods) == replicas and all(nodes) else set()

    return until(settled, "the controller's rollout has ended", _TIMEOUT)


def _leader(api: Api) -> tuple[str, str] | None:
    """Return who holds the controller's lease, and since when."""
    spec = api.within(helm.NAME).get("Lease", _CONTROLLER)["spec"]
    return (spec["holderIdentity"], spec["acquireTime"]) if spec.get("holderIdentity") else None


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


def _pods_of(api: Api, name: str) -> list[Object]:
    on_node = f"spec.nodeName={name}"
    return [pod for space in (NAMESPACE, STATEFUL) for pod in api.within(space).list("Pod", fieldSelector=on_node)]


def _addresses_of(api: Api, name: str) -> list[str]:
    """Return the names of the node's blocks, and of the reservations that it holds."""
    held = [*api.list("AddressBlock"), *api.list("AddressReservation")]
    return [body["metadata"]["name"] for body in held if body["spec"].get("nodeName") == name]


def _is_ready(api: Api, name: str) -> bool:
    node = api.get("Node", name)
    conditions = node["status"].get("conditions", ()) if node else ()
    return any(condition["type"] == "Ready" and condition["status"] == "True" for condition in conditions)
