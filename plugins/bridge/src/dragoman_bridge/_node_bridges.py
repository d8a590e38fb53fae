"""Remembers which bridges the node itself has created.

Such a bridge may be gone for a while. Dragoman must not create an empty bridge of that name meanwhile, which would lack
the *uplinks*, the ports that lead to the network.

Each bridge has a file, which an administrator deletes after removing the bridge or its uplinks for good.
"""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from pathlib import Path

from dragoman_hookspecs import Context
from dragoman_kit import files


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeBridge:
    """The stored record of a bridge that Dragoman did not create."""

    uplinks: tuple[str, ...] = ()
    """The last uplinks that the bridge had."""
    boot_id: str = ""
    """For a bridge without uplinks: the boot in which it was seen."""


class NodeBridges:
    """The files of the node's bridges. One thread may call ``remember``, and any number the other methods."""

    def __init__(self, context: Context) -> None:
        self._folder = context.state_dir / "node-bridges"
        self._boot_id = context.host.proc / "sys/kernel/random/boot_id"
        self._logger = context.logger
        self._unsaved: dict[str, NodeBridge] = {}
        """The records whose file could not be written."""

    def path(self, name: str) -> Path:
        """Return the file of a bridge."""
        return self._folder / name

    def missing(self, name: str) -> str:
        """Return the message for a bridge of the node that does not exist now."""
        return f"the node's bridge {name} is gone; restore it, or delete {self.path(name)} if it was removed for good"

    def get(self, name: str) -> NodeBridge | None:
        """Return what is known of a bridge, or None if it is not the node's. Raises ``OSError``."""
        known = self._unsaved.get(name) or self._read(name)
        if known is None or known.uplinks:
            return known
        # A bridge without uplinks counts only within one boot. It may be the CNI bridge plugin's, which nothing else
        # brings back after a reboot, so Dragoman may create it then.
        return known if known.boot_id == self._this_boot() else None

    def remember(self, name: str, uplinks: Sequence[str]) -> NodeBridge:
        """Record a bridge that Dragoman did not create. Raises ``OSError`` only for reading."""
        if uplinks:
            known = NodeBridge(uplinks=tuple(sorted(uplinks)))
        else:
            # A network manager releases the ports before it deletes a bridge, so the uplinks are not forgotten.
            known = self.get(name) or NodeBridge(boot_id=self._this_boot())

        try:
            if known != self._read(name):
                files.write_atomic(self.path(name), json.dumps(asdict(known)).encode())
        except OSError as error:
            if name not in self._unsaved:
                self._logger.warning("cannot record that bridge %s is the node's: %s", name, error)
            self._unsaved[name] = known
        else:
            self._unsaved.pop(name, None)
        return known

    def _read(self, name: str) -> NodeBridge | None:
        try:
            stored = json.loads(self.path(name).read_bytes())
            return NodeBridge(uplinks=tuple(stored["uplinks"]), boot_id=stored["boot_id"])
        except FileNotFoundError, NotADirectoryError:
            return None
        except ValueError, KeyError, TypeError:
            return NodeBridge(boot_id=self._this_boot())  # A damaged file still shows that the bridge was there.

    def _this_boot(self) -> str:
        return self._boot_id.read_text().strip()
