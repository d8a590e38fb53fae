"""Chooses which of the wheels in the plugins' images to install, by following each plugin's requirements.

An entry in the values of Dragoman's Helm chart can name a container image that holds a plugin and its requirements as
wheels. These are installed on top of *our image*, which is Dragoman's own and in which this code runs.

Nothing is resolved here: pip did that when the plugin's image was built. A requirement is met by our image if that has
the package, else by an earlier plugin, else by the plugin's own wheels. So the copies of Dragoman's packages in a
plugin's image are never used, and that image keeps working with later releases of Dragoman.
"""

import importlib.metadata
import importlib.util
import sys
from collections.abc import Iterator, Sequence
from importlib.metadata import Distribution
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from dragoman.cli.plugin_images.wheels import Wheel, distribution_name, find_wheel
from dragoman.plugins.entrypoints import GROUP
from dragoman.plugins.from_images import ImagePlugin
from dragoman.plugins.importing import Rejected


class Selection:
    """The ``wheels`` of the plugins that fit this Python environment and each other."""

    def __init__(self) -> None:
        self.wheels: list[Wheel] = []

    def add(self, folder: Path) -> ImagePlugin:
        """Choose all wheels that the plugin in this folder needs, or none. The folder is named after the plugin."""
        before = self.wheels.copy()
        distribution = f"dragoman-{folder.name}"
        try:
            plugin = _plugin_wheel(folder)
            distribution = plugin.distribution.name
            self._take_plugin(plugin)
            self._take_requirements(plugin.distribution, folder)
        except (Rejected, ValueError) as error:  # ValueError: a malformed file name, version or requirement
            self.wheels = before
            return ImagePlugin(name=folder.name, distribution=distribution, error=str(error))
        return ImagePlugin(name=folder.name, distribution=distribution)

    def _take_plugin(self, wheel: Wheel) -> None:
        plugin = wheel.distribution
        if ours := _in_our_image(plugin.name):
            raise Rejected(f"Dragoman's image has {_title(ours)} already, and a plugin's image cannot replace it")
        if not plugin.entry_points.select(group=GROUP):
            raise Rejected(f"{_title(plugin)} has no entry point in the group {GROUP}")
        earlier = self._taken(plugin.name)
        if earlier is None:
            self._take(wheel)
        elif earlier.checksums != wheel.checksums:
            raise Rejected(f"the image of plugin {earlier.plugin} has another build of it, {earlier.path.name}")

    def _take_requirements(self, plugin: Distribution, folder: Path) -> None:
        """Choose the wheels of all direct and indirect requirements of a plugin. Raises ``Rejected``."""
        # Each item is a distribution and one of its extras, or "" for its base requirements.
        pending = [(plugin, "")]
        seen: set[tuple[str, str]] = set()
        while pending:
            dependent, extra = pending.pop()
            if (dependent.name, extra) in seen:
                continue
            seen.add((dependent.name, extra))
            for requirement in _requirements(dependent, extra):
                required = self._satisfy(dependent, requirement, folder)
                pending += [(required, wanted) for wanted in ("", *sorted(requirement.extras))]

    def _satisfy(self, dependent: Distribution, requirement: Requirement, folder: Path) -> Distribution:
        """Return the distribution that meets a requirement, and choose its wheel if needed. Raises ``Rejected``."""
        need = f"{_title(dependent)} requires {requirement.name}{requirement.specifier}"
        if ours := _in_our_image(requirement.name):
            distribution, source = ours, "Dragoman's image"
        elif wheel := self._taken(requirement.name):
            distribution, source = wheel.distribution, f"the image of plugin {wheel.plugin}"
        elif wheel := find_wheel(folder, requirement.name):
            self._take(wheel)
            distribution, source = wheel.distribution, "the plugin's image"
        else:
            raise Rejected(f"{need}, which is in neither the plugin's image nor Dragoman's")

        if not requirement.specifier.contains(distribution.version, prereleases=True):
            raise Rejected(f"{need}, but {source} has {distribution.version}")
        return distribution

    def _taken(self, name: str) -> Wheel | None:
        return next((wheel for wheel in self.wheels if distribution_name(wheel.path) == canonicalize_name(name)), None)

    def _take(self, wheel: Wheel) -> None:
        """Choose a wheel. Raises ``Rejected`` if its modules clash with our image's or with a chosen wheel's."""
        title = _title(wheel.distribution)
        for module in wheel.modules():
            if ours := _colliding_module(module):
                raise Rejected(f"{title} contains the module {ours}, which Dragoman's image has already")

        for other in self.wheels:
            for file in sorted(wheel.checksums.keys() & other.checksums.keys()):
                # Careless packages put a README or LICENSE at the top, which harms nobody.
                if file.endswith((".py", ".so")) and wheel.checksums[file] != other.checksums[file]:
                    raise Rejected(f"{title} would overwrite {file} of {_title(other.distribution)}")
        self.wheels.append(wheel)


def _plugin_wheel(folder: Path) -> Wheel:
    """Return the plugin's own wheel. The folder has the name of the plugin's entry in the chart's values."""
    name = folder.name
    if wheel := find_wheel(folder, f"dragoman-{name}") or find_wheel(folder, name):
        return wheel
    missing = f"its image has no wheel of dragoman-{name} or {name} in /wheels"
    present = sorted({distribution_name(path) for path in folder.glob("*.whl")})
    # If the image has other packages, the entry is probably misnamed, so the error lists them.
    if others := [other for other in present if not _in_our_image(other)]:
        raise Rejected(f"{missing}, but of {', '.join(others)}: the chart's entry must have its package's name")
    raise Rejected(missing)


def _requirements(distribution: Distribution, extra: str) -> Iterator[Requirement]:
    for requirement in map(Requirement, distribution.requires or ()):
        if requirement.marker is None or requirement.marker.evaluate({"extra": extra}):
            yield requirement


def _in_our_image(name: str) -> Distribution | None:
    try:
        return importlib.metadata.distribution(name)
    except importlib.metadata.PackageNotFoundError:
        return None


def _colliding_module(parts: Sequence[str]) -> str:
    """Return the module of our image that is or contains this one, or "". A namespace package may be shared."""
    if parts[0] in sys.stdlib_module_names:  # a backport, which is never imported
        return ""
    for length in range(1, len(parts) + 1):
        name = ".".join(parts[:length])
        spec = importlib.util.find_spec(name)
        if spec is None:
            return ""
        if spec.origin is not None:  # only a namespace package has no origin
            return name
    # Our image has a namespace package of this very name, such as protobuf's `google`. The wheel's module or regular
    # package would hide it, even from the end of sys.path.
    return ".".join(parts)


def _title(distribution: Distribution) -> str:
    return f"{distribution.name} {distribution.version}"
