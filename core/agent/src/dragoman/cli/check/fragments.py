"""Checks ConfigFragments: each alone, then those that meet on a node, on top of the settings among the inputs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from dragoman.builtin.fragments.composition import compose
from dragoman.builtin.fragments.fragment import Fragment, essentials, of_drop_in, parse
from dragoman.cli.check.results import Results
from dragoman.config import Settings
from dragoman.config.documents import header_errors
from dragoman.config.layers import Layer
from dragoman.model.installed import MANAGER_PART, Installed
from dragoman.model.packages import package_note
from dragoman_hookspecs import JsonObject
from dragoman_kit import schema
from dragoman_kit.labels import LabelSelector


def check(
    drop_ins: Sequence[Layer],
    documents: Sequence[tuple[str, Any]],
    bases: Sequence[tuple[LabelSelector, Settings]],
    installed: Installed,
    results: Results,
) -> list[JsonObject]:
    """Check the fragments, and return the pools that they define.

    ``drop_ins`` are the fragments in ``conf.d``, and ``documents`` the other ones, each after its place. ``bases`` are
    the settings that they are added to, each after the selector of its nodes.
    """
    places: dict[Fragment, str] = {}
    sources = [(file.name, file.data, of_drop_in(file)) for file in drop_ins]
    sources += [(place, document, essentials(document)) for place, document in documents]
    for place, document, source in sources:
        fragment = parse(source, installed)
        places[fragment] = place
        results.add(place, [*header_errors(document), *compose(Settings(), [fragment]).left_out.get(fragment, ())])
        for key in fragment.unknown:
            note = f"{MANAGER_PART}.{key} is not checked: no manager with this key {installed.availability}"
            results.note(place, note + package_note(MANAGER_PART, key))

    # Of the copies that share a name, as in overlays, only one is in a cluster.
    together = sorted({fragment.name: fragment for fragment in places}.values(), key=lambda fragment: fragment.age[0])

    # For each selector, combine the fragments and settings that a sample node with its labels would get.
    selectors = [*(fragment.selector for fragment in together), *(selector for selector, _ in bases)]
    for labels in map(dict, dict.fromkeys(map(_sample_labels, selectors))):
        selected = [fragment for fragment in together if fragment.selector.matches(labels)]
        for settings in [base for selector, base in bases if selector.matches(labels)] or [Settings()]:
            for fragment, faults in compose(settings, selected).left_out.items():
                results.add(places[fragment], faults)
    return [schema.encode(pool) for fragment in places for pool in fragment.pools]


def _sample_labels(selector: LabelSelector) -> frozenset[tuple[str, str]]:
    """Return the labels of a node that the selector matches. Fragments for different nodes may reuse a name."""
    labels = {}
    for condition in selector.match_expressions:
        if condition.operator in {"In", "Exists"}:
            labels[condition.key] = min(condition.values, default="")
    labels.update(selector.match_labels)
    return frozenset(labels.items())
