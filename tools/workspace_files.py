"""What follows from the version and from the list of distributions, for the files that cannot look these up."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from importlib.metadata import entry_points
from pathlib import Path

import distributions
from distributions import WORKSPACE

from dragoman.cli import command_plugins, descriptors
from dragoman.model import standard_plugins
from dragoman_hookspecs import AddressProvider, Descriptor, DeviceManager, LinkPlugin

_WITH_IMAGE_TAG = ("README.md", "docs/**/*.md", "docs/**/Dockerfile", "deploy/Dockerfile", "deploy/manifests/**/*.yaml")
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

COMMAND_FOLDERS: Mapping[str, str] = {{
{commands}}}
"""Command to the folder of a checkout that provides it, with its extras."""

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


def table() -> str:
    """List the distributions for a page in docs/development."""
    rows = [
        f"| `{each.name}` | [`{each.folder}`](../../{each.folder}) | {each.description} |"
        for each in distributions.members()
    ]
    return "\n".join(["| distribution | folder | what it is |", "|---|---|---|", *rows, ""])


def plugin_table() -> str:
    """List the names of each standard plugin, for a page in docs."""
    rows = ["| plugin | package | settings key | manager type |", "|---|---|---|---|"]
    for name, plugin in distributions.plugins().items():
        found = list(descriptors.installed(list(entry_points(group="dragoman.plugins", name=name))))
        keys = ", ".join(dict.fromkeys(f"`{each.settings_key}`" for each in found))
        types = ", ".join(f"`{each.type}`" for each in found if isinstance(each, DeviceManager))
        rows.append(f"| [`{name}`](../{plugin.folder}/README.md) | `{plugin.name}` | {keys} | {types} |")
    return "\n".join([*rows, ""])


def manager_types() -> dict[str, str]:
    """Return the type of each standard device manager by its settings key."""
    return {each.settings_key: each.type for each, _ in _descriptors() if isinstance(each, DeviceManager)}


def _versions() -> Iterator[tuple[Path, str, str]]:
    version = distributions.version()
    # Only distributions of one release are tested together, so each requires the others from that release on.
    for each in distributions.members():
        yield WORKSPACE / each.folder / "pyproject.toml", r'("dragoman[a-z-]*>=)[^,"]+', rf"\g<1>{version}"
    yield WORKSPACE / "deploy" / "chart" / "Chart.yaml", r"^(version|appVersion): .*", rf"\1: {version}"
    for pattern in _WITH_IMAGE_TAG:
        yield from ((path, r"\bdragoman:\d+\.\d+\.\d+", f"dragoman:{version}") for path in WORKSPACE.glob(pattern))


def _lists() -> Iterator[tuple[Path, str, str]]:
    sources = "".join(f"{each.name} = {{ workspace = true }}\n" for each in distributions.members())
    yield WORKSPACE / "pyproject.toml", r"^(dragoman\S* = \{ workspace = true \}\n)+", sources
    roots = [folder for each in distributions.members() for folder in each.source_folders]
    roots += [Path("tools"), *sorted(each.relative_to(WORKSPACE) for each in WORKSPACE.glob("docs/examples/*/src"))]
    listed = "".join(f'    "{root}",\n' for root in roots)
    yield WORKSPACE / "pyproject.toml", r"^mypy_path = \[\n[^]]*", f"mypy_path = [\n{listed}"
    path = WORKSPACE / ".importlinter"
    packages = "".join(f"    {each.package}\n" for each in distributions.members())
    yield path, r"^(root_packages|ancestors) =\n(?:    dragoman\w*\n)+", rf"\1 =\n{packages}"
    plugins = " | ".join(each.package for each in distributions.plugins().values())
    yield path, r"^    dragoman \| .*", f"    dragoman | {plugins}"


def _standard_plugins() -> str:
    others = {each.settings_key for each, _ in _descriptors() if not isinstance(each, DeviceManager)}
    # A standard plugin's command has the name of its settings key.
    registered, _ = command_plugins.commands(taken=())
    commands = {each.settings_key: owner for each, owner in _descriptors() if each.settings_key in registered}
    return _STANDARD_PLUGINS.format(
        types=_items(manager_types()),
        keys=_lines(map(json.dumps, others)),
        commands=_items(commands),
        packages=_items(_packages()),
    )


def _packages() -> dict[str, str]:
    ours, packages = {each.name for each in distributions.members()}, {}
    for entry in entry_points(group="dragoman.plugins"):
        if entry.dist and entry.dist.name in ours:
            for descriptor in descriptors.installed([entry]):
                for name in _names(descriptor):
                    packages[name] = entry.dist.name
            packages[f"requiredPlugins.{entry.name}"] = entry.dist.name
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


def _descriptors() -> Iterator[tuple[Descriptor, str]]:
    """Yield the descriptors of all distributions, each with the argument of pip that installs it from a checkout."""
    ours = {each.name: f"./{each.folder}{each.all_extras}" for each in distributions.members()}
    for entry in entry_points(group="dragoman.plugins"):
        if entry.dist and entry.dist.name in ours:
            yield from ((each, ours[entry.dist.name]) for each in descriptors.installed([entry]))


def _items(mapping: Mapping[str, str]) -> str:
    return _lines(f"{json.dumps(key)}: {json.dumps(value)}" for key, value in mapping.items())


def _lines(items: Iterable[str]) -> str:
    return "".join(f"    {item},\n" for item in sorted(items))
