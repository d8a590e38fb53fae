"""Loads the TLS settings and credentials of a kubeconfig context.

The official Python client does the loading. This module adjusts its input, so that the order of precedence is that of
client-go, and words its errors so that they contain no credentials.
"""

import base64
import binascii
import re
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote

import msgspec
from kubernetes.client import Configuration
from kubernetes.config.kube_config import FileOrData, KubeConfigLoader

from dragoman.kube.client import exec_plugin, oidc
from dragoman.kube.client.errors import AccessError
from dragoman.kube.client.kubeconfig import PATH_KEYS, Context, convert
from dragoman_hookspecs import JsonObject

RELOAD_SECONDS = 60.0
"""How long a file's content is used. The kubelet replaces a token at least two minutes before it expires."""

_STATIC = {"token", "tokenFile", "username", "client-certificate", "client-certificate-data", "auth-provider"}
"""Keys of a kubeconfig user that supply credentials. If one is set, the user's exec plugin is not run."""
_TOKEN_SOURCES = {"tokenFile": "the token file", "token": "the token", "auth-provider": "the auth-provider's token"}
"""The keys of a kubeconfig user that supply a token, each with what error messages call it."""


@dataclass(frozen=True, slots=True, kw_only=True, repr=False)
class Credentials:
    """What is needed to authenticate to the API server, and how long it is valid."""

    configuration: Any
    """The ``Configuration`` of the official client."""
    authorization: str
    """The value of the Authorization header."""
    certificate: bytes
    """The client certificate, kept to notice a new one."""
    authority: str | None
    """The certificate authority, kept to notice a new one."""
    expires: float
    """When to load the credentials again, in seconds since the epoch."""


class _User(msgspec.Struct, rename="kebab"):
    token: str = ""
    as_user: str = msgspec.field(default="", name="as")
    as_uid: str = ""
    as_groups: list[str] = []
    as_user_extra: dict[str, list[str]] = {}


def load(context: Context) -> Credentials:
    """Read the user's files or run its plugin, which may block for long. Raises ``AccessError``."""
    convert(context.user, _User, "the user")  # only to check the types of its values
    cluster, user = dict(context.cluster), dict(context.user)
    expires = time.time() + RELOAD_SECONDS

    # Of these two, the official client would prefer ``token``, which is never rotated. Prefer the file if it exists.
    if "token" in user and "tokenFile" in user:
        del user["token" if Path(user["tokenFile"]).is_file() else "tokenFile"]
    for entry in (cluster, user):
        for key in PATH_KEYS:
            if key in entry and f"{key}-data" not in entry:
                _check_readable(key.replace("tokenFile", "token file"), entry[key])

    # The certificate authority is passed on separately, as base64 text, whether the kubeconfig has it or names a file.
    authority: Any = FileOrData(cluster, "certificate-authority").as_data()
    cluster.pop("certificate-authority", None)
    plugin = user.pop("exec", None)
    if plugin and _STATIC.isdisjoint(user):
        user, expires = exec_plugin.run(plugin, cluster | {"certificate-authority-data": authority})
    # The official client would copy this data to a temporary file, but the root file system may be read-only.
    cluster.pop("certificate-authority-data", None)

    configuration = _configure(oidc.with_token(Context(cluster, user, context.save)), authority)
    certificate = Path(configuration.cert_file).read_bytes() if configuration.cert_file else b""
    authorization = _authorization(configuration.api_key.get("BearerToken", ""), user)
    return Credentials(
        configuration=configuration,
        authorization=authorization,
        certificate=certificate,
        authority=authority,
        expires=expires,
    )


def impersonation_headers(entry: JsonObject) -> list[tuple[str, str]]:
    """Return the headers for ``as`` and its relatives, which the official client ignores. Raises ``AccessError``."""
    user = convert(entry, _User, "the user")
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


def _configure(context: Context, authority: str | None) -> Any:
    """Have the official client load a kubeconfig that holds only this context, and return its ``Configuration``."""
    # The context, the cluster and the user each need a name, which does not matter: all are called "-".
    entries = {"context": {"cluster": "-", "user": "-"}, "cluster": context.cluster, "user": context.user}
    config = {f"{section}s": [{"name": "-", section: entry}] for section, entry in entries.items()}
    configuration = Configuration(proxy="", no_proxy="")

    try:
        configuration.ca_cert_data = base64.b64decode(authority or "").decode("ascii", errors="ignore") or None
        KubeConfigLoader(config, "-", config_persister=context.save).load_and_set(configuration)
    except Exception as error:  # noqa: BLE001 - it raises any type, with messages that quote credentials
        if "auth-provider" in context.user:
            why = f"the auth-provider returned no token ({type(error).__name__}); {oidc.LOG_IN}"
        elif isinstance(error, binascii.Error):
            why = "certificate-authority-data, client-certificate-data or client-key-data is not base64"
        elif isinstance(error, OSError):
            why = f"a client certificate needs a writable TMPDIR: {error.strerror}"
        else:
            why = f"the kubeconfig cannot be read: credentials must be text ({type(error).__name__})"
        raise AccessError(why) from None
    return configuration


def _authorization(header: str, user: JsonObject) -> str:
    """Return the Authorization header with its token trimmed: the official client keeps the file's line break.

    An empty token raises ``AccessError``, so that the client never falls back to anonymous requests.
    """
    key = next((key for key in _TOKEN_SOURCES if key in user), None)
    if key is None:
        return header

    source = f"token file {user[key]}" if key == "tokenFile" else _TOKEN_SOURCES[key]
    if not (token := header.removeprefix("Bearer ").removeprefix("\ufeff").strip()):
        raise AccessError(f"{source} is empty" + (f"; {oidc.LOG_IN}" if key == "auth-provider" else ""))
    # Checked here because http.client would quote the whole header in its error.
    if not re.fullmatch(r"[ -~]+", token):
        raise AccessError(f"{source} must be one line of ASCII text")
    return f"Bearer {token}"


def _check_readable(what: str, path: str) -> None:
    try:
        Path(path).read_text()
    except (OSError, ValueError) as error:
        # A key or token pasted where its path belongs must not be printed. A long run of base64 is taken for one.
        shown = "" if re.search(r"[\w+=-]{64}", path) else f" {path}"
        raise AccessError(f"{what}{shown} cannot be read: {getattr(error, 'strerror', 'it is not text')}") from None
