"""Keeps the version and the list of distributions up to date in the files that have to repeat them.

Those are the ``pyproject.toml`` files, ``.importlinter``, the chart's version, image tags in the docs, tables of
plugins, and the module ``dragoman.standard.plugins``. ``tools/docs.py`` writes the results.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from importlib.metadata import EntryPoint, entry_points
from pathlib import Path

import distributions
from distributions import WORKSPACE

from dragoman.cli import command_plugins, descriptors
from dragoman.standard import plugins as standard_plugins
from dragoman_hookspecs import AddressProvider, Descriptor, DeviceManager, LinkPlugin

_WITH_IMAGE_TAG = ("README.md", "docs/**/*.md", "docs/**/Dockerfile", "deploy/Dockerfile", "deploy/manifests/**/*.yaml")
# The template of the module `dragoman.standard.plugins`.
_STANDARD_PLUGINS = '''\
"""Names of the plugins that ship with Dragoman, for misspellings and advice where one is not installed.

Written by tools/docs.py. Do not edit.
"""

from collections.abc import Mapping

MANAGER_TYPES: Mapping[str, str] = {{
{types}}}
"""Settings key to manager type."""

PLUGIN_KEYS = (
{keys})
"""Settings keys of the other plugins."""

COMMAND_FOLDERS: Mapping[str, tuple[str, ...]] = {{
{commands}}}
"""Command to the folders of its plugin and of all that it needs of ours, which pip must not look for in an index."""

PACKAGES: Mapping[str, str] = {{
{packages}}}
"""Distribution by each key under which users name a plugin, and that name."""
'''


def files(generated: Mapping[Path, str]) -> dict[Path, str]:
    """Return each file's content. ``generated`` has the new content of the files that are generated in part."""
    texts = {Path(standard_plugins.__file__): _standard_plugins()}
    for path, pattern, replacement in (*_versions(), *_lists()):
        text = texts.get(path) or generated.get(path) or path.read_text("utf-8")
        texts[path] = re.sub(pattern, replacement, text, flags=re.MULTILINE)
    return texts


def plugin_table() -> str:
    """List the names of each standard plugin, for a page in docs/operate."""
    rows = ["| plugin | package | settings key | manager type |", "|---|---|---|---|"]
    for name, plugin in distributions.plugins().items():
        exported = list(descriptors.installed(list(entry_points(group="dragoman.plugins", name=name))))
        keys = ", ".join(dict.fromkeys(f"`{descriptor.settings_key}`" for descriptor in exported))
        types = ", ".join(f"`{descriptor.type}`" for descriptor in exported if isinstance(descriptor, DeviceManager))
        rows.append(f"| [`{name}`](../../{plugin.folder}/README.md) | `{plugin.name}` | {keys} | {types} |")
    return "\n".join([*rows, ""])


def manager_types() -> dict[str, str]:
    """Return the type of each standard device manager by its settings key."""
    return {plugin.settings_key: plugin.type for plugin in _descriptors() if isinstance(plugin, DeviceManager)}


def _versions() -> Iterator[tuple[Path, str, str]]:
    """Yield a file, a pattern and its replacement for each place that repeats the version."""
    version = distributions.version()
    # Only distributions of one release are tested together, so each requires the others from that release on.
    for member in distributions.members():
        yield WORKSPACE / member.folder / "pyproject.toml", r'("dragoman[a-z-]*[>=]=)[^,"]+', rf"\g<1>{version}"
    yield WORKSPACE / "deploy" / "chart" / "Chart.yaml", r"^(version|appVersion): .*", rf"\1: {version}"
    for pattern in _WITH_IMAGE_TAG:
        yield from ((path, r"\bdragoman:\d+\.\d+\.\d+", f"dragoman:{version}") for path in WORKSPACE.glob(pattern))


def _lists() -> Iterator[tuple[Path, str, str]]:
    """Yield a file, a pattern and its replacement for each place that lists the distributions."""
    # Each pattern matches the whole old list, which the replacement renews.
    sources = "".join(f"{member.name} = {{ workspace = true }}\n" for member in distributions.members())
    yield WORKSPACE / "pyproject.toml", r"^(dragoman\S* = \{ workspace = true \}\n)+", sources

    roots = [member.folder / "src" for member in distributions.members()]
    roots += [
        Path("tools"),
        *sorted(example.relative_to(WORKSPACE) for example in WORKSPACE.glob("docs/examples/*/src")),
    ]
    listed = "".join(f'    "{root}",\n' for root in roots)
    yield WORKSPACE / "pyproject.toml", r"^mypy_path = \[\n[^]]*", f"mypy_path = [\n{listed}"

    path = WORKSPACE / ".importlinter"
    packages = "".join(f"    {member.package}\n" for member in distributions.members())
    yield path, r"^(root_packages|ancestors) =\n(?:    dragoman\w*\n)+", rf"\1 =\n{packages}"
    # A plugin that requires the agent has a layer of its own.
    plugins = " | ".join(member.package for member in distributions.plugins().values() if not member.pins_agent)
    yield path, r"^    dragoman \| .*", f"    dragoman | {plugins}"


def _standard_plugins() -> str:
    others = {plugin.settings_key for plugin in _descriptors() if not isinstance(plugin, DeviceManager)}
    return _STANDARD_PLUGINS.format(
        types=_items(manager_types()),
        keys=_lines(map(json.dumps, others)),
        commands="".join(sorted(_command_folders())),
        packages=_items(_packages()),
    )


def _packages() -> dict[str, str]:
    """Return the package of each standard plugin, by its commands and by every name that settings or parameters use."""
    packages = {}
    for entry, owner in _entry_points():
        for descriptor in descriptors.installed([entry]):
            for name in _names(descriptor):
                packages[name] = owner.name
        commands, _ = command_plugins.commands(taken=(), entries=[entry])
        packages |= {f"commands.{path}": owner.name for path in commands}
        packages[f"requiredPlugins.{entry.name}"] = owner.name
    return packages


def _names(descriptor: Descriptor) -> Iterator[str]:
    if isinstance(descriptor, DeviceManager):
        yield f"deviceManagerConfigs.{descriptor.settings_key}"
        yield f"deviceManager.{descriptor.type}"
        return
    yield f"pluginConfigs.{descriptor.settings_key}"
    if isinstance(descriptor, LinkPlugin):
        yield f"linkPlugins.{descriptor.type}"
    elif isinstance(descriptor, AddressProvider):
        yield f"addressFrom.{descriptor.type}"


def _entry_points() -> Iterator[tuple[EntryPoint, distributions.Distribution]]:
    ours = {member.name: member for member in distributions.members()}
    for entry in entry_points(group="dragoman.plugins"):
        if entry.dist and entry.dist.name in ours:
            yield entry, ours[entry.dist.name]


def _descriptors() -> list[Descriptor]:
    return descriptors.installed(entry for entry, _ in _entry_points())


def _command_folders() -> Iterator[str]:
    """Yield the source text of each item of ``COMMAND_FOLDERS`` in the generated module."""
    for entry, owner in _entry_points():
        folders = [f"./{owner.folder}{owner.all_extras}"]
        folders += [f"./{member.folder}" for member in distributions.needed_by(owner)]
        lines = "".join(f'        "{folder}",\n' for folder in folders)
        commands, _ = command_plugins.commands(taken=(), entries=[entry])
        for command in commands:
            yield f'    "{command}": (\n{lines}    ),\n'


def _items(mapping: Mapping[str, str]) -> str:
    return _lines(f"{json.dumps(key)}: {json.dumps(value)}" for key, value in mapping.items())


def _lines(items: Iterable[str]) -> str:
    return "".join(f"    {item},\n" for item in sorted(items))
