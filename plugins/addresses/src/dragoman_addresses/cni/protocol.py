"""Runs a CNI IPAM plugin and reads its result (CNI specification 0.3.0 to 1.1.0).

Such a plugin is a program. Its command ADD assigns addresses, and DEL releases them. It gets its arguments in the
environment and its configuration as JSON on stdin, and prints its result as JSON.
"""

import contextlib
import ipaddress
import json
import os
import subprocess
import threading
import time
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from subprocess import PIPE

from dragoman_hookspecs import AssignedAddresses, DeviceError, JsonObject, Parameters, Route
from dragoman_kit.parameter_rules import check_values

NO_NETNS = os.devnull
"""CNI_NETNS must be set even before a sandbox exists. The agent's own namespace would invite changes to the host."""
_LONGEST_MESSAGE = 500
_POLL_SECONDS = 0.1
_SCOPES = {0: "global", 253: "link", 254: "host"}
"""The names of the kernel's route scopes, which a CNI result gives as numbers."""
_ON_LINK_SECONDS = 300.0
"""The least timeout for an ADD on a link in a pod.

The plugin ``dhcp`` leaves its work to a daemon, which goes on when the plugin is killed. With a shorter timeout, the
retry would get a second DHCP lease.
"""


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

    def with_prev_result(self, result: JsonObject) -> Invocation:
        """Return the invocation for DEL, which gets the result of ADD as ``prevResult``."""
        if self.config["cniVersion"].startswith("0.3."):  # DEL has prevResult from 0.4.0
            return self
        return replace(self, config=self.config | {"prevResult": {"cniVersion": self.config["cniVersion"]} | result})

    def run(self, command: str, netns: str, lock: int, cancelled: threading.Event | None = None) -> bytes:
        """Run ADD or DEL and return the output. The plugin inherits the descriptor ``lock``. Raises ``DeviceError``.

        A run that can be ``cancelled`` is in the background, where no hook waits for it. It gets at least five minutes.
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
            process = subprocess.Popen(  # noqa: S603 - only the host's settings can name the program
                [self.binary], env=environment, pass_fds=[lock], stdin=PIPE, stdout=PIPE, stderr=PIPE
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
        config: bytes | None = json.dumps(self.config).encode()
        while time.monotonic() < deadline:
            if cancelled and cancelled.is_set():
                raise DeviceError(f"{command} of {self} was cancelled")
            with contextlib.suppress(subprocess.TimeoutExpired):
                return process.communicate(config, timeout=_POLL_SECONDS)
            config = None  # ``communicate`` takes its input once, and later calls write the rest of it
        raise DeviceError(f"{self} did not finish {command} within {timeout:g} s")


def parse_result(output: bytes) -> AssignedAddresses:
    """Read the result of ADD. A route without a gateway uses the first one of its family. Raises ``ValueError``."""
    try:
        result = json.loads(output)
        addresses = [ipaddress.ip_interface(str(entry["address"])) for entry in result["ips"]]
        named = [_gateway(entry.get("gateway")) for entry in result["ips"]]
        gateways = tuple(dict.fromkeys(filter(None, named)))
        routes = tuple(_route(entry, gateways) for entry in result.get("routes") or ())
    except KeyError as error:
        raise ValueError(f"the field {error} is missing") from None
    except (TypeError, AttributeError, OverflowError, RecursionError) as error:
        raise ValueError(f"a field has the wrong type ({error})") from None

    if not addresses:
        raise ValueError("it has no address")
    if faults := check_values(Parameters(routes=routes)):
        raise ValueError(str(faults[0]))
    return AssignedAddresses(addresses=tuple(map(str, addresses)), routes=routes, gateways=gateways)


def _gateway(value: object) -> str | None:
    address = ipaddress.ip_address(str(value)) if value else None
    return None if address is None or address.is_unspecified else str(address)


def _route(entry: JsonObject, gateways: Sequence[str]) -> Route:
    """Convert a route of a CNI result. ``gateways`` are those of the result's addresses."""
    destination = ipaddress.ip_network(str(entry["dst"]), strict=False)
    if entry.get("scope") not in (None, *_SCOPES):
        raise ValueError(f"the route to {destination} has scope {entry['scope']!r}, which is not 0, 253 or 254")
    scope = _SCOPES[entry["scope"]] if entry.get("scope") is not None else None

    # A route without a gateway takes that of an address of its family. But not if its scope says that the destination
    # is on the link, because the kernel would then refuse a gateway.
    implied_gateway = None
    if scope in (None, "global"):
        of_family = (text for text in gateways if ipaddress.ip_address(text).version == destination.version)
        implied_gateway = next(of_family, None)

    return Route(
        destination=str(destination),
        metric=_number_unless_zero(entry, "priority"),
        table=_number_unless_zero(entry, "table"),
        mtu=_number_unless_zero(entry, "mtu"),
        advmss=_number_unless_zero(entry, "advmss"),
        gateway=_gateway(entry.get("gw") or implied_gateway),
        scope=scope,
    )


def _number_unless_zero(entry: JsonObject, key: str) -> int | None:
    return int(entry.get(key) or 0) or None


def _reason(output: bytes, errors: bytes, code: int) -> str:
    """Return why a plugin has failed: from its JSON error, else from what it has printed."""
    try:
        error = json.loads(output)
        return "; ".join(filter(None, (error["msg"], error.get("details"))))
    except ValueError, KeyError, TypeError:
        text = " ".join((errors or output).decode(errors="replace").split())
        return text or f"exit code {code}"
