"""Stores a small file for each link, its *note*, with the link's pod and whether it has rules.

A restarted agent needs these facts to enforce network policies while the API server is unreachable.
"""

from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

import msgspec

from dragoman_hookspecs import Context
from dragoman_kit import files
from dragoman_policy._pods import PodInfo


@dataclass(frozen=True, slots=True, kw_only=True)
class Note:
    """What is stored about a link."""

    pod: PodInfo | None = None
    """None until the API server has shown the pod."""
    has_rules: bool = False


class Notes:
    """The notes in the plugin's state folder.

    No pod survives a power loss, so no file is synced. A failure is only logged.
    """

    def __init__(self, context: Context) -> None:
        self._folder = context.state_dir
        self._logger = context.logger

    def read(self, link_id: str) -> Note:
        """Return a link's note, or an empty one."""
        try:
            return msgspec.json.decode(self._path(link_id).read_bytes(), type=Note)
        except OSError, msgspec.DecodeError:
            return Note()

    def write(self, link_id: str, note: Note) -> None:
        """Replace a link's note. An empty one has no file."""
        try:
            if note == Note():
                files.remove(self._path(link_id), durable=False)
            else:
                files.write_atomic(self._path(link_id), msgspec.json.encode(note), durable=False)
        except OSError as error:
            self._logger.warning("cannot write %s: %s", self._path(link_id), error)

    def prune(self, keep: Collection[str]) -> None:
        """Remove the notes of all links except those with these ids."""
        for path in self._folder.glob("link-*.json"):
            if (link_id := path.stem.removeprefix("link-")) not in keep:
                self.write(link_id, Note())

    def _path(self, link_id: str) -> Path:
        return self._folder / f"link-{link_id}.json"
