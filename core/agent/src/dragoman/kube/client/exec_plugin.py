"""Runs a kubeconfig's exec credential plugin (client.authentication.k8s.io)."""

from __future__ import annotations

import base64
import datetime as dt
import json
import os
import re
import subprocess
from typing import Any

import msgspec

from dragoman.kube.client.errors import REDACTED, AccessError, redact
from dragoman.kube.client.kubeconfig import Cluster, ExecPlugin

_EXTENSION = "client.authentication.k8s.io/exec"
_TOKEN_LIKE = re.compile(r"[\w+=.-]{32,}|[A-Za-z0-9+/=]{40,}")
_STDERR_CHARACTERS = 1000


class Status(msgspec.Struct, rename="camel"):
    """``status`` of an ExecCredential."""

    token: str = ""
    client_certificate_data: str = ""
    client_key_data: str = ""
    expiration_timestamp: dt.datetime | None = None


class _ExecCredential(msgspec.Struct, rename="camel"):
    api_version: str
    status: Status


def run(plugin: ExecPlugin, cluster: Cluster, certificate_authority: bytes) -> Status:
    """Run the plugin without a timeout; on a terminal it may prompt. Raises ``AccessError``."""
    interactive = plugin.interactive_mode != "Never" and os.isatty(0) and os.isatty(2)
    if plugin.interactive_mode == "Always" and not interactive:
        raise AccessError(f"exec plugin {plugin.command} needs a terminal (interactiveMode: Always)")
    spec: dict[str, Any] = {"interactive": interactive}
    if plugin.provide_cluster_info:
        spec["cluster"] = _cluster_info(cluster, certificate_authority)
    info = json.dumps({"apiVersion": plugin.api_version, "kind": "ExecCredential", "spec": spec})
    variables = {variable.name: variable.value for variable in plugin.env}
    try:
        done = subprocess.run(  # noqa: S603 - running this command is what the kubeconfig asks for
            [plugin.command, *plugin.args],
            env=os.environ | variables | {"KUBERNETES_EXEC_INFO": info},
            stdin=None if interactive else subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=None if os.isatty(2) else subprocess.PIPE,
            check=False,
        )
    except (OSError, ValueError) as error:
        why = getattr(error, "strerror", error)
        raise AccessError(f"exec plugin {plugin.command} cannot be run: {why}. {plugin.install_hint}") from None
    if done.returncode:
        secrets = [*variables.values(), *(argument.partition("=")[2] or argument for argument in plugin.args)]
        stderr = _TOKEN_LIKE.sub(REDACTED, redact(done.stderr or b"", secrets).decode(errors="replace"))
        raise AccessError(f"exec plugin {plugin.command} exited with {done.returncode}. {stderr[-_STDERR_CHARACTERS:]}")
    return _status(plugin, done.stdout)


def _status(plugin: ExecPlugin, output: bytes) -> Status:
    try:
        credential = msgspec.json.decode(output, type=_ExecCredential)
    except (msgspec.DecodeError, UnicodeError) as error:
        raise AccessError(f"exec plugin {plugin.command} printed no ExecCredential ({error})") from None
    if credential.api_version != plugin.api_version:
        raise AccessError(f"exec plugin {plugin.command} speaks {credential.api_version}, not {plugin.api_version}")
    status = credential.status
    if not status.token and not (status.client_certificate_data and status.client_key_data):
        raise AccessError(f"exec plugin {plugin.command} returned neither a token nor a certificate with its key")
    return status


def _cluster_info(cluster: Cluster, certificate_authority: bytes) -> dict[str, Any]:
    data = base64.b64encode(certificate_authority).decode()
    inline = msgspec.structs.replace(cluster, certificate_authority="", certificate_authority_data=data, extensions=[])
    config = next((entry.get("extension") for entry in cluster.extensions if entry.get("name") == _EXTENSION), None)
    return {**msgspec.to_builtins(inline), "config": config}
