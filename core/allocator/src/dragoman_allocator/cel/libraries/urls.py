"""Kubernetes' CEL library ``url``, with a parser that accepts and splits URLs as Go's ``net/url`` does.

The parser's special cases are Go's, so that a selector gets the same result here as in the scheduler. Calls of ``work``
count towards a limit on an evaluation's time and memory. ``OVERLOADS``, at the end, lists the CEL functions.
"""

import re
from dataclasses import dataclass
from ipaddress import AddressValueError, IPv6Address
from typing import Final

from dragoman_allocator.cel import operators, values, work
from dragoman_allocator.cel.errors import EvaluationError
from dragoman_allocator.cel.functions import function, method
from dragoman_allocator.cel.types import URL
from dragoman_allocator.cel.values import Map

# The ``_IN_`` sets have the bytes that Go leaves unescaped in that part of a URL. A part that consists only of the
# bytes of its ``_VALID_`` set is printed as it was written.
_UNRESERVED: Final = frozenset(b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~")
_IN_PATH: Final = _UNRESERVED | frozenset(b"$&+,/:;=@")
_IN_HOST: Final = _UNRESERVED | frozenset(b"!$&'()*+,;=:[]<>\"")
_VALID_PATH: Final = _IN_PATH | frozenset(b"!$&'()*+,;=:@[]%")
_IN_FRAGMENT: Final = _UNRESERVED | frozenset(b"$&+,/:;=?@!()*")
_VALID_FRAGMENT: Final = _VALID_PATH | _IN_FRAGMENT
_IN_USER: Final = _UNRESERVED | frozenset(b"$&+,;=")
_USERINFO: Final = re.compile(r"[A-Za-z0-9\-._:~!$&'()*+,;=%@]*")
_PORT: Final = re.compile(r"(?::[0-9]*)?")
_SCHEME: Final = re.compile(r"([A-Za-z][A-Za-z0-9+.\-]*):")
_ESCAPE: Final = re.compile(rb"%([0-9a-fA-F]{2})?")
"""A percent sign, with the two hexadecimal digits (group 1) that must follow it in a valid escape."""


class _Invalid(ValueError):
    """The text is not a valid URL."""


@dataclass(frozen=True, slots=True)
class Location:
    """A value of type ``kubernetes.URL``. Apart from the two paths, the parts are kept as they are printed."""

    scheme: str = ""
    opaque: str = ""
    """What follows the scheme if that is not a path, as in ``mailto:a@b``."""
    user: str | None = None
    host: str = ""
    """The host, with its port if it has one."""
    path: bytes = b""
    """The path, unescaped."""
    raw_path: str = ""
    """The path as written."""
    query: str = ""
    forced_query: bool = False
    """Whether the URL has a question mark although its query is empty."""
    fragment: str = ""

    def escaped_path(self) -> str:
        """Return the path escaped: as written where that is valid."""
        return self.raw_path if _consists_of(self.raw_path, _VALID_PATH) else _escape(self.path, _IN_PATH)

    def host_and_port(self) -> tuple[str, str]:
        """Return the host name without brackets, and the port or ""."""
        host, port = self.host, ""
        colon = host.rfind(":")
        if colon >= 0 and _PORT.fullmatch(host[colon:]):
            host, port = host[:colon], host[colon + 1 :]
        if host.startswith("[") and host.endswith("]"):
            host = host[1:-1]
        return host, port

    def __str__(self) -> str:
        scheme = f"{self.scheme}:" if self.scheme else ""
        query = f"?{self.query}" if self.query or self.forced_query else ""
        fragment = f"#{self.fragment}" if self.fragment else ""
        if self.opaque:
            return f"{scheme}{self.opaque}{query}{fragment}"

        authority = ""
        if self.host or self.user is not None:
            user = "" if self.user is None else f"{self.user}@"
            authority = f"//{user}{self.host}"
        return f"{scheme}{authority}{self.escaped_path()}{query}{fragment}"


values.register(Location, URL)
operators.register_equality(Location, lambda a, b: str(a) == str(b))


def _consists_of(text: str, valid: frozenset[int]) -> bool:
    work.characters(len(text))
    return all(byte in valid for byte in text.encode("utf-8", "surrogatepass"))


def _escape(raw: bytes, keep: frozenset[int]) -> str:
    return "".join(chr(byte) if byte in keep else f"%{byte:02X}" for byte in raw)


def _unescape(text: str, *, host: bool = False, zone: bool = False) -> bytes:
    """Decode percent escapes. ``host`` and ``zone`` add the restrictions for a host name and for an IPv6 zone."""
    raw = text.encode("utf-8", "surrogatepass")

    def byte(match: re.Match[bytes]) -> bytes:
        if match[1] is None:
            raise _Invalid("invalid URL escape")
        code = int(match[1], 16)
        # A host may escape only "%" and bytes beyond ASCII. A zone may also escape a space and a host's characters.
        if host and code < 0x80 and code != ord("%"):
            raise _Invalid("invalid URL escape")
        if zone and code < 0x80 and not (code in b"% " or code in _IN_HOST):
            raise _Invalid("invalid URL escape")
        return bytes([code])

    if (host or zone) and any(b < 0x80 and b not in _IN_HOST and b != ord("%") for b in raw):
        raise _Invalid("invalid character in host name")
    return _ESCAPE.sub(byte, raw)


def _text(raw: bytes) -> str:
    return raw.decode("utf-8", "replace")


def parse(text: str, *, request: bool) -> Location:
    """Parse a URL. Raises ``ValueError``.

    With ``request``, parse as Go's ``ParseRequestURI`` does: the text must be an absolute URL or path, and "#" does not
    begin a fragment.
    """
    fragment = ""
    if not request:
        text, _, fragment = text.partition("#")
        unescaped = _unescape(fragment)
        if not _consists_of(fragment, _VALID_FRAGMENT):
            fragment = _escape(unescaped, _IN_FRAGMENT)

    if any(char < " " or char == "\x7f" for char in text) or (request and not text):
        raise _Invalid("invalid control character or empty URL")
    if text == "*":
        return Location(path=b"*", raw_path="*", fragment=fragment)

    scheme, rest = _split_scheme(text)
    forced = rest.endswith("?") and rest.count("?") == 1
    rest, _, query = rest.partition("?")
    # Without a leading slash, the rest is opaque if there is a scheme, and a relative path if there is none. A colon in
    # the first segment of a relative path is refused, because it could be mistaken for the end of a scheme.
    if not rest.startswith("/"):
        if scheme:
            return Location(scheme=scheme, opaque=rest, query=query, forced_query=forced, fragment=fragment)
        if request or ":" in rest.partition("/")[0]:
            raise _Invalid("invalid URI for request")

    # "//" begins the user and host. If there is no scheme, it belongs to the path in a request, or as part of "///".
    user, host = None, ""
    may_have_authority = scheme or not (request or rest.startswith("///"))
    if rest.startswith("//") and may_have_authority:
        authority, slash, path = rest[2:].partition("/")
        user, host = _authority(scheme, authority)
        rest = slash + path
    return Location(
        scheme=scheme,
        user=user,
        host=host,
        path=_unescape(rest),
        raw_path=rest,
        query=query,
        forced_query=forced,
        fragment=fragment,
    )


def _split_scheme(text: str) -> tuple[str, str]:
    if text.startswith(":"):
        raise _Invalid("missing protocol scheme")
    match = _SCHEME.match(text)
    return (match[1].lower(), text[match.end() :]) if match else ("", text)


def _authority(scheme: str, authority: str) -> tuple[str | None, str]:
    """Return the user information, if any, and the host."""
    user, at, host = authority.rpartition("@")
    parsed = _host(scheme, host)
    if not at:
        return None, parsed
    if not _USERINFO.fullmatch(user):
        raise _Invalid("invalid userinfo")
    return ":".join(_escape(_unescape(part), _IN_USER) for part in user.split(":", 1)), parsed


def _host(scheme: str, host: str) -> str:
    bracket = host.rfind("[")
    if bracket > 0:
        raise _Invalid("invalid IP-literal")
    if bracket == 0:
        return _literal_host(host)

    # For http and https, all that follows the first colon must be the port. Other schemes allow colons in the host.
    first_colon, last_colon = host.find(":"), host.rfind(":")
    if first_colon >= 0:
        port_start = first_colon if scheme in ("http", "https") else last_colon
        port = host[port_start:]
        if not _PORT.fullmatch(port):
            raise _Invalid(f"invalid port {port} after host")
    return _text(_unescape(host, host=True))


def _literal_host(host: str) -> str:
    """Check and unescape an IPv6 address in brackets, with an optional zone and port."""
    close = host.rfind("]")
    if close < 0 or not _PORT.fullmatch(host[close + 1 :]):
        raise _Invalid("missing ']' in host or invalid port")

    name, percent, zone = host[1:close].partition("%25")  # the "%" before a zone is itself escaped
    inner = _text(_unescape(name, host=True) + _unescape(percent + zone, zone=True))
    address, percent, zone = inner.partition("%")
    if percent and not zone:
        raise _Invalid("zone must be a non-empty string")
    try:
        IPv6Address(address)
    except AddressValueError as error:
        raise _Invalid(f"invalid host: {error}") from None
    return f"[{inner}]{host[close + 1 :]}"


def _url(text: str) -> Location:
    try:
        # As in Kubernetes, the stricter parse validates the text, and the other one splits off the fragment.
        parse(text, request=True)
        return parse(text, request=False)
    except ValueError as error:
        raise EvaluationError(f"URL parse error during conversion from string: {error}") from None


def is_request(text: str) -> bool:
    """Return whether the text is an absolute URL or path."""
    try:
        parse(text, request=True)
    except ValueError:
        return False
    return True


def _query(url: Location) -> Map:
    """Return the query's values by key. As in Go, pairs with a semicolon or an invalid escape are skipped."""
    parameters: dict[str, list[str]] = {}
    work.characters(len(url.query))
    for part in url.query.split("&"):
        work.elements(1)
        key, _, value = part.partition("=")
        if not part or ";" in part:
            continue
        try:
            key, value = [_text(_unescape(text.replace("+", " "))) for text in (key, value)]
        except _Invalid:
            continue
        parameters.setdefault(key, []).append(value)
    return Map(parameters)


OVERLOADS: Final = (
    function("url", "string -> URL", "string_to_url", _url),
    function("isURL", "string -> bool", "is_url_string", is_request),
    method("getScheme", "URL -> string", "url_get_scheme", lambda url: url.scheme),
    method("getHost", "URL -> string", "url_get_host", lambda url: url.host),
    method("getHostname", "URL -> string", "url_get_hostname", lambda url: url.host_and_port()[0]),
    method("getPort", "URL -> string", "url_get_port", lambda url: url.host_and_port()[1]),
    method("getEscapedPath", "URL -> string", "url_get_escaped_path", Location.escaped_path),
    method("getQuery", "URL -> map<string, list<string>>", "url_get_query", _query),
)
