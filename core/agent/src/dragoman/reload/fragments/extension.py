"""A fixed set of ConfigFragments, as an *extension* of the node's settings.

It provides two things: the settings with the fragments' entries appended (``extend``), and the rules that say which of
the added devices are offered, and in which pools (``placement``).
"""

from collections.abc import Sequence

from dragoman.reload.fragments.composition import Composition, compose
from dragoman.reload.fragments.fragment import Fragment
from dragoman.reload.fragments.placement import Placement
from dragoman.settings import Settings
from dragoman.settings.installed import Installed


class FragmentExtension:
    """Adds its fragments to any settings, and caches the results for the last ones."""

    def __init__(self, fragments: Sequence[Fragment], installed: Installed) -> None:
        self.fragments = fragments
        self.installed = installed
        self._composed: tuple[Settings, Composition] | None = None
        self._placed: tuple[Settings, Placement] | None = None

    def extend(self, settings: Settings) -> Settings:
        """Return the settings with the entries that fit."""
        return self.compose(settings).settings

    def compose(self, settings: Settings) -> Composition:
        """Return the extended settings, with what was added and what was left out."""
        last = self._composed  # read only once, because other threads call this too
        if last is None or last[0] != settings:
            last = settings, compose(settings, self.fragments)
            self._composed = last
        return last[1]

    def placement(self, settings: Settings) -> Placement:
        """Return the pools and the precedence of the fragments' devices."""
        if self._placed is None or self._placed[0] is not settings:
            self._placed = settings, Placement(settings, self.compose(settings), self.installed)
        return self._placed[1]
