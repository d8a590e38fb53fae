"""Chooses the proxy for a server from the environment, by the rules of Go's ``net/http/httpproxy``."""

from __future__ import annotations

from collections.abc import Mapping
from urllib.parse import urlsplit

from kubernetes.client.rest import should_bypass_proxies


def from_environment(server: str, environ: Mapping[str, str]) -> str:
    """Return the URL of the proxy for an http or https URL, or "" for a direct connection."""
    url = urlsplit(server)
    names = f"{url.scheme}_proxy", "no_proxy"
    proxy, no_proxy = (environ.get(name.upper()) or environ.get(name, "") for name in names)
    # The official client's matching differs from Go's in four ways, which the next lines make up for. It uses the proxy
    # for loopback, does not understand "*.", applies ".example.com" to example.com itself, and assumes no default port.
    rules = {"localhost", "127.0.0.0/8", "::1", *map(str.strip, no_proxy.lower().replace("*.", ".").split(","))}
    netloc = url.netloc if url.port else f"{url.netloc}:{443 if url.scheme == 'https' else 80}"
    if not proxy or should_bypass_proxies(f"//{netloc}", ",".join(rules - {f".{url.hostname}"})):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"
