"""Turns a kubeconfig user into the credentials for a request, with client-go's order of precedence."""

from __future__ import annotations

import base64
import math
import os
import re
import time
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any
from urllib.parse import quote

from dragoman.kube.client import exec_plugin
from dragoman.kube.client.errors import AccessError
from dragoman.kube.client.kubeconfig import Context, User

RELOAD_SECONDS = 60.0
"""How long a file's content is used. The kubelet replaces a token at least two minutes before it expires."""


@dataclass(frozen=True, slots=True, kw_only=True, repr=False)
class Credentials:
    """``authorization``: the header's value. ``certificate``: PEM with the key. ``expires``: seconds since 1970."""

    authorization: str = ""
    certificate: bytes = b""
    expires: float = math.inf


def load(context: Context) -> Credentials:
    """Read the user's files or run its plugin, which may block for long. Raises ``AccessError``."""
    user = context.user
    authorization, certificate = _authorization(context), _certificate(user)
    if authorization or certificate or user.exec is None:
        return Credentials(authorization=authorization, certificate=certificate, expires=time.time() + RELOAD_SECONDS)
    status = exec_plugin.run(user.exec, context.cluster, certificate_authority(context))
    found = Credentials(
        authorization=_bearer(status.token, "the exec plugin's token") if status.token else "",
        certificate=f"{status.client_certificate_data}\n{status.client_key_data}".strip().encode(),
    )
    return replace(found, expires=status.expiration_timestamp.timestamp()) if status.expiration_timestamp else found


def certificate_authority(context: Context) -> bytes:
    """Return the PEM that verifies the server; empty for the system's. Raises ``AccessError``."""
    cluster = context.cluster
    return _pem("certificate-authority", cluster.certificate_authority_data, cluster.certificate_authority)


def impersonation_headers(user: User) -> list[tuple[str, str]]:
    """Return the headers for ``as``, ``as-uid``, ``as-groups`` and ``as-user-extra``. Raises ``AccessError``."""
    headers = [("Impersonate-Uid", user.as_uid)] if user.as_uid else []
    headers += [("Impersonate-Group", group) for group in user.as_groups]
    for key, values in user.as_user_extra.items():
        headers += [(f"Impersonate-Extra-{quote(key, safe='')}", value) for value in values]
    if user.as_user:
        headers.append(("Impersonate-User", user.as_user))
    elif headers:
        raise AccessError("as-uid, as-groups and as-user-extra need a user name in `as`")
    if not all(value.isprintable() for _, value in headers):
        raise AccessError("a name to impersonate contains a control character")
    # The server reads UTF-8, and http.client writes Latin-1.
    return [(name, value.encode().decode("latin-1")) for name, value in headers]


def _authorization(context: Context) -> str:
    user = context.user
    if user.token_file:
        try:
            token = _read("token file", user.token_file).decode("utf-8-sig", errors="replace")
            return _bearer(token, f"token file {user.token_file}")
        except AccessError:
            if not user.token:
                raise
    if user.token:
        return _bearer(user.token, "the token")
    if user.username or user.password:
        return "Basic " + base64.b64encode(f"{user.username}:{user.password}".encode()).decode()
    return _from_auth_provider(context) if user.auth_provider else ""


def _bearer(token: str, source: str) -> str:
    token = token.strip()
    if not token:
        raise AccessError(f"{source} is empty")
    # Checked here because http.client would quote the whole header in its error.
    if not re.fullmatch(r"[ -~]+", token):
        raise AccessError(f"{source} must be one line of ASCII text")
    return f"Bearer {token}"


def _from_auth_provider(context: Context) -> str:
    """Leave the legacy ``oidc`` and ``gcp`` providers, which rewrite the kubeconfig, to the official client."""
    from kubernetes.client import Configuration  # noqa: PLC0415 - see below
    from kubernetes.config import kube_config  # noqa: PLC0415 - costs 12 MB

    configuration: Any = Configuration()
    load_config: Any = kube_config.load_kube_config
    try:
        load_config(os.pathsep.join(map(str, context.files)), context.name, configuration)
        token = configuration.api_key["BearerToken"]
    except Exception as error:  # noqa: BLE001 - it raises any type, with messages that quote credentials
        why = f"the auth-provider returned no token ({type(error).__name__}); log in again or use an exec plugin"
        raise AccessError(why) from None
    return _bearer(token.removeprefix("Bearer "), "the auth-provider's token")


def _certificate(user: User) -> bytes:
    certificate = _pem("client-certificate", user.client_certificate_data, user.client_certificate)
    return certificate and certificate + b"\n" + _pem("client-key", user.client_key_data, user.client_key)


def _pem(key: str, data: str, path: str) -> bytes:
    if not data:
        return _read(key, path) if path else b""
    try:
        return base64.b64decode(data)
    except ValueError:
        raise AccessError(f"{key}-data is not base64") from None


def _read(what: str, path: str) -> bytes:
    try:
        return Path(path).read_bytes()
    except OSError as error:
        # A key or token pasted where its path belongs must not be printed.
        shown = "" if re.search(r"[\w+=-]{64}", path) else f" {path}"
        raise AccessError(f"{what}{shown} cannot be read: {error.strerror}") from None
