"""Runs a kubeconfig's exec plugin, the external program that returns credentials, and reports why it failed.

The official client's loader would only log a failure, and go on as an anonymous user.
"""

import base64
import contextlib
import datetime as dt
import math
import re
import sys
from collections.abc import Iterator
from typing import Any

import msgspec
from kubernetes.config import ConfigException
from kubernetes.config.exec_provider import ExecProvider
from kubernetes.config.kube_config import ConfigNode

from dragoman.kube.client.errors import REDACTED, AccessError, redact
from dragoman.kube.client.kubeconfig import convert
from dragoman_hookspecs import JsonObject

_TOKEN_LIKE = re.compile(r"[\w+=.-]{32,}|[A-Za-z0-9+/=]{40,}")
"""Text that may be a token or a key: a long run of the characters of a JWT, or of base64."""
_OPTION_NAME = re.compile(r"--[a-z]+(-[a-z]+)*")
_STDERR_CHARACTERS = 1000


class _Variable(msgspec.Struct):
    name: str
    value: str


class _Plugin(msgspec.Struct, rename="camel"):
    api_version: str
    command: str
    args: list[str] | None = None
    env: list[_Variable] | None = None
    install_hint: str | None = None


class _Status(msgspec.Struct, rename="camel"):
    token: str | None = None
    client_certificate_data: str | None = None
    client_key_data: str | None = None
    expiration_timestamp: dt.datetime | None = None


def run(entry: JsonObject, cluster: JsonObject) -> tuple[JsonObject, float]:
    """Return the credentials as the keys of a kubeconfig user, and when they expire. Raises ``AccessError``.

    ``entry`` is the ``exec`` section of the kubeconfig's user, and ``cluster`` is the section of its cluster.
    """
    plugin = convert(entry, _Plugin, "exec")
    # None is the working directory, so the plugin runs in that of this process.
    provider: Any = ExecProvider(ConfigNode("exec", entry), None, ConfigNode("cluster", cluster))

    # The official client lets the plugin prompt only if ``sys.stdout`` is a terminal, which would hide a login prompt
    # in `... -o json | jq`. So if only stderr is a terminal, it stands in for stdout during the call.
    is_piped = sys.stderr.isatty() and not sys.stdout.isatty()
    try:
        with contextlib.redirect_stdout(sys.stderr) if is_piped else contextlib.nullcontext():
            status = msgspec.convert(provider.run(), _Status)
    except OSError as error:
        why = f"cannot be run: {error.strerror}. {plugin.install_hint or ''}"
        raise AccessError(f"exec plugin {plugin.command} {why}") from None
    except AttributeError:
        # The official client raises this for a plugin that fails on a terminal, since it has not captured its stderr.
        why = "failed; see its own message above, and log in again if your login has expired"
        raise AccessError(f"exec plugin {plugin.command} {why}") from None
    except (ConfigException, TypeError, ValueError) as error:
        raise AccessError(f"exec plugin {plugin.command} {_failure(plugin, str(error))}") from None

    user = {"token": status.token} if status.token else {}
    if status.client_certificate_data and status.client_key_data:
        user["client-certificate-data"] = base64.b64encode(status.client_certificate_data.encode()).decode()
        user["client-key-data"] = base64.b64encode(status.client_key_data.encode()).decode()
    if not user:
        raise AccessError(f"exec plugin {plugin.command} returned neither a token nor a certificate with its key")
    return user, status.expiration_timestamp.timestamp() if status.expiration_timestamp else math.inf


def _failure(plugin: _Plugin, message: str) -> str:
    """Describe the official client's error, with anything that may be a secret removed from the plugin's stderr."""
    if not (exited := re.fullmatch(r"exec: process returned (-?\d+)\.? ?(.*)", message, re.DOTALL)):
        return f"printed no ExecCredential ({message.removeprefix('exec: ')})"
    exit_code, stderr = exited.groups()
    stderr = _TOKEN_LIKE.sub(REDACTED, redact(stderr.encode(), _possible_secrets(plugin)).decode())
    return f"exited with {exit_code}. {stderr[-_STDERR_CHARACTERS:]}"


def _possible_secrets(plugin: _Plugin) -> Iterator[str]:
    """Yield the values of the plugin's variables and arguments.

    The names of options are left out, because a plugin repeats them in its advice: ``aws sso login --profile dev``.
    """
    for variable in plugin.env or ():
        yield variable.value
    for argument in plugin.args or ():
        if not _OPTION_NAME.fullmatch(argument):
            yield argument.partition("=")[2] or argument
