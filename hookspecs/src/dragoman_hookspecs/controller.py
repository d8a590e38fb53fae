"""Hooks of a controller.

A ``Controller`` is a loop for the whole cluster, which ``dragoman controller`` runs. It needs ``run_controller``.
"""

import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import JsonObject
from dragoman_hookspecs.descriptors import Controller, DeviceManager
from dragoman_hookspecs.errors import Fault


@hook_of(Controller, required=True)
def run_controller(request: RunController) -> None:
    """Run a cluster controller until ``request.stopped``.

    When: ``dragoman controller`` runs.
    How often: once; again with back-off when it returns early or raises.
    May already be true: a previous leader did half of the work. Leader election can be off, so every write
    must tolerate a second controller (use a resourceVersion, a UID or server-side apply).
    Never: outlive ``request.stopped`` by more than a second.
    Raises: any error is logged, and the controller is started again.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class RunController:
    """What a controller gets to do its work: access to the cluster, and the signal to stop."""

    cluster: Cluster
    """The API server."""
    stopped: threading.Event
    """Set when the controller is to stop. Return soon after that."""
    metrics: Callable[[Callable[[], str]], None] = lambda _: None
    """``metrics(function)`` registers a function that returns Prometheus text, in place of an earlier one. The function
    is called, from any thread, for each request to ``/metrics``."""
    ready: Callable[[Callable[[], str]], None] = lambda _: None
    """``ready(function)`` does the same for ``/readyz``. The function returns why the controller is not ready, or ""
    once it is. A controller that registers none is ready as soon as it runs."""
    check_settings: Callable[[JsonObject], Sequence[Fault]] = lambda _: ()
    """``check_settings(object)`` returns the errors that ``dragoman config check`` finds in a NodeConfig,
    ClusterConfig or ConfigFragment."""
    check_class: Callable[[str, JsonObject], Sequence[Fault]] = lambda _key, _parameters: ()
    """``check_class(key, parameters)`` returns the errors in the parameters of a DeviceClass for the devices of the
    manager with this settings key. It returns none if that manager is not installed."""
    managers: Mapping[str, DeviceManager] = field(default_factory=dict)
    """The descriptors of the device managers that this process could import, by settings key."""
