"""Explains why a device pool of a node has no device, for ``dragoman status`` and the NodeReport.

A device passes a *chain* of steps on its way to the scheduler. Its manager must be installed, loaded and enabled, have
valid settings, and find the device. The device must then be in a pool, and be published. A *stop* names the step at
which devices are lost, with the cause and advice. ``manager_progress`` finds the stops of each manager, and this module
adds those of the pools and of the agent as a whole.

The result is a ``NodeChain``, in which a pool whose stop is None has a usable device. For some managers, its
``first_failure`` returns the earliest stop, and ``other_failures`` why they lack devices that their settings ask for.

A *decision* is a device together with whether it is published, and in which pool.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, fields, replace
from typing import Final, NamedTuple

import msgspec

from dragoman.devices.publication import Decision, Intended
from dragoman.model.devices.pools import PoolConfig, PoolFilter, PoolIndex, matches
from dragoman.model.spelling import near_miss
from dragoman.plugins import PluginState
from dragoman.status import manager_progress
from dragoman.status.diagnosis import overlapping_pools
from dragoman.status.manager_progress import ManagerFacts, bounded_stop, loss_stop, withheld_stop
from dragoman_kit import schema
from dragoman_kit._chain import NodeChain, Pool, Step, Stop
from dragoman_kit.json_access import text_at
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_kit.wording import some

_MAX_POOLS: Final = 64
"""With more pools than this, the chain lists none, to keep the NodeReport small."""
_STEPS_OF_ALL: Final = {
    "InvalidSettings": (Step.SETTINGS_VALID, "the settings do not apply: "),
    "InvalidSpec": (Step.SETTINGS_VALID, ""),
    "PublishFailed": (Step.PUBLISHED, ""),
    "NotRegistered": (Step.PUBLISHED, "devices are not published, because the agent is "),
}
"""By reason, the agent's own problems that stop every manager: the step, and the words to put before the message."""
_OF_A_FRAGMENT: Final = Stop(
    Step.IN_POOL,
    "comes from a ConfigFragment, whose devices are in that fragment's pools only",
    "move the pool into the fragment, or add an entry for it to the node's settings",
)
"""Why a pool of the node's settings cannot take a device. The cause continues a sentence about that device."""
_OF_THE_NODE: Final = Stop(
    Step.IN_POOL,
    "comes from the node's settings, and a ConfigFragment's pools take only that fragment's devices",
    "move the pool into the node's settings, or add an entry for it to the fragment",
)
"""Likewise for a pool of a ConfigFragment."""


class Pools(NamedTuple):
    """Some pools, and the devices that can be in them."""

    configs: Sequence[PoolConfig] = ()
    devices: Sequence[Decision] = ()


class _Candidates(NamedTuple):
    """The node's devices from the point of view of one pool."""

    devices: Sequence[Decision]
    """The devices that the pool can take."""
    others: Sequence[Decision]
    """The devices that it cannot take, whatever its filter is."""
    why_not: Stop
    """Why it cannot take the ``others``."""


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """The node's chain, and the problems and notes that ``dragoman status`` shows of it."""

    chain: NodeChain
    pool_problems: Sequence[ReportedProblem] = ()
    notes: tuple[str, ...] = ()


def diagnose(
    facts: ManagerFacts, own: Pools, of_fragments: Pools, of_agent: Iterable[ReportedProblem] = ()
) -> Diagnosis:
    """Return the chain of a node.

    ``own`` are the pools and devices from the node's settings, and ``of_fragments`` those from ConfigFragments.
    ``of_agent`` are the problems with the settings as a whole and with publishing.
    """
    # Leave out the devices that are published only until their claims release them. No new pod can get those.
    leaving = manager_progress.leaving(facts)
    facts = replace(facts, decisions=_without(leaving, facts.decisions))
    own = Pools(own.configs, _without(leaving, own.devices))
    of_fragments = Pools(of_fragments.configs, _without(leaving, of_fragments.devices))

    plugins = manager_progress.plugin_groups(facts.plugins)
    chain = NodeChain(plugins=plugins, managers=manager_progress.managers(facts), in_pod=facts.in_pod)

    # A pool with a usable device has no stop. Find one for each other pool.
    publishing = {manager.type for manager in chain.managers if manager.publishes}
    served = {decision.pool for decision in facts.decisions if decision.is_usable and decision.manager in publishing}
    stops: dict[str, Stop | None] = dict.fromkeys(filter(None, served))
    for_own_pools = _Candidates(devices=own.devices, others=of_fragments.devices, why_not=_OF_A_FRAGMENT)
    for_fragment_pools = _Candidates(devices=of_fragments.devices, others=own.devices, why_not=_OF_THE_NODE)
    for configs, candidates in ((own.configs, for_own_pools), (of_fragments.configs, for_fragment_pools)):
        stops |= {pool.name: _pool_stop(pool, candidates, chain) for pool in configs if pool.name not in stops}
    stops |= _replaced_pools(facts, [*own.configs, *of_fragments.configs])

    # An empty pool of the node's own settings is also a problem for ``dragoman status``.
    index = PoolIndex(own.configs)
    pools_of = [(each.device.name, index.matching(each.device, each.manager)) for each in own.devices]
    matched = {name for _, names in pools_of for name in names}
    problems = [_empty_pool(pool, for_own_pools, chain) for pool in own.configs if pool.name not in matched]
    problems += overlapping_pools(pools_of)

    pools = tuple(Pool(name, stops[name]) for name in sorted(stops)) if len(stops) <= _MAX_POOLS else None
    complete = msgspec.structs.replace(chain, pools=pools, stops=tuple(_stops_of_all(of_agent)))
    return Diagnosis(complete, problems, notes=tuple(_notes(chain, facts, stops.values())))


def _without(names: Collection[str], decisions: Sequence[Decision]) -> list[Decision]:
    return [decision for decision in decisions if decision.device.name not in names]


def _replaced_pools(facts: ManagerFacts, in_force: Sequence[PoolConfig]) -> dict[str, Stop]:
    """Return a stop for each pool that was lost because a later layer of the settings replaced the list ``pools``."""
    stops: dict[str, Stop] = {}
    for loss in facts.replaced_lists:
        if loss.path == ("pools",):
            names = {text_at(item, "name") for item in loss.items} - {pool.name for pool in in_force}
            stops |= dict.fromkeys(names, loss_stop(loss))
    return stops


def _stops_of_all(problems: Iterable[ReportedProblem]) -> Iterator[Stop]:
    """Yield a stop for each of the agent's problems that affects all managers."""
    for problem in problems:
        if problem.reason in _STEPS_OF_ALL:
            step, lead = _STEPS_OF_ALL[problem.reason]
            yield bounded_stop(step, lead + problem.message, problem.advice)


def _notes(chain: NodeChain, facts: ManagerFacts, of_pools: Collection[Stop | None]) -> Iterator[str]:
    """Yield why a manager with settings offers nothing, where that may be intended and so is no problem."""
    shown = {stop.cause for stop in of_pools if stop}
    shown |= {warning.message for warnings in facts.warnings.values() for warning in warnings}
    blocked = {plugin.distribution for plugin in facts.plugins if plugin.state is PluginState.BLOCKED}

    for manager in chain.managers:
        failure = chain.first_failure([manager.type]) if manager.used else None
        if failure is None or failure.message in shown:
            continue
        if failure.reason in (Step.ENABLED, Step.FOUND, Step.IN_POOL) or manager.package in blocked:
            yield f"{failure.message}; if that is not intended, {failure.advice}"


def _matching(pool_filter: PoolFilter | None, devices: Sequence[Decision]) -> Decision | None:
    """Return the first device that the filter matches."""
    return next((decision for decision in devices if matches(pool_filter, decision.device, decision.manager)), None)


def _types(pool: PoolConfig, chain: NodeChain) -> Sequence[str]:
    """Return the types of the managers whose devices the pool's filter can match."""
    if pool.filter is None:  # Such a pool matches nothing.
        return ()
    return pool.filter.device_managers or [manager.type for manager in chain.managers]


def _empty_pool(pool: PoolConfig, candidates: _Candidates, chain: NodeChain) -> ReportedProblem:
    stop = _why_empty(pool, candidates, chain)
    types = _types(pool, chain)
    # A manager without a settings key is one whose code was not imported.
    # The kit's ``NodeCauses`` recognises this problem by the managers that are configured but missing.
    missing = [
        manager.type
        for manager in chain.managers
        if manager.used and not manager.settings_key and manager.type in types
    ]
    return ReportedProblem(
        reason="EmptyPool",
        message=f"pool {pool.name} matches no device: {stop.cause}",
        advice=stop.advice,
        facts=Facts(reason=stop.step.value, pool=pool.name, missing_managers=tuple(missing)),
    )


def _pool_stop(pool: PoolConfig, candidates: _Candidates, chain: NodeChain) -> Stop:
    """Return why a pool has no device for a new pod."""
    match = _matching(pool.filter, candidates.devices)
    if match is None:
        stop = _why_empty(pool, candidates, chain)
        lead = f"pool {pool.name} matches no device: " if stop.step is Step.IN_POOL else ""
        return bounded_stop(stop.step, lead + stop.cause, stop.advice)

    # A device matches. So its manager has stopped, or the device is withheld, or another pool has it.
    if earlier := _before_pools(chain, [match.manager]):
        return earlier
    if match.refusal:
        return withheld_stop([match])
    cause = f"the devices that pool {pool.name} matches are in pool {match.pool or '(none)'}"
    return Stop(Step.IN_POOL, cause, "let only one filter match them; a device in use keeps its pool until it is free")


def _before_pools(chain: NodeChain, types: Sequence[str], values: Sequence[str] = ()) -> Stop | None:
    """Return why these managers lose their devices at a step before the pools, if they do.

    ``values`` are what a filter asks for and no device has, such as a link's name. They select the stops about those.
    """
    failure = chain.first_failure(types, values)
    if failure and Step(failure.reason).position < Step.IN_POOL.position:
        return Stop(Step(failure.reason), failure.message, failure.advice)
    return None


def _why_empty(pool: PoolConfig, candidates: _Candidates, chain: NodeChain) -> Stop:
    """Return why a pool matches no device. Its filter is blamed only if its managers get as far as the pools."""
    advice = "compare its filter with dragoman devices"
    if pool.filter is None:
        return Stop(Step.IN_POOL, "it has no filter (filter: {} matches all)", advice)
    types = _types(pool, chain)
    if misspelt := _misspelt_manager(types, chain):
        return misspelt

    mismatch = _mismatch(pool.filter, [decision for decision in candidates.devices if decision.manager in types])
    if earlier := _before_pools(chain, types, mismatch.wanted):
        return earlier

    # The managers may have some devices, and have failed to find or publish the one that the filter is meant for.
    failures = chain.other_failures(types)

    # Look for a device that fits the filter but has the wrong origin: a fragment, or the node's settings.
    elsewhere = [decision for decision in candidates.others if decision.intended is not Intended.UNNEEDED]
    if match := _matching(pool.filter, elsewhere):
        cause = f"{match.device.name} fits its filter, but {candidates.why_not.cause}"
        if failures:
            cause = f"{failures[0].message}; {cause}"
        return Stop(Step.IN_POOL, cause, candidates.why_not.advice)

    # Blame the filter. Mention such a failure too, unless the filter seems to have a typo.
    if failures and not mismatch.looks_misspelt:
        advice += f"; if it is meant for those devices, {failures[0].advice}"
        return Stop(Step.IN_POOL, f"{mismatch.text}, and {failures[0].message}", advice)
    return Stop(Step.IN_POOL, mismatch.text, advice)


def _misspelt_manager(types: Sequence[str], chain: NodeChain) -> Stop | None:
    """Return a stop if the filter nearly names a known manager. Advice to install a plugin would then mislead."""
    known = [manager.type for manager in chain.managers]
    for type_ in types:
        if meant := near_miss(type_, known):
            cause = f"its filter names the unknown device manager {type_} (did you mean {meant}?)"
            return Stop(Step.IN_POOL, cause, "correct the filter; if it is right, install that manager's plugin")
    return None


class _Mismatch(NamedTuple):
    """Why a filter matches no device, as text, with the values that one field wants and those that devices have."""

    text: str
    wanted: Sequence[str] = ()
    present: Sequence[str] = ()

    @property
    def looks_misspelt(self) -> bool:
        return any(near_miss(value, self.present) for value in self.wanted)


def _mismatch(pool_filter: PoolFilter, devices: Sequence[Decision]) -> _Mismatch:
    """Describe the first field of the filter that, taken alone, matches none of the devices."""
    for field in fields(pool_filter):
        wanted = getattr(pool_filter, field.name)
        if not wanted or field.name == "device_managers":  # The caller has chosen the devices by their managers.
            continue
        alone = PoolFilter(**{field.name: wanted})
        if not _matching(alone, devices):
            (key,) = schema.encode(alone)  # the field's name as it is written in the settings
            values = {decision.device.filter_values.get(key) for decision in devices}
            present = sorted(value for value in values if type(value) is str and value)
            alternatives = f" (found: {some(present)})" if present else ""
            return _Mismatch(f"none has {key} {some(wanted)}{alternatives}", wanted, present)

    if not devices:
        return _Mismatch("its managers have none for it")
    return _Mismatch("no device matches all fields of the filter at once")
