"""Which link plugins load."""

import pytest

from dragoman.plugins import load

LINK_PLUGIN = """
from dragoman_hookspecs import LinkPlugin
class Steps:
    def __init__(self, context, settings): pass
    @hookimpl
    def {hook}(self, request): pass
plugin = LinkPlugin(settings_key="{key}", create=Steps, {arguments})
"""


@pytest.mark.parametrize(
    ("hook", "arguments", "reason"),
    [
        ("after_attach", "type='port-mirror'", "it must be camelCase"),
        ("after_attach", "type='pass'", "no keyword of Python"),
        ("after_attach", "type='b', order='last'", "order is 'last'"),
        ("after_attach", "type='b', parameters=dict", "parameters: "),
        ("after_attach", "type='a'", "the link plugin type a belongs to"),
        ("after_detach", "type='b'", "lacks before_attach and after_attach"),
        ("attach_device", "type='b'", "attach_device"),
    ],
)
def test_a_link_plugin_with_a_mistake_is_left_out(site, context, hook, arguments, reason):
    site.install("dragoman-a", LINK_PLUGIN.format(hook="before_attach", key="a", arguments="type='a'"))
    site.install("dragoman-b", LINK_PLUGIN.format(hook=hook, key="b", arguments=arguments))
    plugins = load(site.entry_points(), context=context)
    assert [(each.status.name, each.status.kind) for each in plugins] == [("a", "link")]
    assert reason in plugins.statuses[1].reason
