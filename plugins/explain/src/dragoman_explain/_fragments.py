"""Puts hand-written ConfigFragments into the form in which the kit diagnoses networks, for all three commands."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from dragoman_allocator.cel.reads import Selection
from dragoman_hookspecs import Cause, ExplainStatus, JsonObject, ObjectReader, Problem, RegisterChecks
from dragoman_kit import entries
from dragoman_kit.commands import kinds, offers
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.offers import Lack, Need, Wanted, Words

_FRAGMENT: Final = kinds.pattern(kinds.CONFIG_FRAGMENTS)


def wanted_in(fragment: JsonObject) -> list[Wanted]:
    """Return the needs of a hand-written fragment's entries. A generated one's controller reports on its source."""
    if _is_generated(fragment) or fragment.get("kind", kinds.CONFIG_FRAGMENTS.kind) != kinds.CONFIG_FRAGMENTS.kind:
        return []
    title = f"ConfigFragment {text_at(fragment, 'metadata', 'name')}"
    return [Wanted(need, Words(title=title, link_key=f"the name in {title}")) for need in Need.all_in(fragment)]


def problems(request: ExplainStatus) -> Iterator[Problem | Cause]:
    """Yield why nodes do not offer entries. It is a problem if none does, unless the nodes report one themselves."""
    if request.is_local or request.node:
        return
    fragments = [body for body in request.objects.list(kinds.CONFIG_FRAGMENTS) or () if not _is_generated(body)]
    if not fragments or request.nearby.list(kinds.RESOURCE_SLICES) is None:
        return

    survey, notes = offers.survey(request.nearby, request.driver), []
    for parts in _required(fragments, request.objects, request.driver):
        for absence, cause, is_total in (finding for wanted in parts for finding in survey.findings(wanted)):
            if is_total and absence.lack in (Lack.NO_LINK, Lack.SMALL_MTU):
                yield Problem(reason="FragmentNotOffered", message=cause.text, advice=cause.advice)
            else:
                notes.append(cause)
    yield from offers.notes(list(dict.fromkeys(notes)))


def register_check(request: RegisterChecks) -> None:
    """Let ``config check`` compare fragments with the nodes."""
    offers.add_check(request, partial(request.add_matching, _FRAGMENT), _required)


def _required(fragments: Sequence[JsonObject], objects: ObjectReader, driver: str) -> Iterator[list[Wanted]]:
    """Yield the needs of each fragment, without its optional entries. An entry is usable if any of its classes is."""
    mtus = _mtus_by_entry(objects.list(kinds.DEVICE_CLASSES) or (), driver)
    for fragment in fragments:
        parts = (wanted for wanted in wanted_in(fragment) if not wanted.need.is_optional)
        yield [Wanted(replace(need, mtu=min(mtus[need.entry], default=0)), words) for need, words in parts]


def _mtus_by_entry(classes: Sequence[JsonObject], driver: str) -> defaultdict[str, list[int]]:
    """Return the MTU of each hand-written class that selects an entry, or 0 for one that sets none."""
    mtus = defaultdict(list)
    for body in (body for body in classes if not _is_generated(body)):
        configs = (each for each in objects_at(body, "spec", "config") if text_at(each, "opaque", "driver") == driver)
        written = (object_at(config, "opaque", "parameters").get("mtu") for config in configs)
        *_, mtu = 0, *(value for value in written if isinstance(value, int))  # A later config overrides.
        expressions = (text_at(each, "cel", "expression") for each in objects_at(body, "spec", "selectors"))
        for entry in Selection(expressions, driver).required(entries.ATTRIBUTE):
            mtus[entry].append(mtu)
    return mtus


def _is_generated(body: JsonObject) -> bool:
    return any(str(key).endswith(".dragoman.dev/driver") for key in object_at(body, "metadata", "labels"))
