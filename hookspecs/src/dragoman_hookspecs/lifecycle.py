"""Hooks of every plugin.

They start a plugin, stop it, and change its settings. All are optional, except that a ``NodeService`` needs ``start``
and ``stop`` unless it has ``observe_pod`` or ``container_variables``.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import Record
from dragoman_hookspecs.descriptors import Descriptor

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(Descriptor)
def start(request: Start) -> None:
    """Open handles and create what the settings ask for. Optional.

    When: after ``create`` and before any other hook but ``check_takeover``. Plugins start in name order.
    How often: once; retried with backoff while it raises, and called again if the agent resumes after ``stop``.
    May already be true: a previous run of the agent created the same things, and pods are using them.
    Never: disturb a device in ``request.records``.
    Raises: any error marks the plugin as degraded until a retry succeeds.
    """


@hook_of(Descriptor)
def stop() -> None:
    """Close handles. Prepared devices keep working. Optional.

    When: at shutdown, before a handover to another agent, and before the plugin is recreated with new settings.
    How often: once per successful ``start``.
    May already be true: a watch hook has not returned yet.
    Never: free, detach or withdraw a device.
    Raises: any error is logged.
    """


@hook_of(Descriptor)
def apply_settings(request: ApplySettings) -> None:
    """Switch to new settings. Optional: without it, core stops, recreates and recovers the plugin.

    When: the plugin's section has changed and passed validation.
    How often: once per change.
    May already be true: ``request.records`` has devices that the new settings drop. They must work until they are
    freed.
    Never: apply part of a change. Either raise before the first side effect or finish.
    Raises: any error is reported, and the old settings stay in force.
    """


# --- Requests ---------------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class Start:
    """What a plugin learns when it starts.

    If the ledger was lost, the records are incomplete. So delete nothing until ``recover_devices`` is called with
    ``complete`` set.
    """

    records: Sequence[Record] = ()
    """Everything the ledger holds for this manager, finished or not. Empty for other plugin kinds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ApplySettings:
    """A change of the plugin's settings."""

    old: Any
    """The settings in force, an instance of the descriptor's settings class."""
    new: Any
    """The settings to switch to, of the same class."""
    records: Sequence[Record] = ()
    """As in ``Start``."""
