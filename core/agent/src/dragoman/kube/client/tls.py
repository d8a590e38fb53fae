"""Builds the TLS context for the API server. It trusts what Go clients such as kubectl trust."""

import contextlib
import re
import ssl
from typing import Any, NoReturn

from urllib3.util import create_urllib3_context

from dragoman.kube.client.errors import AccessError

_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")


def create_context(configuration: Any) -> ssl.SSLContext:
    """Load the certificates that a ``Configuration`` of the official client names. Raises ``AccessError``."""
    context = create_urllib3_context(cert_reqs=ssl.CERT_REQUIRED if configuration.verify_ssl else ssl.CERT_NONE)
    # A cluster's authority may be an intermediate, whose root is not in the file.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    # Strict checking, which is the default, would refuse the authorities of older MicroK8s and EKS clusters.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT

    if configuration.verify_ssl:
        _load_authorities(context, configuration.ca_cert_data)
    if configuration.cert_file:
        try:
            context.load_cert_chain(configuration.cert_file, configuration.key_file, _refuse_password)
        except OSError as error:
            raise AccessError(f"the client certificate and key must be a matching pair in PEM: {error}") from None
    return context


def _load_authorities(context: ssl.SSLContext, bundle: str | None) -> None:
    if not bundle:
        context.load_default_certs()
        return
    for certificate in _CERTIFICATE.findall(bundle):
        with contextlib.suppress(ssl.SSLError):  # Go skips a damaged one too.
            context.load_verify_locations(cadata=certificate)
    if not context.cert_store_stats()["x509"]:
        raise AccessError("the certificate-authority holds no certificate in PEM")


def _refuse_password() -> NoReturn:
    """Refuse an encrypted key, for whose password OpenSSL would ask on the terminal."""
    raise AccessError("the client key must not be encrypted")
