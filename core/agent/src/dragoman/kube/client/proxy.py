"""Chooses the proxy for a server from the environment, by the rules of Go's ``net/http/httpproxy``."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from urllib.parse import urlsplit


def from_environment(server: str, environ: Mapping[str, str]) -> str:
    """Return the URL of the proxy for an http or https URL, or "" for a direct connection."""
    url = urlsplit(server)
    host, port = url.hostname or "", url.port or (443 if url.scheme == "https" else 80)
    proxy = _variable(environ, f"{url.scheme}_proxy")
    rules = ["127.0.0.0/8", "::1", *_variable(environ, "no_proxy").lower().split(",")]
    if not proxy or host == "localhost" or any(_matches(rule.strip(), host, port) for rule in rules):
        return ""
    return proxy if "://" in proxy else f"http://{proxy}"


def _variable(environ: Mapping[str, str], name: str) -> str:
    return environ.get(name.upper()) or environ.get(name, "")


def _matches(rule: str, host: str, port: int) -> bool:
    if rule == "*":
        return True
    if _network(rule) is None and ":" in rule:
        rule, _, wanted_port = rule.rpartition(":")
        if wanted_port not in ("", str(port)):
            return False
    if address := _network(host):
        network = _network(rule.strip("[]"))
        return network is not None and address.network_address in network
    if rule.startswith((".", "*.")):
        return host.endswith(rule.removeprefix("*"))
    return bool(rule) and (host == rule or host.endswith(f".{rule}"))


def _network(text: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    try:
        return ipaddress.ip_network(text, strict=False)
    except ValueError:
        return None
