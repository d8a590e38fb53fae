"""Runs a CNI IPAM plugin and reads its result (CNI specification 0.3.0 to 1.1.0)."""

from __future__ import annotations

import contextlib
import ipaddress
import json
import os
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path
from subprocess import PIPE

from dragoman_hookspecs import AssignedAddresses, DeviceError, JsonObject, Route

NO_NETNS = os.devnull
"""CNI_NETNS must be set even before a sandbox exists. The agent's own namespace would invite changes to the host."""
_LONGEST_MESSAGE = 500
_POLL_SECONDS = 0.1
_ON_LINK_SECONDS = 300.0
"""The daemon of the plugin ``dhcp`` goes on when the plugin is killed, so an earlier retry would get a second lease."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Invocation:
    """Everything that ADD is called with. DEL must get the same, even after the settings have changed."""

    binary: str
    config: JsonObject
    container_id: str
    interface: str
    args: str
    timeout: float

    def __str__(self) -> str:
        return f"CNI plugin {self.binary} of network {self.config['name']}"

    def run(self, command: str, netns: str, lock: int, cancelled: threading.Event | None = None) -> bytes:
        """Run ADD or DEL and return the output. The plugin inherits the descriptor ``lock``. Raises ``DeviceError``.

        A run that can be ``cancelled`` holds nothing up, and gets at least five minutes.
        """
        environment = os.environ | {
            "CNI_COMMAND": command,
            "CNI_CONTAINERID": self.container_id,
            "CNI_NETNS": netns,
            "CNI_IFNAME": self.interface,
            "CNI_ARGS": self.args,
            "CNI_PATH": str(Path(self.binary).parent),
        }
        try:
            # Not a pipe: ``communicate`` does not go on writing after its first timeout.
            with os.fdopen(os.memfd_create("cni-config"), "w+b") as config:
                config.write(json.dumps(self.config).encode())
                config.seek(0)
                process = subprocess.Popen(  # noqa: S603 - only the host's settings can name the program
                    [self.binary], env=environment, pass_fds=[lock], stdin=config, stdout=PIPE, stderr=PIPE
                )
        except OSError as error:
            raise DeviceError(f"cannot run {self}: {error.strerror}; install it where the agent sees it") from error
        with process:
            try:
                output, errors = self._communicate(process, command, cancelled)
            finally:
                process.kill()
        if process.returncode:
            raise DeviceError(
                f"{self} failed {command}: {_reason(output, errors, process.returncode)[:_LONGEST_MESSAGE]}"
            )
        return output

    def _communicate(
        self, process: subprocess.Popen[bytes], command: str, cancelled: threading.Event | None
    ) -> tuple[bytes, bytes]:
        timeout = max(self.timeout, _ON_LINK_SECONDS) if cancelled else self.timeout
        deadline = time.monotonic() + timeout
        while time.monotonic() < deadline:
            if cancelled and cancelled.is_set():
                raise DeviceError(f"{command} of {self} was cancelled")
            with contextlib.suppress(subprocess.TimeoutExpired):
                return process.communicate(timeout=_POLL_SECONDS)
        raise DeviceError(f"{self} did not finish {command} within {timeout:g} s")


def parse_result(output: bytes) -> AssignedAddresses:
    """Read the result of ADD. A route without a gateway uses that of its family's address. Raises ``ValueError``."""
    try:
        result = json.loads(output)
        addresses = [ipaddress.ip_interface(str(entry["address"])) for entry in result["ips"]]
        pairs = zip(addresses, result["ips"], strict=True)
        gateways = {int(address.version): entry["gateway"] for address, entry in pairs if entry.get("gateway")}
        routes = tuple(_route(entry, gateways) for entry in result.get("routes") or ())
    except KeyError as error:
        raise ValueError(f"the field {error} is missing") from None
    except (TypeError, AttributeError, OverflowError, RecursionError) as error:
        raise ValueError(f"a field has the wrong type ({error})") from None
    if not addresses:
        raise ValueError("it has no address")
    return AssignedAddresses(addresses=tuple(map(str, addresses)), routes=routes)


def _route(entry: JsonObject, gateways: dict[int, str]) -> Route:
    destination = ipaddress.ip_network(str(entry["dst"]), strict=False)
    named = entry.get("gw") or gateways.get(destination.version)
    gateway = ipaddress.ip_address(str(named)) if named else None
    return Route(
        destination=str(destination),
        gateway=None if gateway is None or gateway.is_unspecified else str(gateway),
        metric=int(entry["priority"]) if entry.get("priority") else None,
        table=int(entry["table"]) if entry.get("table") else None,
    )


def _reason(output: bytes, errors: bytes, code: int) -> str:
    try:
        error = json.loads(output)
        return "; ".join(filter(None, (error["msg"], error.get("details"))))
    except (ValueError, KeyError, TypeError):
        text = " ".join((errors or output).decode(errors="replace").split())
        return text or f"exit code {code}"
