"""Checks the ConfigFragments among the inputs of ``dragoman config check``.

Each fragment is checked alone. Then the fragments that would meet on one node are added to that node's settings, as its
agent would do it with ``compose``, which returns the fragments that it has to leave out, with the reasons.
"""

from collections.abc import Sequence
from typing import Any

from dragoman.model.packages import package_note
from dragoman.reload.fragments.composition import compose
from dragoman.reload.fragments.fragment import Fragment, essentials, of_drop_in, parse
from dragoman.settings import Settings
from dragoman.settings.documents import header_errors
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman.settings.layers import Layer
from dragoman_check._check.results import Results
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

    ``drop_ins`` are the fragments in the settings folder ``conf.d``. ``documents`` has the other ones as (place,
    document), where the place names the file for messages. ``bases`` has the settings to which fragments are added, as
    (node selector, settings).
    """
    places: dict[Fragment, str] = {}
    sources = [(file.name, file.data, of_drop_in(file)) for file in drop_ins]
    sources += [(place, document, essentials(document)) for place, document in documents]
    for place, document, source in sources:
        fragment = parse(source, installed)
        places[fragment] = place
        faults_alone = compose(Settings(), [fragment]).left_out.get(fragment, ())
        results.add(place, [*header_errors(document), *faults_alone])
        for key in fragment.unknown:  # the sections of managers that are not installed here
            note = f"{MANAGER_PART}.{key} is not checked: no manager with this key {installed.availability}"
            results.note(place, note + package_note(MANAGER_PART, key))

    # Of the copies that share a name, as in Kustomize overlays, only one is in a cluster.
    by_name = {fragment.name: fragment for fragment in places}
    together = sorted(by_name.values(), key=_creation_time)

    # For each selector, combine the fragments and settings that a sample node with its labels would get.
    selectors = [*(fragment.selector for fragment in together), *(selector for selector, _ in bases)]
    distinct_samples = dict.fromkeys(_sample_labels(selector) for selector in selectors)
    for sample in distinct_samples:
        labels = dict(sample)
        selected = [fragment for fragment in together if fragment.selector.matches(labels)]
        node_settings = [base for selector, base in bases if selector.matches(labels)]
        for settings in node_settings or [Settings()]:
            for fragment, faults in compose(settings, selected).left_out.items():
                results.add(places[fragment], faults)
    return [schema.encode(pool) for fragment in places for pool in fragment.pools]


def _creation_time(fragment: Fragment) -> str:
    created, _name = fragment.age
    return created


def _sample_labels(selector: LabelSelector) -> frozenset[tuple[str, str]]:
    """Return the labels of an imaginary node that the selector matches."""
    labels = {}
    for condition in selector.match_expressions:
        if condition.operator in {"In", "Exists"}:
            labels[condition.key] = min(condition.values, default="")
    labels.update(selector.match_labels)
    return frozenset(labels.items())
