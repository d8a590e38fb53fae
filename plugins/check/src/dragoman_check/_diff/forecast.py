"""Runs the steps of ``dragoman config diff`` in order, and collects their results in one ``Report``.

It compares the chart's release, asks the controllers what they would write, merges each node's settings before and
after, and follows the published devices into the new settings to find the classes and pods that are affected.

A *release* is an installation of Dragoman's Helm chart. Its *parts* are the ConfigMap with the settings, the agents'
DaemonSet and the controller's Deployment. A node's *layers* are its NodeConfig and the fragments that select it.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence

import msgspec

from dragoman.cli.cluster_objects import decode_claims, list_slices
from dragoman.settings import Source
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman.settings.loading import Files
from dragoman.settings.verdict import evaluate
from dragoman_check import _chart as chart
from dragoman_check._diff import changes, controllers, mtus, usage, workloads
from dragoman_check._diff.devices import Transition
from dragoman_check._diff.generated import Regenerated
from dragoman_check._diff.nodes import Labels, Layers, State
from dragoman_check._diff.proposal import CONFIG_KINDS, Inputs, Proposed, by_name, required
from dragoman_check._diff.release import AGENT, CONTROLLER, SETTINGS, Parts, Release, installed_parts, prunes
from dragoman_check._diff.report import EmptiedClass, Group, Report
from dragoman_check._diff.usage import Classes, Impact
from dragoman_hookspecs import DragomanError, JsonObject, ObjectGenerator, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.namespace_change import NamespaceChange
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.redaction import redact_text
from dragoman_kit.wording import some


class Forecast:
    """One comparison of a cluster with the same cluster after a change. Raises ``DragomanError``.

    ``inputs`` are the user's files. ``given`` are the objects among them that belong to a release of the chart.
    """

    def __init__(self, reader: ClusterReader, inputs: Inputs, given: Parts, installed: Installed, driver: str) -> None:
        self._reader = reader
        self._inputs = inputs
        self._given_parts = given
        self._installed = installed
        self._driver = driver
        others = [body for body in inputs.objects if body not in given.values()]
        self._proposed = Proposed(reader, others, inputs.namespace)
        """The cluster's objects as they would be after the change."""
        self._deletes = False
        """Whether the change deletes an object."""
        self._report = Report()
        self._impacts: dict[str, Impact] = {}
        """What becomes of each node's devices and of the classes that select them, by node."""

    def delete(self, kind: ObjectKind, name: str) -> None:
        """Make the deletion of an object part of the change."""
        if name not in by_name(self._reader, kind):
            raise DragomanError(f"the cluster has no {kind.kind} {name}")
        self._proposed.delete(kind, name)
        self._deletes = True

    def run(self, local: Source, generators: Sequence[ObjectGenerator]) -> Report:
        """Return what the change would do. Without the chart, the ``local`` files stand for those of the nodes."""
        reader, proposed, report = self._reader, self._proposed, self._report
        # Fail early if the user may not list the objects that hold settings.
        for kind in CONFIG_KINDS:
            required(reader.list(kind), kind)

        old, new = self._releases(local)
        self._compare_releases(old, new)

        # The controllers' plugins predict the NodeConfigs that they would write, and other consequences as text.
        regenerated = Regenerated(reader, proposed, generators, self._driver)
        previews = controllers.preview((old, new), (reader, regenerated), self._installed, self._driver)
        classes_before = by_name(reader, kinds.DEVICE_CLASSES)
        classes_after = by_name(proposed, kinds.DEVICE_CLASSES)
        barred = usage.barred_namespaces(classes_before, classes_after, NamespaceChange(reader, proposed), self._driver)
        consequences = [*previews.consequences, *barred]
        report.consequences += [redact_text(consequence.text) for consequence in consequences]
        lacks_controller = AGENT in new.parts and CONTROLLER not in new.parts
        if lacks_controller and previews != controllers.Previews():
            report.notes.append("the release has no controller, but this forecast assumes that one runs")

        before = State(old, reader, planned=(), installed=self._installed)
        after = State(new, proposed, planned=previews.node_configs.values(), installed=self._installed)
        self._compare_nodes(before, after)

        # Report the changed objects, the classes that lose all devices on a node, and the pods that are affected.
        for change in proposed.changes():
            report.objects[change.title] = change.action
            if change.fields:
                report.fields[change.title] = list(change.fields)
        report.classes = list(_emptied_classes(self._impacts, classes_before))
        report.changes_generated_settings = regenerated.changes_settings
        if report.differs:
            claims = decode_claims(reader.list(kinds.RESOURCE_CLAIMS) or ())
            changed = {title: title for title in report.objects} | regenerated.sources
            report.pods, report.users = usage.pods(claims, self._impacts, consequences, changed, self._driver)
        self._note_gaps()
        return report

    def _releases(self, local: Source) -> tuple[Release, Release]:
        """Return the release now and after the change. Raises ``SettingsError`` if changed files are invalid."""
        parts = installed_parts(self._reader, self._driver)
        files = Files(()) if SETTINGS in parts else local.read_files()
        if SETTINGS not in parts:
            assumed = f"to be like {local.main}" if any(layer.data for layer in files.layers) else "to be empty"
            note = f"the cluster has no ConfigMap of the chart, so the nodes' files are taken {assumed} (--config)"
            self._report.notes.append(note)

        old = Release({}, files).with_parts(parts)
        new = old.with_parts(self._given_parts, self._inputs.main)
        if _contents(new) != _contents(old):
            # Called only for the error that it raises for invalid settings.
            evaluate(new.source(AGENT, self._installed), new.files, None, self._installed).accepted()
        return old, new

    def _compare_releases(self, old: Release, new: Release) -> None:
        """Report the changes of the release. Also add the classes that Helm would delete to the proposed change."""
        report = self._report
        if _contents(new) != _contents(old):
            report.objects[new.files.layers[0].name] = "changed"
        workloads.compare(old, new, report)
        # ``prunes``: the input is Helm's whole output, so a class of the chart that it lacks would be deleted. Marking
        # all of the chart's classes is right, because ``delete`` spares those that the input has.
        if prunes(self._given_parts, old.parts, "deviceClasses"):
            for name, body in by_name(self._reader, kinds.DEVICE_CLASSES).items():
                if chart.component(body) and chart.instance(body) == chart.instance(old.parts[AGENT]):
                    self._proposed.delete(kinds.DEVICE_CLASSES, name)

    def _compare_nodes(self, before: State, after: State) -> None:
        """Report the changes of settings and devices. Nodes with the same layers are merged only once."""
        labels = self._nodes_with_agents(before.release, after.release)
        alike: dict[tuple[Layers, Layers], list[str]] = defaultdict(list)
        for node in sorted(labels):
            alike[before.layers(node, labels[node]), after.layers(node, labels[node])].append(node)

        classes = [
            Classes(by_name(objects, kinds.DEVICE_CLASSES), self._driver) for objects in (self._reader, self._proposed)
        ]
        mtu_check = self._mtu_check()
        slices = list_slices(self._reader, self._driver, None) or ()
        devices = usage.published(slices, [*classes, mtu_check.selectors], self._driver)

        # A ``Group`` is one change with the nodes that share it. Its key is its JSON before any node is added.
        groups: dict[bytes, Group] = {}
        for (old_layers, new_layers), nodes in alike.items():
            old = before.merge(old_layers)
            new = after.merge(new_layers, old)
            if old.rejection:
                note = f"only node {some(nodes)} knows its last good settings, so this invalid layer is left out"
                self._report.notes.append(f"{note}: {redact_text(old.rejection)}")

            transition = Transition(old, new, self._installed, self._driver)
            for key in transition.unknown_sections:
                note = f"{MANAGER_PART}.{key} is not checked: no manager with this key {self._installed.availability}"
                self._report.notes.append(note)
            impacts = usage.impacts(transition, {node: labels[node] for node in nodes}, devices, *classes)
            self._impacts |= impacts
            prospects = list(transition.prospects())
            for node in nodes:
                mtu_check.add_node(node, devices.get(node, {}), prospects)

            group = changes.compare(old, new, self._installed.descriptors)
            group.may_add_devices = bool(prospects)
            if group != Group():  # anything changes
                # Nodes with different layers can still change alike.
                _add_nodes(groups.setdefault(msgspec.json.encode(group), group), impacts)
        self._report.groups = sorted(groups.values(), key=lambda group: -len(group.nodes))
        self._report.consequences += mtu_check.consequences()

    def _mtu_check(self) -> mtus.MtuCheck:
        """Return the check of all classes, and of all templates if the input has one."""
        given = [body for body in self._inputs.objects if body.get("kind") == "ResourceClaimTemplate"]
        before, after = (
            mtus.demands(
                by_name(objects, kinds.DEVICE_CLASSES),
                (objects.list(kinds.CLAIM_TEMPLATES) or ()) if given else (),
                self._driver,
            )
            for objects in (self._reader, self._proposed)
        )
        return mtus.MtuCheck(before, after, self._driver)

    def _nodes_with_agents(self, old: Release, new: Release) -> dict[str, Labels]:
        """Return the labels of the nodes that have an agent afterwards, and report the nodes that lose theirs."""
        labels_by_node: dict[str, Labels] = {}
        abandoned = []
        for node in required(self._reader.list(kinds.NODES), kinds.NODES):
            name, labels = node["metadata"]["name"], object_at(node, "metadata", "labels")
            if new.node_selector.items() <= labels.items():
                labels_by_node[name] = labels
            elif old.node_selector.items() <= labels.items():
                abandoned.append(name)
        if abandoned:
            self._report.consequences.append(f"nodes that lose their agent, and all devices: {some(sorted(abandoned))}")
        return labels_by_node

    def _note_gaps(self) -> None:
        """Add notes on what was not compared. Raises ``DragomanError`` if nothing in the input was compared."""
        report, unused = self._report, self._proposed.unused
        counts = Counter(str(body.get("kind")) for body in unused)
        skipped = some([f"{count} {kind}" for kind, count in counts.most_common()])
        denied = ", ".join(kind.plural for kind in self._reader.denied)
        uses_no_object = len(unused) == len(self._inputs.objects)
        if uses_no_object and not self._inputs.main and not self._deletes:
            if denied:
                reason = f"you may not list {denied}"
            elif unused:
                reason = f"no installed and enabled plugin reads {skipped}"
            else:
                reason = "the input has no object"
            raise DragomanError(f"nothing to compare: {reason}")

        if unread := [kind.kind for kind in CONFIG_KINDS if kind in self._proposed.unread]:
            report.notes.append(f"no plugin that is installed here and enabled reads a {' or '.join(unread)}")
        if unused:
            report.notes.append(f"not compared, unlike with kubectl diff: {skipped}")
        if denied:
            report.notes.append(f"the comparison is incomplete: you may not list {denied}")
        report.notes = list(dict.fromkeys(report.notes))


def _contents(release: Release) -> Sequence[object]:
    return [layer.data for layer in release.files.layers]


def _add_nodes(group: Group, impacts: Mapping[str, Impact]) -> None:
    """Add nodes to a group, with what becomes of their devices. ``impacts`` are by node."""
    group.nodes = sorted([*group.nodes, *impacts])
    for impact in dict.fromkeys(impacts.values()):
        group.withdrawn_devices = sorted({*group.withdrawn_devices, *impact.withdrawn})
        group.undecided_devices = sorted({*group.undecided_devices, *impact.undecided})
        group.undecided_classes = sorted({*group.undecided_classes, *impact.at_risk})
        group.moved_devices |= impact.moved


def _emptied_classes(impacts: Mapping[str, Impact], classes: Mapping[str, JsonObject]) -> Iterator[EmptiedClass]:
    """Yield each class that keeps no device on some nodes, with the number of nodes on which it may keep one."""
    for name in sorted({name for impact in set(impacts.values()) for name in impact.emptied}):
        nodes = sorted(node for node, impact in impacts.items() if name in impact.emptied)
        serving_nodes = [node for node, impact in impacts.items() if name in impact.served]
        yield EmptiedClass(
            name=name,
            nodes=nodes,
            other_nodes=len(serving_nodes) - len(nodes),
            may_get_others=any(impacts[node].emptied[name] for node in nodes),
            is_network=bool(text_at(classes, name, "metadata", "annotations", NETWORK_ANNOTATION)),
        )
