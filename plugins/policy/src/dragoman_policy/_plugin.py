"""The package's entry point: the descriptors of its two link plugins, its controller and its commands.

Every ``dragoman`` command imports this module, so an implementation is imported only when it is created.
"""

from collections.abc import Iterable

from dragoman_hookspecs import Commands, Consequence, Context, Controller, LinkPlugin, NoSettings, PreviewChange
from dragoman_policy._names import PLUGIN_TYPE
from dragoman_policy._settings import PolicySettings
from dragoman_policy._source_check import parameters
lazy from dragoman_policy._commands import holding
lazy from dragoman_policy._commands.plugin import PolicyCommands
lazy from dragoman_policy._controller.loop import PolicyController
lazy from dragoman_policy._node.plugin import PolicyPlugin
lazy from dragoman_policy._source_check.plugin import SourceCheck


def _create_link_plugin(context: Context, settings: PolicySettings) -> object:
    return PolicyPlugin(context, settings)


def _create_source_check(context: Context, settings: parameters.SourceCheckSettings) -> object:
    return SourceCheck(context, settings)


def _create_controller(context: Context, settings: NoSettings) -> object:
    return PolicyController(context, settings)


def _create_commands(context: Context, settings: PolicySettings) -> object:
    return PolicyCommands(context, settings)


def _preview(request: PreviewChange) -> Iterable[Consequence]:
    return holding.preview(request)


link_plugin = LinkPlugin(
    type=PLUGIN_TYPE,
    settings_key="policy",
    settings=PolicySettings,
    create=_create_link_plugin,
    all_links=True,
    protective=True,
    order=-100,  # first in and last out, so that no other plugin's step sends or receives unfiltered
    concurrent=4,
)
source_check = LinkPlugin(
    type=parameters.TYPE,
    settings_key=parameters.TYPE,
    settings=parameters.SourceCheckSettings,
    parameters=parameters.SourceCheckParameters,
    create=_create_source_check,
    protective=True,
    locked=True,
    order=-110,  # first, because an older kernel takes the rules only once the link is in the pod
    concurrent=4,
)
# It has a settings section of its own, because it reports the selected pods while the link plugin is turned off.
controller = Controller(settings_key="policyController", create=_create_controller, preview=_preview)
commands = Commands(settings_key="policy", settings=PolicySettings, create=_create_commands)
plugin = (link_plugin, source_check, controller, commands)
