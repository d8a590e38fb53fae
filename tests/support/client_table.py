"""Certificates and answers of a server, with what a client makes of each. It runs against ours and against kubectl."""

import contextlib
import json
import ssl
import threading
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from tests.support.certificates import AUTHORITY, issue

PATHS = {"GET": "/version", "POST": "/api/v1/namespaces"}
CLOSE = "close the connection"
_BODY = b'{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}, "gitVersion": "v1.37.0"}'
"""It passes for the answer of both paths."""


@dataclass(frozen=True, kw_only=True)
class Row:
    """``trusts`` and ``shows`` name certificates. ``answers`` come before a 200: a status, and perhaps Retry-After."""

    trusts: str = "root"
    shows: str = "of-root"
    options: tuple[tuple[str, object], ...] = ()
    method: str = "GET"
    answers: tuple[str, ...] = ()
    succeeds: bool = True
    requests: int = 1


def _refused(**fields):
    return Row(**fields, succeeds=False, requests=0)


ROWS = {
    "a root": Row(),
    "an intermediate alone": Row(trusts="intermediate", shows="of-intermediate"),
    "an intermediate, and the server shows all": Row(trusts="intermediate", shows="of-intermediate intermediate root"),
    "a root, and the server shows the intermediate": Row(shows="of-intermediate intermediate"),
    "the server's own certificate": Row(trusts="of-root"),
    "an authority without keyUsage": Row(trusts="no-usage", shows="of-no-usage"),
    "an authority without key identifiers": Row(trusts="no-identifiers", shows="of-no-identifiers"),
    "two authorities of one name": Row(trusts="namesake root"),
    "a bundle with an expired authority": Row(trusts="expired root"),
    "a bundle with comments and a damaged certificate": Row(trusts="comment damaged root comment"),
    "tls-server-name": Row(shows="other-name", options=(("tls-server-name", "api.example.com"),)),
    "insecure-skip-tls-verify": Row(trusts="", options=(("insecure-skip-tls-verify", True),)),
    "only the system's authorities": _refused(trusts=""),
    "a file without a certificate": _refused(trusts="comment"),
    "a foreign authority": _refused(trusts="no-usage", shows="of-root root"),
    "a foreign authority of the same name": _refused(trusts="namesake"),
    "a sibling of the intermediate": _refused(trusts="intermediate", shows="of-root root"),
    "a missing intermediate": _refused(shows="of-intermediate"),
    "an issuer that is no authority": _refused(trusts="of-root", shows="of-server"),
    "an expired authority": _refused(trusts="expired", shows="of-expired"),
    "an expired server": _refused(shows="past"),
    "a server that is not valid yet": _refused(shows="future"),
    "another name": _refused(shows="other-name"),
    "only a common name": _refused(shows="common-name", options=(("tls-server-name", "common-name"),)),
    "a client's certificate": _refused(shows="client"),
    "429 with Retry-After": Row(answers=("429 1",), requests=2),
    "429 ten times": Row(answers=("429 0",) * 10, requests=11),
    "429 eleven times": Row(answers=("429 0",) * 11, succeeds=False, requests=11),
    "429 for a write": Row(method="POST", answers=("429 0",), requests=2),
    "429 alone": Row(answers=("429",), succeeds=False),
    "429 with a date": Row(answers=("429 Sun, 06 Nov 1994 08:49:37 GMT",), succeeds=False),
    "5xx with Retry-After": Row(answers=("500 0", "503 0", "504 0"), requests=4),
    "5xx with Retry-After for a write": Row(method="POST", answers=("503 0",), requests=2),
    "503 alone": Row(answers=("503",), succeeds=False),
    "401": Row(answers=("401",), succeeds=False),
    "403 with Retry-After": Row(answers=("403 0",), succeeds=False),
    "no answer to a read": Row(answers=(CLOSE,), requests=2),
    "no answer to a write": Row(method="POST", answers=(CLOSE,), succeeds=False),
}


def write_certificates(folder):
    """Write those that the rows name, and return the folder."""
    server = "subjectAltName = IP:127.0.0.1"
    no_identifiers = "\nsubjectKeyIdentifier = none\nauthorityKeyIdentifier = none"
    issue(folder, "root", "root", AUTHORITY)
    issue(folder, "namesake", "namesake", AUTHORITY, subject="root")
    issue(folder, "intermediate", "root", AUTHORITY)
    issue(folder, "expired", "root", AUTHORITY, years=(2000, 2001))
    issue(folder, "no-usage", "no-usage", "basicConstraints = CA:TRUE")
    issue(folder, "no-identifiers", "no-identifiers", AUTHORITY + no_identifiers)
    for issuer in ("root", "intermediate", "expired", "no-usage"):
        issue(folder, f"of-{issuer}", issuer, server)
    issue(folder, "of-no-identifiers", "no-identifiers", server + no_identifiers)
    issue(folder, "of-server", "of-root", server)
    issue(folder, "past", "root", server, years=(2000, 2001))
    issue(folder, "future", "root", server, years=(2098, 2099))
    issue(folder, "other-name", "root", "subjectAltName = DNS:api.example.com")
    issue(folder, "common-name", "root", "extendedKeyUsage = serverAuth")
    issue(folder, "client", "root", f"{server}\nextendedKeyUsage = clientAuth")
    (folder / "comment.crt").write_text("# Zürich\r\n")
    (folder / "damaged.crt").write_text("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")
    return folder


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = "404"
        if self.path.startswith(PATHS[self.command]):
            self.server.requests += 1
            answer = next(self.server.answers, "200")
        if answer == CLOSE:
            return
        status, _, retry_after = answer.partition(" ")
        self.send_response(int(status))
        if retry_after:
            self.send_header("Retry-After", retry_after)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(_BODY)))
        self.end_headers()
        self.wfile.write(_BODY)

    def do_POST(self):
        self.do_GET()


@contextlib.contextmanager
def serving(row, certificates, folder):
    """Yield a server that counts its ``requests``. ``folder`` gets a ``kubeconfig`` and a ``ca.crt`` for it."""
    for file, names in (("ca.crt", row.trusts), ("server.crt", row.shows)):
        (folder / file).write_bytes(b"".join((certificates / f"{name}.crt").read_bytes() for name in names.split()))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.crt", certificates / f"{row.shows.split()[0]}.key")
    with ThreadingHTTPServer(("127.0.0.1", 0), _Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.answers = iter(row.answers)
        server.requests = 0
        (folder / "kubeconfig").write_text(_kubeconfig(row, server.server_port))
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield server
        finally:
            server.shutdown()


def _kubeconfig(row, port):
    cluster = {"server": f"https://127.0.0.1:{port}", **dict(row.options)}
    if row.trusts:
        cluster["certificate-authority"] = "ca.crt"
    config = {
        "current-context": "x",
        "contexts": [{"name": "x", "context": {"cluster": "x", "user": "x"}}],
        "clusters": [{"name": "x", "cluster": cluster}],
        "users": [{"name": "x", "user": {"token": "example"}}],
    }
    return json.dumps(config)
