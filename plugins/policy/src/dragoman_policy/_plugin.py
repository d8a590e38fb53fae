"""The package's entry point: the descriptors of its two link plugins, its controller and its commands.

Every ``dragoman`` command imports this module, so an implementation is imported only when it is created.
"""

from collections.abc import Callable
from pkgutil import resolve_name

from dragoman_hookspecs import Commands, Context, Controller, LinkPlugin
from dragoman_policy._names import PLUGIN_TYPE
from dragoman_policy._settings import PolicySettings
from dragoman_policy._source_check import parameters


def _lazy(name: str) -> Callable[[Context, object], object]:
    """Return a factory that imports the class ``module:Class`` of this package when it is called."""

    def create(context: Context, settings: object) -> object:
        return resolve_name(f"dragoman_policy.{name}")(context, settings)

    return create


link_plugin = LinkPlugin(
    type=PLUGIN_TYPE,
    settings_key="policy",
    settings=PolicySettings,
    create=_lazy("_node.plugin:PolicyPlugin"),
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
    create=_lazy("_source_check.plugin:SourceCheck"),
    protective=True,
    locked=True,
    order=-110,  # first, because an older kernel takes the rules only once the link is in the pod
    concurrent=4,
)
# It has a settings section of its own, because it reports the selected pods while the link plugin is turned off.
controller = Controller(settings_key="policyController", create=_lazy("_controller.loop:PolicyController"))
commands = Commands(settings_key="policy", settings=PolicySettings, create=_lazy("_commands.plugin:PolicyCommands"))
plugin = (link_plugin, source_check, controller, commands)
