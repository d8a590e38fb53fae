"""Holds the desired content of the node's ResourceSlices, and adjusts it to what the API server accepts.

A server may be too old for the layout, drop fields whose feature gate is off, or reject a slice. Slices are identified
by their index in the pool. A slice's *form* is its content, normalised for comparison (see ``compare``).
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field

from dragoman.devices.slices import legacy as slice_legacy
from dragoman.devices.slices.compare import comparable, dropped, within
from dragoman.devices.slices.encoding import LIST_MEMBERS, content_json
from dragoman.devices.slices.plan import StoredSlice
from dragoman.kube.client.errors import ApiError, StatusCause
from dragoman.kube.client.versions import Api
from dragoman.model.slices.limits import SliceWarning, WarningKind
from dragoman.model.slices.slice import PoolSpec, SliceSpec
from dragoman_hookspecs import JsonObject

_LIST_GATE = "DRAListTypeAttributes"
_DEVICE_PATH = re.compile(r"^spec\.devices\[(\d+)\]")
"""Captures the device's index from the field path of a server's error."""
_HEAD = ("driver", "nodeName", "pool")
"""The keys of a slice's spec that say whose it is. All others are its content."""


@dataclass(slots=True)
class ServerBehaviour:
    """What the API server has been seen to do to our slices."""

    epoch: int = 0
    """The ``Api.epoch`` for which this holds."""
    adopted: dict[int, tuple[JsonObject, JsonObject]] = field(default_factory=dict)
    """By slice index, the form that was sent and the different form that the server stored."""
    lists_off: bool = False
    """Whether the server drops attributes that are lists."""
    taints_off: bool = False
    """Whether the server has dropped the taints of the last slice that had some."""


class DesiredSlices:
    """The desired content by slice index, for the current server.

    A server with a feature gate off stores less than was sent. That stored form counts as equal while the desired
    content stays the same, so the slice is not rewritten forever. ``previous`` carries this knowledge over.
    """

    def __init__(self, pool: PoolSpec, previous: DesiredSlices | None = None) -> None:
        self.pool = pool
        self._api: Api | None = None
        self._contents: dict[int, JsonObject] = {}
        self._forms: dict[int, JsonObject] = {}
        self.behaviour: ServerBehaviour = previous.behaviour if previous else ServerBehaviour()
        self._omissions: list[SliceWarning] = []
        """Warnings about what was left out before sending, because this server cannot take it."""
        self._refused: dict[int, str] = {}
        """Why the server has rejected a slice, by its index."""

    def render_for(self, api: Api) -> None:
        """Render the slices for a server. A new server may accept what the last one rejected or dropped."""
        if api == self._api:
            return
        self._api = api
        if self.behaviour.epoch != api.epoch:
            self.behaviour = ServerBehaviour(api.epoch)
        self._refused.clear()

        slices: Sequence[SliceSpec] = self.pool.slices
        self._omissions = []
        if api.server <= slice_legacy.LAST_RELEASE:
            slices, self._omissions = slice_legacy.rearrange(slices)
        self._contents = {index: content_json(spec) for index, spec in enumerate(slices)}
        if self.behaviour.lists_off:
            self._strip_lists()
        self._update_forms()

    def withdraw_if_untaintable(self) -> bool:
        """Want no slice if the pool is closed and the server drops taints. Return whether that is a change."""
        if not (self.pool.is_closed and self.behaviour.taints_off and self._contents):
            return False
        why = "all devices are withdrawn instead of tainted: feature gate DRADeviceTaints is off at the API server"
        self._omissions = [SliceWarning(why=why, kind=WarningKind.DROPPED_BY_SERVER)]
        self._contents = {}
        self._update_forms()
        return True

    def indices(self) -> Collection[int]:
        """Return the indices that are to exist."""
        return self._contents.keys()

    def header(self, generation: int) -> JsonObject:
        """Return ``spec.pool``."""
        return {"name": self.pool.name, "generation": generation, "resourceSliceCount": len(self._contents)}

    def content(self, index: int) -> JsonObject:
        """Return the spec of a slice without driver, node and pool."""
        return self._contents[index]

    def same(self, index: int, stored: StoredSlice) -> bool:
        """Return whether the stored slice equals the desired one, or what the server last stored for it."""
        form = comparable(stored.spec)
        return form == self._forms[index] or self.behaviour.adopted.get(index) == (self._forms[index], form)

    def lacks_fields(self, index: int, stored: StoredSlice) -> bool:
        """Return whether the stored slice only lacks fields, and the server is not yet known to drop them."""
        return not self.same(index, stored) and within(comparable(stored.spec), self._forms[index])

    def learn(self, index: int, stored: StoredSlice) -> None:
        """Record what the server stored for a write."""
        form = comparable(stored.spec)
        if _has_taints(self._forms[index]):
            self.behaviour.taints_off = not _has_taints(form)
        if form == self._forms[index]:
            self.behaviour.adopted.pop(index, None)
        else:
            self.behaviour.adopted[index] = (self._forms[index], form)

    def refuse(self, index: int, name: str, error: ApiError, stored: StoredSlice | None) -> None:
        """Handle a slice that the server has rejected as invalid (422), by changing what is to be sent next.

        If the cause is attributes that are lists, those are left out. Otherwise the slice falls back to its ``stored``
        content. If it has none, or that is rejected too, the slice is left out.
        """
        if not self.behaviour.lists_off and _about_lists(error, self._contents[index]):
            self.behaviour.lists_off = True
            self._strip_lists()
        else:
            causes = ", ".join(self._explain(index, cause) for cause in error.causes) or error.message
            fallback = None
            if stored is not None and index not in self._refused:
                fallback = self._still_wanted(index, stored)
            self._refused.setdefault(
                index,
                f"slice {name} of pool {self.pool.name} was refused: {causes}; "
                "correct or filter out the device, the slice is tried again when the pool changes",
            )
            if fallback is None:
                del self._contents[index]
            else:
                self._contents[index] = fallback
        self._update_forms()

    def refusals(self) -> Sequence[str]:
        """Return a message for each rejected slice."""
        return [text for _, text in sorted(self._refused.items())]

    def warnings(self) -> Sequence[SliceWarning]:
        """Return a warning for everything that is left out of the slices."""
        return [*self._omissions, *self._drops()]

    def _drops(self) -> Iterator[SliceWarning]:
        """Yield a warning for each part of the present content that the server has dropped or changed."""
        for index, (wanted, stored) in sorted(self.behaviour.adopted.items()):
            if self._forms.get(index) == wanted:
                why = f"slice {index} of pool {self.pool.name}: the API server keeps other values than sent"
                yield from list(dropped(wanted, stored)) or [SliceWarning(why=why)]

    def _update_forms(self) -> None:
        """Recompute the comparable forms after the contents have changed. Without devices, no slice is wanted."""
        # Cluster Autoscaler ignores the CPU and memory of a node that has any slice, even one without devices.
        if not any(content.get("devices") for content in self._contents.values()):
            self._contents = {}
        self._forms = {index: comparable(content) for index, content in self._contents.items()}

    def _strip_lists(self) -> None:
        for content in self._contents.values():
            for device in content.get("devices") or ():
                attributes: JsonObject = device.get("attributes") or {}
                for name in [name for name, value in attributes.items() if _is_list(value)]:
                    del attributes[name]
                    what = f"attribute {name} is a list and is left out"
                    why = f"feature gate {_LIST_GATE} is off at the API server"
                    self._omissions.append(SliceWarning(device=device["name"], what=what, why=why))

    def _still_wanted(self, index: int, stored: StoredSlice) -> JsonObject:
        """Return the stored content without the devices that are no longer wanted."""
        wanted = {device["name"] for device in self._contents[index].get("devices") or ()}
        content = {key: value for key, value in stored.spec.items() if key not in _HEAD}
        if content.get("devices"):
            content["devices"] = [device for device in content["devices"] if device.get("name") in wanted]
        return content

    def _explain(self, index: int, cause: StatusCause) -> str:
        """Return the cause as text, with the name of the device if its field path points at one."""
        match = _DEVICE_PATH.match(cause.field)
        devices = self._contents[index].get("devices") or []
        if match is None or int(match[1]) >= len(devices):
            return str(cause)
        return f"device {devices[int(match[1])]['name']}: {cause}"


def _has_taints(form: JsonObject) -> bool:
    return any("taints" in device for device in form.get("devices") or ())


def _is_list(attribute: JsonObject) -> bool:
    return any(member in attribute for member in LIST_MEMBERS)


def _about_lists(error: ApiError, content: JsonObject) -> bool:
    """Return whether the server dropped the lists: it then reports each of them as an attribute without a value."""
    lists = {
        f"spec.devices[{index}].attributes[{name}]"
        for index, device in enumerate(content.get("devices") or ())
        for name, attribute in (device.get("attributes") or {}).items()
        if _is_list(attribute)
    }
    valueless = (cause for cause in error.causes if cause.reason in ("FieldValueRequired", "FieldValueInvalid"))
    return bool(lists) and lists <= {cause.field for cause in valueless}
