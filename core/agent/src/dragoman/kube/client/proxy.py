"""Chooses the proxy for a server from the environment, by the rules of Go's ``net/http/httpproxy``."""

from collections.abc import Mapping
from urllib.parse import urlsplit

from kubernetes.client.rest import should_bypass_proxies


def from_environment(server: str, environ: Mapping[str, str]) -> str:
    """Return the URL of the proxy for an http or https URL, or "" for a direct connection."""
    url = urlsplit(server)
    proxy = _variable(environ, f"{url.scheme}_proxy")
    no_proxy = _variable(environ, "no_proxy")

    # The official client's matching differs from Go's in four ways, which are made up for here.
    # It does not understand "*.example.com".
    rules = {rule.strip() for rule in no_proxy.lower().replace("*.", ".").split(",")}
    # It uses the proxy for loopback.
    rules |= {"localhost", "127.0.0.0/8", "::1"}
    # It applies ".example.com" to example.com itself.
    rules.discard(f".{url.hostname}")
    # It assumes no default port.
    default_port = 443 if url.scheme == "https" else 80
    netloc = url.netloc if url.port else f"{url.netloc}:{default_port}"

    if not proxy or should_bypass_proxies(f"//{netloc}", ",".join(rules)):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _variable(environ: Mapping[str, str], name: str) -> str:
    """Return a variable that may be spelt in either case. Upper case wins."""
    return environ.get(name.upper()) or environ.get(name, "")
