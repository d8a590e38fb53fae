"""Prepares a kubeconfig's ``auth-provider: oidc`` for the official client, which renews its token at the issuer."""

import ssl
from collections.abc import Callable
from dataclasses import replace

import certifi

from dragoman.kube.client.kubeconfig import Context
from dragoman_hookspecs import JsonObject

_AUTHORITY = "idp-certificate-authority"
_AUTHORITY_DATA = f"{_AUTHORITY}-data"
_TOKENS = ("id-token", "refresh-token")


def with_defaults(context: Context) -> Context:
    """Return a context whose OIDC provider has kubectl's defaults. Saving it stores only the renewed tokens."""
    match context.user:
        case {"auth-provider": {"name": "oidc", "config": dict(stored)}}:
            config = _completed(stored)
            user = context.user | {"auth-provider": {"name": "oidc", "config": config}}
            return replace(context, user=user, save=lambda: _save_tokens(config, stored, context.save))
    return context


def certificate_error(error: BaseException) -> str:
    """Return a message if the error was caused by a certificate that cannot be verified, or else ""."""
    cause: BaseException | None = error
    while cause and not isinstance(cause, ssl.SSLCertVerificationError):
        cause = cause.__cause__ or cause.__context__
    if not isinstance(cause, ssl.SSLCertVerificationError):
        return ""
    advice = f"if it has an authority of its own, name that in the auth-provider's {_AUTHORITY}"
    return f"the OIDC issuer's certificate cannot be verified ({cause.verify_message}); {advice}"


def _completed(stored: JsonObject) -> JsonObject:
    # A public OIDC client has no secret, but the official client needs this key to renew a token.
    config = {"client-secret": ""} | {key: value for key, value in stored.items() if value}
    # Without an authority, the official client accepts any certificate for the answer that says where to send the
    # refresh token. It takes only a file, and some systems keep their authorities in none.
    if _AUTHORITY_DATA not in config:
        config.setdefault(_AUTHORITY, ssl.get_default_verify_paths().cafile or certifi.where())
    return config


def _save_tokens(renewed: JsonObject, stored: JsonObject, save: Callable[[], None] | None) -> None:
    stored.update({key: renewed[key] for key in _TOKENS if key in renewed})
    if save:
        save()
