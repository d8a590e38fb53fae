"""Runs the CNI plugins of a network as Multus does."""

import contextlib
import copy
import json
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from dragoman_hookspecs import JsonObject


class Plugins:
    """The plugins in the folder ``programs``. They keep their state in ``folder``."""

    def __init__(self, programs: Path, folder: Path) -> None:
        self._programs = programs
        self._folder = folder
        self._socket = folder / "dhcp.sock"

    @contextlib.contextmanager
    def dhcp_daemon(self) -> Iterator[None]:
        command = [self._programs / "dhcp", "daemon", "-socketpath", self._socket]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as daemon:
            try:
                while not self._socket.exists():
                    assert daemon.poll() is None, "the daemon of the dhcp plugin has exited"
                    time.sleep(0.02)
                yield
            finally:
                daemon.kill()

    @contextlib.contextmanager
    def attached(self, config: JsonObject, entry: JsonObject, netns: Path, pooled: list[str]) -> Iterator[None]:
        """Run ADD, and DEL after the body."""
        delete = self.add(config, entry, netns, pooled)
        yield
        delete()

    def add(self, config: JsonObject, entry: JsonObject, netns: Path, pooled: list[str]) -> Callable[[], None]:
        """Attach a network for one entry of the annotation, and return the function that detaches it.

        host-local is asked for the addresses ``pooled``, and so checks that it could have given them.
        """
        plugins = [self._completed(each, config, entry, pooled) for each in config.get("plugins", [config])]
        arguments = ["IgnoreUnknown=1", *([f"MAC={entry['mac']}"] if "mac" in entry else [])]
        environ = {
            "CNI_CONTAINERID": "reference",
            "CNI_NETNS": str(netns),
            "CNI_IFNAME": entry["interface"],
            "CNI_PATH": str(self._programs),
            "CNI_ARGS": ";".join(arguments),
        }
        result: JsonObject = {}
        for plugin in plugins:
            result = {"prevResult": json.loads(self._call(plugin | result, environ | {"CNI_COMMAND": "ADD"}))}

        def delete() -> None:
            for plugin in reversed(plugins):
                self._call(plugin | result, environ | {"CNI_COMMAND": "DEL"})

        return delete

    def _completed(self, plugin: JsonObject, config: JsonObject, entry: JsonObject, pooled: list[str]) -> JsonObject:
        plugin = copy.deepcopy(plugin) | {"name": config["name"], "cniVersion": config.get("cniVersion", "0.3.1")}
        plugin["runtimeConfig"] = {key: entry[key] for key in plugin.get("capabilities", ()) if key in entry}
        if plugin["type"] == "tuning":
            plugin["dataDir"] = str(self._folder)
        match plugin.get("ipam"):
            case {"type": "host-local"}:
                plugin["ipam"]["dataDir"] = str(self._folder)
                plugin["runtimeConfig"].setdefault("ips", pooled)
            case {"type": "dhcp"}:
                plugin["ipam"]["daemonSocketPath"] = str(self._socket)
        return plugin

    def _call(self, plugin: JsonObject, environ: dict[str, str]) -> str:
        command = [self._programs / plugin["type"]]
        done = subprocess.run(
            command, input=json.dumps(plugin), env=environ, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, f"{environ['CNI_COMMAND']} of {plugin['type']}: {done.stdout}{done.stderr}"
        return done.stdout
