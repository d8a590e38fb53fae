"""The problem that the settings block a plugin whose devices pods still have.

Only a device's manager can free it, so such a pod cannot end under an agent that runs without the plugin. Both the
running agent and the new one of an upgrade report this, in the same words.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from dragoman.ledger.ledger import Ledger
from dragoman.plugins import PluginState, PluginStatus
from dragoman.plugins.catalog import is_named
from dragoman.settings import Settings
from dragoman.status.rows import pod_names
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

_CHART_PREFIX = "dragoman-"
"""The chart turns ``plugins.NAME.enabled=false`` into the item ``dragoman-NAME`` of ``blockedPlugins``."""
_NAMED_HOLDERS = 10


def holders_of(claim: str, pods: Sequence[str]) -> list[str]:
    """Return what messages call the pods of a claim, or else the claim itself. ``claim`` is ``namespace/name``."""
    namespace, _, _ = claim.partition("/")
    return [f"pod {namespace}/{pod}" for pod in pods] or [f"claim {claim}"]


def problems(plugins: Iterable[PluginStatus], ledger: Ledger, settings: Settings) -> Iterator[ReportedProblem]:
    """Yield a problem for each running plugin that has prepared devices, and that a restart would block."""
    managers = {
        plugin.type: plugin
        for plugin in plugins
        if plugin.type and plugin.state is not PluginState.DUPLICATE and is_named(plugin, settings.blocked_plugins)
    }
    if not managers:
        return

    holders: dict[tuple[str, str], set[str]] = defaultdict(set)
    for row in ledger.allocations():
        if plugin := managers.get(row.manager):
            pods = pod_names(row, ledger.attachment(row.key))
            holders[plugin.name, plugin.distribution].update(holders_of(row.claim.path, pods))
    for (name, distribution), names in holders.items():
        yield problem(name, distribution, names, settings)


def problem(name: str, distribution: str, holders: Collection[str], settings: Settings) -> ReportedProblem:
    """Return the problem of one plugin that the settings block. ``name`` is that of its entry point."""
    plugin = PluginStatus(name=name, distribution=distribution, state=PluginState.BLOCKED)
    item = next((item for item in settings.blocked_plugins if is_named(plugin, [item])), name)
    if settings.pod_uid and item.startswith(_CHART_PREFIX):
        advice = (
            f"delete those pods, or set the chart value plugins.{item.removeprefix(_CHART_PREFIX)}.enabled to true "
            "(or unblock the plugin where you listed it); "
            "until then keep the running agent, without which they cannot end"
        )
    else:
        advice = (
            f"delete those pods, or remove {item} from blockedPlugins; "
            "until then keep the running agent, without which they cannot end"
        )

    return ReportedProblem(
        reason="PluginInUse",
        message=f"plugin {name} is turned off, but still has devices in {some(sorted(holders), _NAMED_HOLDERS)}",
        advice=advice,
    )
