"""The errors of API requests, and how a response is converted into one.

``ServerUnavailable`` means that a retry may help, ``ApiError`` that the server rejected the request, and
``AccessError`` that the kubeconfig or the credentials are unusable.
"""

import ssl
from collections.abc import Iterable, Mapping
from http import HTTPStatus
from typing import Any

import msgspec

from dragoman.kube.client.decoding import read
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import ApiRefused
from dragoman_kit.wording import as_utf8

REPLACED = "Replaced"
"""Our own ``ApiError`` reason: the claim's name now belongs to another claim."""

_GATEWAY = frozenset({HTTPStatus.BAD_GATEWAY, HTTPStatus.SERVICE_UNAVAILABLE, HTTPStatus.GATEWAY_TIMEOUT})
"""A load balancer's statuses when it reaches no API server. The server's own come with a ``Status`` body."""

_OUTSIDE_VALIDITY = (9, 10)
"""OpenSSL's X509_V_ERR_CERT_NOT_YET_VALID and X509_V_ERR_CERT_HAS_EXPIRED."""

REDACTED = "[redacted]"
_SHORTEST_SECRET = 8
_UNAUTHORIZED = (
    "the credentials are wrong, expired or revoked; a token bound to a Node is revoked when that Node is deleted"
)


class AccessError(Exception):
    """The kubeconfig or the credentials are unusable. The message never contains a credential."""

    def __init__(self, reason: str) -> None:
        super().__init__(" ".join(reason.split()).rstrip("."))


def redact(text: bytes, secrets: Iterable[str]) -> bytes:
    """Replace secrets in another program's output. Very short values are kept: they match ordinary words."""
    for secret in secrets:
        if len(secret) >= _SHORTEST_SECRET:
            text = text.replace(as_utf8(secret).encode(), REDACTED.encode())
    return text


class StatusCause(msgspec.Struct, frozen=True, kw_only=True):
    """One entry of ``details.causes``: field path, ``FieldValue…`` reason, and what is wrong."""

    field: str = ""
    reason: str = ""
    message: str = ""

    def __str__(self) -> str:
        return f"{self.field}: {self.message}" if self.field else self.message


class _Details(msgspec.Struct, rename="camel"):
    kind: str | None = None
    retry_after_seconds: int | None = None
    causes: list[StatusCause] | None = None


class _Status(msgspec.Struct):
    kind: str = ""
    code: int | None = None
    reason: str | None = None
    message: str | None = None
    details: _Details | None = None


class ApiError(ApiRefused):
    """The API server rejected the request; repeating it unchanged does not help.

    ``reason`` and ``kind`` come from the ``Status`` body and are "" without one.
    """

    def __init__(
        self,
        status: int,
        reason: str,
        message: str,
        causes: tuple[StatusCause, ...] = (),
        *,
        kind: str = "",
        what: str = "",
    ) -> None:
        """``what`` names the request if the server's message does not."""
        # The text is "WHAT: the API server answered STATUS REASON: MESSAGE", without the parts that are empty.
        answered = " ".join(["the API server answered", str(status), *filter(None, [reason])])
        super().__init__(": ".join(filter(None, [what, answered, message])), status=status)
        self.reason = reason
        self.message = message
        self.causes = causes
        self.kind = kind

    @property
    def not_served(self) -> bool:
        """Whether the path is unknown, as opposed to an object being missing.

        An unknown group gets a plain-text 404, and an unknown version a ``NotFound`` without a kind.
        """
        return self.status == 404 and not (self.reason == "NotFound" and self.kind)


def replacement(claim: ClaimRef) -> ApiError:
    """Return the error for a claim that was deleted and recreated."""
    return ApiError(HTTPStatus.CONFLICT, REPLACED, f"{claim} was deleted and recreated")


class ServerUnavailable(Unavailable):
    """No response, or a temporary error. ``retry_after`` is in seconds.

    ``status`` is None if the API server itself was not reached.
    """

    def __init__(self, message: str, *, status: int | None = None, retry_after: float | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.retry_after = retry_after


class WatchSilent(ServerUnavailable):
    """A watch that the server had accepted got no data for its idle timeout."""


def failure(what: str, status: int, headers: Mapping[str, Any], body: bytes) -> ApiError | ServerUnavailable:
    """Convert an error response into an exception. ``what`` names the request."""
    parsed = _parse(body)
    message = parsed.message or body[:200].decode(errors="replace").strip()
    details = parsed.details or _Details()

    if status == 429 or status >= 500:
        from_gateway = status in _GATEWAY and parsed.kind != "Status"
        who = "a proxy in front of the API server" if from_gateway else "the API server"
        text = ": ".join(filter(None, [what, f"{who} answered {status}", message]))
        return ServerUnavailable(text, status=None if from_gateway else status, retry_after=_retry_after(headers))

    if status == HTTPStatus.UNAUTHORIZED:
        message = f"{message} ({_UNAUTHORIZED})".lstrip()
    kind = details.kind or ""
    # If the ``Status`` body has a kind, the server's message names the object. Otherwise add the request to it.
    subject = "" if kind else what
    return ApiError(status, parsed.reason or "", message, tuple(details.causes or ()), kind=kind, what=subject)


def certificate_advice(error: Exception) -> str:
    """Return a clause to append if urllib3 has refused the server's certificate, and otherwise nothing."""
    cause = error.args[0] if error.args else None
    if not isinstance(cause, ssl.SSLCertVerificationError):
        return ""
    if cause.verify_code in _OUTSIDE_VALIDITY:
        return "; compare this machine's clock with the dates of the server's certificate and its authority"
    return "; check the server's address, and the authority in the kubeconfig or in a pod's ca.crt"


def event_failure(what: str, body: bytes) -> ApiError | ServerUnavailable:
    """Turn the object of an ERROR event of a watch into an error."""
    parsed = _parse(body)
    details = parsed.details or _Details()
    return failure(what, parsed.code or 500, {"Retry-After": details.retry_after_seconds}, body)


def _parse(body: bytes) -> _Status:
    try:
        return read(body, _Status)
    except msgspec.DecodeError:
        return _Status()


def _retry_after(headers: Mapping[str, Any]) -> float | None:
    text = str(headers.get("Retry-After") or "")
    return float(text) if text.isdecimal() else None
