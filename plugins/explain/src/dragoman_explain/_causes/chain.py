"""Finds out from a node's NodeReport why a request finds no device there, before its selectors are suspected.

Each agent reports its *chain*: how far each manager and pool got on the way from an installed plugin, through its
settings, to published devices.

The selectors show which managers and pools could serve the request: by name, or through an attribute that only some
managers declare. The chain shows the first step at which those fail. If no step fails, devices are published, and the
cause is a later one: the selector, a device in use, or the parameters. Checked before all these steps is a
ClusterConfig that has such devices, and never reached the node.

A node is *explained* if a cause was found for it. A manager's *type* is its name, such as ``macvlan``. A manager may
*declare* which attributes its devices have, so that this is known even while it publishes none.

An unsatisfied request's ``fits`` counts the devices that would do, and its ``causes`` counts the others by the check
that they fail. ``MANAGER``, ``POOL`` and ``ENTRY`` are the attributes that name a device's manager, its device pool,
and the entry of the settings from which it comes.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

import msgspec

from dragoman_allocator.cel.reads import Selection
from dragoman_allocator.reasons import RequestReasons
from dragoman_explain._causes.cluster_configs import RejectedConfig, UnappliedConfig
from dragoman_explain._causes.node_facts import ENTRY, MANAGER, POOL, ClusterFacts, NodeFacts
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome, Report, State
from dragoman_explain._waiting.selectors import SELECTOR_CHECKS, selectors_of
from dragoman_hookspecs import Cause, Problem
from dragoman_kit.commands.terminal import node_names
from dragoman_kit.wording import similar_names

_MAX_GROUPS: Final = 5
"""The most causes or notes to show. A message may name a node's own hardware, so it can differ on every node."""
_CUTOFF: Final = 0.8
"""How similar two names must be, from 0 to 1, for one to count as a misspelling of the other."""
_UNKNOWN: Final = "Unknown"
"""The reason of the problems that this module infers itself, as opposed to those that an agent reports."""
_OF_BYSTANDERS: Final = ("NotInstalled", "NotConfigured", _UNKNOWN)
"""Reasons that a *bystander* reports too: a node that was never meant to have such devices. They are shown last."""
_OF_THE_PLUGIN: Final = ("NotInstalled", "NotLoaded", "Disabled")
"""Reasons for which the node withdraws a device once it is free, so waiting for that device does not help."""
_OF_THE_SETTINGS: Final = ("SettingsRejected", "NotFound")
"""Reasons for which the node withdraws free devices only if a whole pool or manager is stopped."""


@dataclass(slots=True)
class ChainFindings:
    """What the nodes' chains reveal about one subject: the pod, claim or template that the user asks about."""

    causes: list[Cause] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    nodes: set[str] = field(default_factory=set)
    """The nodes that the causes explain."""
    correct: set[str] = field(default_factory=set)
    """Names and values in the selectors that are known not to be misspelt."""


class _Failure(NamedTuple):
    """What a request needs, and the problem that keeps a node from having it."""

    need: str
    """A phrase such as ``a device with pool "lan"``."""
    problem: Problem


def follow_chain(cluster: ClusterState, report: Report, facts: ClusterFacts) -> ChainFindings:
    """Return what the nodes report about the requests for which they have no device."""
    findings = ChainFindings()
    if report.state is not State.STUCK or report.blocked:
        return findings

    # Group the nodes by what they report. The inner dictionaries are ordered sets of node names.
    failures: dict[_Failure, dict[str, None]] = defaultdict(dict)
    doubts: dict[str, dict[str, None]] = defaultdict(dict)
    for node in report.nodes:
        for search in _searches(cluster, report, node, facts):
            if failure := search.failure():
                failures[failure][node.node] = None
                findings.nodes.add(node.node)
            findings.correct |= search.correct_names()
            for doubt in search.doubts(is_explained=failure is not None):
                doubts[doubt][node.node] = None

    failures = dict(sorted(failures.items(), key=lambda item: item[0].problem.reason in _OF_BYSTANDERS))
    findings.notes = [f"on {node_names(list(nodes))}, {doubt}" for doubt, nodes in doubts.items()][:_MAX_GROUPS]
    findings.causes = _causes(report, failures, findings.nodes)

    left_out = [*list(failures.values())[_MAX_GROUPS:], *list(doubts.values())[_MAX_GROUPS:]]
    if others := sorted({name for nodes in left_out for name in nodes}):
        findings.notes.append(f"further findings on {node_names(others)} are not shown; run dragoman status NODE")
    # If the causes were dropped, no node counts as explained.
    return findings if findings.causes else replace(findings, nodes=set())


def _causes(report: Report, failures: dict[_Failure, dict[str, None]], explained: Collection[str]) -> list[Cause]:
    """Return a cause for each failure. ``failures`` has the nodes of each, and ``explained`` all of those nodes."""
    unexplained = [node for node in report.nodes if node.node not in explained]
    has_error = any(node.fatal for node in report.nodes)
    if has_error and any(node.reasons for node in unexplained):
        return []  # some node has such devices, and the selector's error keeps the pod from it

    causes: list[Cause] = []
    for failure in list(failures)[:_MAX_GROUPS]:
        nodes, advice = list(failures[failure]), failure.problem.advice
        if has_error:
            advice += "; also guard the selector with has(), because it fails for devices without the attribute"
        text = f"it needs {failure.need}, but on {node_names(nodes)}, {failure.problem.message}"
        # A cause without nodes becomes the headline, and hides the other nodes. So the first cause omits its nodes
        # only if no other node has anything to add: all are explained, or the others have no such devices at all.
        should_have_devices = failure.problem.reason not in _OF_BYSTANDERS
        others_add_nothing = not unexplained or (should_have_devices and all(map(_selects_nothing, unexplained)))
        is_main = not causes and others_add_nothing
        causes.append(Cause(text=text, advice=advice, nodes=() if is_main else nodes))
    return causes


def _selects_nothing(node: NodeOutcome) -> bool:
    """Return whether the node has a request whose selectors reject every device there."""
    return any(not request.fits and request.causes.keys() <= SELECTOR_CHECKS for request in node.unsatisfied_requests)


def _searches(cluster: ClusterState, report: Report, node: NodeOutcome, facts: ClusterFacts) -> Iterator[_Search]:
    """Yield a search for each request that finds no device of the driver on the node.

    A request is skipped if a plugin has generated its class, as for a Multus definition.
    """
    generated = {origin.name for origin in report.origins if origin.kind == "DeviceClass"}
    failing = [request for request in node.reasons.requests if request.error] if node.reasons else []
    for request in failing or node.unsatisfied_requests:
        if not request.fits and request.device_class not in generated:
            selectors = selectors_of(cluster, report.claims, request)
            selection = Selection((selector.expression for selector in selectors), facts.driver)
            if selection.names_driver:
                rejected, unapplied = facts.rejected_configs(node.node), facts.unapplied_configs(node.node)
                yield _Search(request, selection, node.node, facts.node(node.node), facts, rejected, unapplied)


@dataclass(frozen=True, slots=True)
class _Search:
    """The search for the reason why one request finds no device on one node."""

    request: RequestReasons
    selection: Selection
    """What the selectors of the request and of its class ask for together.

    ``wanted(attribute)`` returns all values that they would accept by name. ``required(attribute)`` returns those
    values only if no other value can match, and otherwise nothing.
    """
    node_name: str
    node: NodeFacts
    cluster: ClusterFacts
    rejected: Sequence[RejectedConfig] | None
    """The ClusterConfigs for this node that are invalid or conflict, or None if they cannot be listed."""
    unapplied: Sequence[UnappliedConfig]
    """The ClusterConfigs that may be meant for this node and are not in force everywhere, for any reason."""

    def failure(self) -> _Failure | None:
        """Return the earliest step that fails for the request, if one does."""
        if of_fragment := self._of_fragment():
            return _Failure(self._need(), of_fragment)
        if config := self._rejected_config() or self._unapplied_config():
            return _Failure(self._need(), config.problem)

        problem = self._reported() if self.node.chain else self._without_chain()
        if problem is None or problem.reason in _OF_BYSTANDERS:
            # A ConfigFragment's entry is not in the node's own settings, and may never reach its manager. Then the
            # chain does not show it, but the node's problems do.
            problem = self._among_problems(ENTRY) or problem
        if problem is None:
            return None
        # If some device passes the selectors, the pod could just wait for it. A problem is then the cause only if the
        # node will withdraw that device.
        if self._selects_some and not self._withdraws(problem):
            return None

        misspelt = None if problem.reason == "SettingsRejected" else self._misspelt_name()
        if misspelt:
            return misspelt
        return _Failure(self._need(), problem)

    def doubts(self, *, is_explained: bool) -> Iterator[str]:
        """Yield notes on what was not checked, and on what may be the cause.

        ``is_explained`` means that ``failure`` has found the cause, so that mere suspicions are left out.
        """
        if not is_explained:
            for config in self.rejected or ():
                yield f"this may be related: {config.problem.message}"

        if self._selects_some:
            if not is_explained and (lost := self._about_wanted_values()):
                yield f"this may be related: {lost.message}"
            return

        yield from self._unchecked()
        if self.node.chain and not is_explained:
            for problem in self.node.chain.other_failures(self._managers()):
                yield f"this may be related: {problem.message}"

    def _unchecked(self) -> Iterator[str]:
        """Yield a note for each possible cause that could not be checked."""
        if self.node.why_unchecked:
            yield f"plugins and settings are not checked: {self.node.why_unchecked}"
        elif self.rejected is None:
            yield "it is not checked whether a ClusterConfig was rejected: clusterconfigs cannot be listed"

        # If the selectors name no manager or pool, the managers are inferred from the attributes that are missing.
        if self._missing_attributes() and not any(map(self.selection.required, (MANAGER, POOL))):
            for type_ in self._undeclared():
                yield f"it is not checked whether {type_} devices have that attribute: the manager declares none"

    def correct_names(self) -> set[str]:
        """Return the names and values in the selectors that are known to exist, even if no device has them now.

        These are the attributes that managers declare, the known managers and pools, and the values of devices that
        the node has failed to publish.
        """
        declared = {name for type_ in self._allowed() for name in self.cluster.attributes.get(type_) or ()}
        named = {
            name for key in (MANAGER, POOL) for name in self.cluster.names[key] if name in self.selection.wanted(key)
        }
        named |= {name for name in map(str, self.selection.wanted(ENTRY)) if name in self.cluster.fragments}
        return declared | named | (self.node.lost_values & set(self._unmatched_values()))

    @property
    def _selects_some(self) -> bool:
        """Whether some device of the node passes the selectors."""
        if self.request.error:
            return False
        return any(check not in SELECTOR_CHECKS for check in self.request.causes)

    def _of_fragment(self) -> Problem | None:
        """Return why the node lacks the first required entry, if fragments have all of them and it lacks each."""
        names = () if self._selects_some else self.selection.required(ENTRY)
        problems = [self.cluster.fragments.why_absent(name, self.node_name) for name in names]
        return problems[0] if problems and all(problems) else None

    def _rejected_config(self) -> RejectedConfig | None:
        """Return a rejected ClusterConfig that names something which is asked for, and which the node lacks."""
        if self._selects_some or not self.rejected:
            return None

        # Collect the words that a config with such devices would contain: the pools and values that the node lacks,
        # or else the settings keys of the managers, if none of them publishes a device.
        pools = {name for attributes in self.node.published.values() for name in attributes.get(POOL, ())}
        missing_pools = set(self.selection.required(POOL)) - pools
        missing = missing_pools | set(self._unmatched_values())
        managers = self._managers()
        if not missing and self.node.chain and self.node.published.keys().isdisjoint(managers):
            missing = {manager.settings_key for manager in self.node.chain.managers if manager.type in managers}
        return next((config for config in self.rejected if not missing.isdisjoint(config.words)), None)

    def _unapplied_config(self) -> UnappliedConfig | None:
        """Return an unapplied ClusterConfig with the pool or the manager's section that the node's settings lack.

        If the node has that pool or section, it may have applied the config, and lacks devices for another reason.
        """
        chain = self.node.chain
        if self._selects_some or not self.unapplied or chain is None:
            return None

        wanted_pools = set(self.selection.required(POOL))
        if wanted_pools and chain.pools is not None and wanted_pools.isdisjoint(pool.name for pool in chain.pools):
            return next((config for config in self.unapplied if not wanted_pools.isdisjoint(config.pools)), None)

        named = self.selection.required(MANAGER)
        unconfigured = {
            manager.settings_key for manager in chain.managers if manager.type in named and not manager.used
        }
        return next((config for config in self.unapplied if not unconfigured.isdisjoint(config.sections)), None)

    def _withdraws(self, problem: Problem) -> bool:
        """Return whether the problem makes the node withdraw the selected devices once they are free."""
        if self.node.chain and problem.reason in _OF_THE_SETTINGS:
            # When the settings are rejected as a whole, the earlier ones stay in force. So ignore the failures of the
            # whole node, its ``stops``, and see whether the manager or pool itself fails.
            in_force = msgspec.structs.replace(self.node.chain, stops=())
            return in_force.first_failure(self._managers(), (), self.selection.required(POOL)) is not None
        return problem.reason in _OF_THE_PLUGIN

    def _about_wanted_values(self) -> Problem | None:
        """Return why the node fails to publish some devices with a wanted value, such as a parent's name.

        Other devices with that value may be published, but in use.
        """
        names = set(self.selection.attributes) - {MANAGER, POOL}
        lost = self.node.lost_values & {str(value) for name in names for value in self.selection.wanted(name)}
        return self.node.chain.first_failure(self._managers(), lost) if self.node.chain and lost else None

    def _reported(self) -> Problem | None:
        """Return the first failure in the node's chain that concerns the request."""
        assert self.node.chain
        chain = self.node.chain
        values = self._unmatched_values()
        # If the selectors name a pool, look at that pool first: its filter shows which managers are meant, and does
        # so better than the attributes.
        if pools := self.selection.required(POOL):
            problem = chain.first_failure(self.selection.required(MANAGER), values, pools) or self._of_empty_pool()
            if problem:
                return problem

        # If no manager is found for the attributes, and the node publishes nothing at all, consider every manager that
        # the selectors allow. The attribute may be one that no manager declares, such as one that a pool adds.
        managers = self._managers()
        if not managers and not self.node.published:
            managers = self._allowed()
        return chain.first_failure(managers, values)

    def _of_empty_pool(self) -> Problem | None:
        """Look among the node's problems for the pool, because a node with very many pools lists none in its chain."""
        return self._among_problems(POOL) if self.node.chain and self.node.chain.pools is None else None

    def _among_problems(self, attribute: str) -> Problem | None:
        """Return the node's problem for the attribute's first required value, if each required value has a problem."""
        problems = [self.node.absent.get((attribute, name)) for name in self.selection.required(attribute)]
        return problems[0] if problems and all(problems) else None

    def _without_chain(self) -> Problem | None:
        """Return what the problems and slices of a node show, if it reports no chain."""
        if problem := self._among_problems(MANAGER) or self._among_problems(POOL):
            return problem

        managers = self._managers()
        is_narrowed = self.selection.required(MANAGER) or self._missing_attributes()
        if not is_narrowed or not managers or self.node.published.keys() & managers:
            return None
        message = f"the device manager {' or '.join(managers)} has no devices"
        return Problem(reason=_UNKNOWN, message=message, advice="run dragoman plugins and dragoman devices there")

    def _allowed(self) -> list[str]:
        """Return the types of the known managers that the selectors do not rule out."""
        known = self.selection.required(MANAGER) or self.cluster.attributes
        return [type_ for type_ in known if self.selection.allows({MANAGER: type_})]

    def _managers(self) -> list[str]:
        """Return the types of the managers that could serve the request.

        These are the ones that the selectors name, or else those that declare all attributes which the node lacks.
        """
        if named := self.selection.required(MANAGER):
            return named
        declared = self.cluster.attributes
        missing = set(self._missing_attributes())
        declaring = [type_ for type_ in self._allowed() if missing.issubset(declared[type_] or ())]
        return declaring or self._undeclared()

    def _undeclared(self) -> list[str]:
        """Return the managers that may own an attribute which no manager declares.

        These are the managers that are configured, publish nothing, and declare no attributes at all. There are none
        if the attribute looks like a misspelling of a declared one.
        """
        declared = {name for names in self.cluster.attributes.values() for name in names or ()}
        if any(similar_names(name, declared, cutoff=_CUTOFF) for name in self._missing_attributes()):
            return []
        managers = self.node.chain.managers if self.node.chain else ()
        stopped = {manager.type for manager in managers if manager.used and not manager.publishes}
        return [type_ for type_ in self._allowed() if type_ in stopped and self.cluster.attributes[type_] is None]

    def _missing_attributes(self) -> list[str]:
        """Return the needed attributes that no device of the node has."""
        present = {MANAGER, POOL}.union(*self.node.published.values())
        return [name for name in self.selection.attributes if name not in present and self.selection.needs(name)]

    def _unmatched_values(self) -> list[str]:
        """Return the values that are asked for, and that no device of the suitable managers has on the node."""
        published = [self.node.published.get(type_, {}) for type_ in self._managers()]
        unmatched: list[str] = []
        for name in set(self.selection.attributes) - {MANAGER, POOL}:
            present = {value for attributes in published for value in attributes.get(name, ())}
            unmatched += (str(value) for value in self.selection.wanted(name) if value not in present)
        return unmatched

    def _need(self) -> str:
        """Describe what the request needs, as in ``a device with pool "lan"``."""
        for attribute in (ENTRY, POOL, MANAGER):
            if names := self.selection.required(attribute):
                return _device_with(attribute, names)
        if missing := self._missing_attributes():
            return f"a device with the attribute {missing[0]}"
        return f"a device of class {self.request.device_class}"

    def _misspelt_name(self) -> _Failure | None:
        """Return a failure if no node knows the manager or pool, but one knows a similar name.

        Advice to install or configure something would not help then.
        """
        for attribute, noun in ((MANAGER, "device manager"), (POOL, "pool")):
            names, known = self.selection.required(attribute), self.cluster.names[attribute]
            if not names or not known.isdisjoint(names):
                continue
            if similar := similar_names(names[0], sorted(known), cutoff=_CUTOFF):
                message = f'no such {noun} is known (did you mean "{similar[0]}"?)'
                advice = f"correct the selector; if it is right, add that {noun} to the node"
                return _Failure(
                    _device_with(attribute, names), Problem(reason=_UNKNOWN, message=message, advice=advice)
                )
        return None


def _device_with(attribute: str, values: Sequence[str]) -> str:
    return f"a device with {attribute} " + " or ".join(f'"{value}"' for value in values)
