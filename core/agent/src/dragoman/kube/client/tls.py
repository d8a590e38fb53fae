"""Builds the TLS context for the API server or an OIDC issuer. It trusts what Go clients such as kubectl trust."""

import contextlib
import re
import ssl
from typing import Any, NoReturn

from urllib3.util import create_urllib3_context

from dragoman.kube.client.errors import AccessError

_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")


def create_context(configuration: Any) -> ssl.SSLContext:
    """Load the certificates that a ``Configuration`` of the official client names. Raises ``AccessError``."""
    if configuration.verify_ssl:
        context = trusting(configuration.ca_cert_data, "certificate-authority")
    else:
        context = create_urllib3_context(cert_reqs=ssl.CERT_NONE)

    if configuration.cert_file:
        try:
            context.load_cert_chain(configuration.cert_file, configuration.key_file, _refuse_password)
        except OSError as error:
            raise AccessError(f"the client certificate and key must be a matching pair in PEM: {error}") from None
    return context


def trusting(bundle: str | None, key: str) -> ssl.SSLContext:
    """Return a context that trusts the authorities from a key of the kubeconfig, or without any, the system's."""
    context = create_urllib3_context(cert_reqs=ssl.CERT_REQUIRED)
    # A cluster's authority may be an intermediate, whose root is not in the file.
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    # Strict checking, which is the default, would refuse the authorities of older MicroK8s and EKS clusters.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT

    if not bundle:
        context.load_default_certs()
        return context
    for certificate in _CERTIFICATE.findall(bundle):
        with contextlib.suppress(ssl.SSLError):  # Go skips a damaged one too.
            context.load_verify_locations(cadata=certificate)
    if not context.cert_store_stats()["x509"]:
        raise AccessError(f"the {key} holds no certificate in PEM")
    return context


def _refuse_password() -> NoReturn:
    """Refuse an encrypted key, for whose password OpenSSL would ask on the terminal."""
    raise AccessError("the client key must not be encrypted")
