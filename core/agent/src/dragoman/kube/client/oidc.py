"""Gets the token of a kubeconfig's ``auth-provider: oidc``, and renews it at the issuer.

The official client would not verify an issuer for which the kubeconfig names no authority. With one, it checks more
strictly than kubectl, and refuses most authorities that were created by hand.
"""

import base64
import http.client
import ssl
import time
import urllib.request
from dataclasses import replace
from http import HTTPStatus
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import quote_plus, urlencode

import msgspec

from dragoman.kube.client import tls
from dragoman.kube.client.errors import AccessError
from dragoman.kube.client.kubeconfig import Context, convert
from dragoman_hookspecs import JsonObject

LOG_IN = "log in again or use an exec plugin"
_AUTHORITY = "idp-certificate-authority"
_RENEW_BEFORE_SECONDS = 60.0
_TIMEOUT_SECONDS = 30.0
_REJECTIONS = (HTTPStatus.BAD_REQUEST, HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


class _Rejected(AccessError):
    """The issuer does not accept the client or its refresh token."""


class _Provider(msgspec.Struct, rename="kebab"):
    id_token: str | None = None
    refresh_token: str | None = None
    client_id: str | None = None
    client_secret: str | None = None
    idp_issuer_url: str | None = None
    idp_certificate_authority: str | None = None
    idp_certificate_authority_data: str | None = None


class _Claims(msgspec.Struct):
    exp: float


class _Discovery(msgspec.Struct):
    token_endpoint: str


class _Tokens(msgspec.Struct):
    id_token: str
    refresh_token: str | None = None


def with_token(context: Context) -> Context:
    """Return a context whose user has a current token in place of an OIDC provider. Raises ``AccessError``."""
    match context.user:
        case {"auth-provider": {"name": "oidc", "config": dict(stored)}, **others}:
            others.pop("tokenFile", None)
            return replace(context, user=others | {"token": _current_token(context, stored)})
    return context


def _current_token(context: Context, stored: JsonObject) -> str:
    provider = convert(stored, _Provider, "the auth-provider")
    if provider.id_token and not _expires_soon(provider.id_token):
        return provider.id_token
    if not provider.refresh_token:
        raise AccessError(f"the auth-provider needs a new token, and has no refresh-token; {LOG_IN}")

    tokens = _renew(provider)
    stored.update({"id-token": tokens.id_token, "refresh-token": tokens.refresh_token or provider.refresh_token})
    try:
        if context.save:
            context.save()
    except OSError as error:
        raise AccessError(f"the auth-provider's new token cannot be saved: {error.strerror}") from None
    return tokens.id_token


def _expires_soon(token: str) -> bool:
    try:
        _, claims, _ = token.split(".")
        expires = msgspec.json.decode(base64.urlsafe_b64decode(f"{claims}=="), type=_Claims).exp
    except ValueError:  # The API server decides about a token that does not say.
        return False
    return expires - _RENEW_BEFORE_SECONDS < time.time()


def _renew(provider: _Provider) -> _Tokens:
    trust = tls.trusting(_authorities(provider), _AUTHORITY)
    issuer = (provider.idp_issuer_url or "").rstrip("/")
    discovery = _ask(_request(f"{issuer}/.well-known/openid-configuration"), _Discovery, trust)

    # A request may name the client in only one way (RFC 6749, section 2.3). Issuers differ in which they accept.
    try:
        return _ask(_client_in_header(discovery.token_endpoint, provider), _Tokens, trust)
    except _Rejected:
        return _ask(_client_in_form(discovery.token_endpoint, provider), _Tokens, trust)


def _client_in_header(endpoint: str, provider: _Provider) -> urllib.request.Request:
    request = _refresh_request(endpoint, provider, {})
    login = f"{quote_plus(provider.client_id or '')}:{quote_plus(provider.client_secret or '')}"
    request.add_unredirected_header("Authorization", f"Basic {base64.b64encode(login.encode()).decode()}")
    return request


def _client_in_form(endpoint: str, provider: _Provider) -> urllib.request.Request:
    return _refresh_request(
        endpoint, provider, {"client_id": provider.client_id, "client_secret": provider.client_secret}
    )


def _refresh_request(endpoint: str, provider: _Provider, client: dict[str, str | None]) -> urllib.request.Request:
    form = {"grant_type": "refresh_token", "refresh_token": provider.refresh_token, **client}
    request = _request(endpoint)
    request.data = urlencode({key: value for key, value in form.items() if value}).encode()
    return request


def _authorities(provider: _Provider) -> str:
    """Return the issuer's authorities in PEM, or "" for the system's."""
    try:
        if data := provider.idp_certificate_authority_data:
            return base64.b64decode(data).decode("ascii", errors="replace")
        path = provider.idp_certificate_authority
        return Path(path).read_text("ascii", errors="replace") if path else ""
    except (OSError, ValueError) as error:
        raise AccessError(f"the auth-provider's {_AUTHORITY} cannot be read ({type(error).__name__})") from None


def _request(url: str) -> urllib.request.Request:
    if not url.startswith("https://"):
        raise AccessError(
            "the auth-provider's idp-issuer-url, and the issuer's token endpoint, must begin with https://"
        )
    headers = {"Accept": "application/json", "User-Agent": "dragoman"}
    return urllib.request.Request(url, headers=headers)  # noqa: S310 - the scheme is checked


def _ask[T](request: urllib.request.Request, answer: type[T], trust: ssl.SSLContext) -> T:
    """Return the issuer's answer. The message of an ``AccessError`` quotes nothing that could be a credential."""
    is_rejected = False
    try:
        with urllib.request.urlopen(request, timeout=_TIMEOUT_SECONDS, context=trust) as response:  # noqa: S310 - as above
            return msgspec.json.decode(response.read(), type=answer)
    except HTTPError as error:
        error.close()
        is_rejected = error.code in _REJECTIONS
        why = f"the OIDC issuer answered with status {error.code}; {LOG_IN}"
    except (OSError, ValueError, http.client.HTTPException) as error:
        cause = getattr(error, "reason", error)
        if isinstance(cause, ssl.SSLCertVerificationError):
            advice = f"if it has an authority of its own, name that in the auth-provider's {_AUTHORITY}"
            why = f"the OIDC issuer's certificate cannot be verified ({cause.verify_message}); {advice}"
        else:
            why = f"the OIDC issuer returned no token ({type(cause).__name__}); {LOG_IN}"
    raise _Rejected(why) if is_rejected else AccessError(why)
