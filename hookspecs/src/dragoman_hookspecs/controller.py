"""Hooks of a controller.

A ``Controller`` needs ``run_controller``.
"""

from __future__ import annotations

from dragoman_hookspecs import requests as req
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.descriptors import Controller


@hook_of(Controller, required=True)
def run_controller(request: req.RunController) -> None:
    """Run a cluster controller until ``request.stopped``.

    When: ``dragoman controller`` runs.
    How often: once; again with back-off when it returns early or raises.
    May already be true: a previous leader did half of the work. Leader election can be off, so every write
    must tolerate a second controller (use a resourceVersion, a UID or server-side apply).
    Never: outlive ``request.stopped`` by more than a second.
    Raises: any error is logged, and the controller is started again.
    """
