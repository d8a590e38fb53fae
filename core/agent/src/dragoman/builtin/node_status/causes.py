"""What the cluster needs to know to say why a node offers no usable device. All of it is bounded."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Final

from dragoman.model.devices.host_links import moved_link
from dragoman.model.devices.publication import Decision
from dragoman.reporting.api_objects import DeviceCauses, UnhealthyDevices, WithheldEntries
from dragoman.reporting.views import DeviceView
from dragoman_hookspecs import Health
from dragoman_kit.entries import ATTRIBUTE
from dragoman_kit.redaction import redact_text

_MAX_LINKS, _MAX_CAUSES, _MAX_NAMES, _MAX_TEXT = 512, 20, 256, 512
_OF_A_POD: Final = re.compile(r"(?!enx).*(-[0-9a-f]{6}|[0-9a-f]{7}(_h)?)")
"""CNI plugins and the managers end the names of a pod's links with a hash. Listing them would cost a write per pod."""


def device_causes(
    links: Sequence[str] | None,
    decisions: Sequence[Decision],
    devices: Sequence[DeviceView],
    withheld: Mapping[str, str],
) -> DeviceCauses:
    """``links`` are the names of the host's links. ``withheld`` has the entries that never reached a manager's list."""
    created = {each.device.attributes.get("kernelIfName") for each in decisions}
    own = {link for each in decisions if (link := moved_link(each.device))}
    names = sorted(own.union(each for each in links or () if each not in created and not _OF_A_POD.fullmatch(each)))
    entries = [(str(each.device.attributes.get(ATTRIBUTE, "")), each.refusal) for each in decisions]
    offered = {entry for entry, refusal in entries if not refusal}
    refused = {entry: why for entry, why in (*entries, *withheld.items()) if entry and entry not in offered}
    unhealthy = {each.device: each.note for each in devices if each.published and each.health is Health.UNHEALTHY}
    return DeviceCauses(
        links=tuple(names) if links is not None and len(names) <= _MAX_LINKS else None,
        unhealthy=tuple(UnhealthyDevices(cause=cause, devices=each) for cause, each in _by_cause(unhealthy)),
        withheld=tuple(WithheldEntries(cause=cause, entries=each) for cause, each in _by_cause(refused)),
    )


def _by_cause(causes: Mapping[str, str]) -> list[tuple[str, tuple[str, ...]]]:
    groups = defaultdict(list)
    for name, cause in sorted(causes.items()):
        groups[cause].append(name)
    return [(redact_text(cause)[:_MAX_TEXT], tuple(each[:_MAX_NAMES])) for cause, each in groups.items()][:_MAX_CAUSES]
