"""What a server receives for each kind of kubeconfig user, and how credentials are renewed."""

import asyncio
import base64
import contextlib
import json
import os
import ssl
import subprocess
import sys
import threading
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote_plus

import pytest
import yaml

from dragoman.kube.client.access import Access
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.rest import KubeClient
from dragoman.model.errors import Refused

from .execplugin import kubeconfig

EXEC = "client.authentication.k8s.io/v1"


class Handler(BaseHTTPRequestHandler):
    def date_time_string(self, timestamp=None):
        return self.server.date

    def do_GET(self):
        self.server.seen.append(self.headers)
        authorization = self.headers["Authorization"]
        self.send_response(302 if self.path == "/moved" else 401 if authorization in self.server.revoked else 200)
        self.send_header("Location", "/")
        self.end_headers()
        self.wfile.write(f"{authorization}".encode())


class OidcIssuer(BaseHTTPRequestHandler):
    """Follows RFC 6749 strictly. The server's ``client`` is where it must be named, its ID and its secret."""

    def do_GET(self):
        self.server.seen.append(self.path)
        self.answer({"token_endpoint": f"{self.server.url}/token"})

    def do_POST(self):
        self.server.seen.append(self.path)
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode(), keep_blank_values=True))
        named = []
        if header := self.headers["Authorization"]:
            parts = base64.b64decode(header.removeprefix("Basic ")).decode().split(":")
            named.append(("header", *map(unquote_plus, parts)))
        if "client_id" in form:
            named.append(("form", form["client_id"], form.get("client_secret")))

        if len(named) > 1:
            self.answer({"error": "invalid_request"}, status=400)
        elif named != [self.server.client]:
            self.answer({"error": "invalid_client"}, status=401)
        elif (form["grant_type"], form["refresh_token"]) == ("refresh_token", "old"):
            self.answer({"access_token": "unused", "id_token": "new.e30.c", "refresh_token": "new"})
        else:
            self.answer({"error": "invalid_grant"}, status=400)

    def answer(self, body, status=200):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


@contextlib.contextmanager
def serving(tls=None, handler=Handler):
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        server.seen, server.revoked = [], set()
        server.date = ""
        server.client = ("header", "cli", "")
        server.url = f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield server
        finally:
            server.shutdown()


@pytest.fixture
def echo():
    """A server that answers with the Authorization header."""
    with serving() as server:
        yield server


@pytest.fixture
def tls(tmp_path):
    """A server context. ca.crt and tls.key are its self-signed identity, which it also accepts from clients."""
    command = "openssl req -x509 -newkey ed25519 -nodes -keyout tls.key -out ca.crt -subj /CN=test -addext"
    subprocess.run([*command.split(), "subjectAltName=IP:127.0.0.1"], cwd=tmp_path, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "ca.crt", tmp_path / "tls.key")
    context.load_verify_locations(tmp_path / "ca.crt")
    return context


def write_config(folder, server, user, cluster=(), name="x"):
    config = {
        "current-context": name,
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "clusters": [{"name": name, "cluster": {"server": server.url, **dict(cluster)}}],
        "users": [{"name": name, "user": user}],
    }
    (folder / name).write_text(json.dumps(config))
    return folder / name


def connect(*args):
    return KubeClient(Access(kubeconfig=write_config(*args)), timeout=60)


def plugin(folder, **status):
    """Return a user whose plugin appends its input to the file "runs"."""
    (folder / "output").write_text(json.dumps({"apiVersion": EXEC, "kind": "ExecCredential", "status": status}))
    (folder / "plugin").write_text('#!/bin/sh\ncd "$DIR"; echo "$KUBERNETES_EXEC_INFO" >> runs; cat output')
    (folder / "plugin").chmod(0o755)
    env = [{"name": "DIR", "value": str(folder)}]
    return {"exec": {"apiVersion": EXEC, "command": "./plugin", "args": None, "env": env, "provideClusterInfo": True}}


async def test_a_token_file_is_trimmed_preferred_and_read_again_after_a_401(echo, tmp_path):
    (tmp_path / "token").write_text("first\n")
    async with connect(tmp_path, echo, {"tokenFile": "token", "token": "inline"}) as client:
        assert await client.get("/") == b"Bearer first"
        (tmp_path / "token").write_text("second\r\n")
        echo.revoked.add("Bearer first")
        assert await client.get("/") == b"Bearer second"


async def test_an_exec_plugin_runs_once_more_for_many_rejected_requests(echo, tmp_path):
    async with connect(tmp_path, echo, plugin(tmp_path, token="first")) as client:
        plugin(tmp_path, token="second")
        assert await client.get("/") == b"Bearer first"
        echo.revoked.add("Bearer first")
        assert await asyncio.gather(*(client.get("/") for _ in range(4))) == [b"Bearer second"] * 4
    runs = [json.loads(line) for line in (tmp_path / "runs").read_text().splitlines()]
    assert [run["spec"]["cluster"]["server"] for run in runs] == [echo.url] * 2


async def test_expired_credentials_are_renewed_and_kept_while_that_fails(echo, tmp_path):
    expired = {"expirationTimestamp": "2001-01-01T00:00:00Z"}
    async with connect(tmp_path, echo, plugin(tmp_path, token="first", **expired)) as client:
        plugin(tmp_path, token="second", **expired)
        assert await client.get("/") == b"Bearer second"
        plugin(tmp_path)
        assert await client.get("/") == b"Bearer second"
        echo.revoked.add("Bearer second")
        with pytest.raises(ServerUnavailable, match=r"cannot be renewed: .* neither a token"):
            await client.get("/")


async def test_a_401_is_explained_without_the_token_that_the_server_echoed(echo, tmp_path):
    echo.revoked.add("Bearer s3cr3t-value")
    async with connect(tmp_path, echo, {"token": "s3cr3t-value"}) as client:
        with pytest.raises(ApiError, match=r"401: Bearer \[redacted\] .* bound to a Node"):
            await client.get("/")
    assert len(echo.seen) == 1


async def test_a_redirect_is_not_followed(echo, tmp_path):
    async with connect(tmp_path, echo, {"token": "t"}) as client:
        with pytest.raises(ApiError, match="answered 302"):
            await client.get("/moved")
    assert len(echo.seen) == 1


@pytest.mark.variation
def test_an_exec_plugin_may_prompt_on_a_terminal_while_the_output_is_piped(echo, tmp_path):
    config = write_config(tmp_path, echo, plugin(tmp_path, token="t"))
    program = "import sys\nfrom dragoman.kube.client import access\n"
    program += "from dragoman.kube import blocking_client\n"
    program += "with blocking_client.connected(access.Access(kubeconfig=sys.argv[1]), manager=''): print('connected')"
    controller, terminal = os.openpty()
    try:
        output = subprocess.check_output([sys.executable, "-c", program, config], stdin=terminal, stderr=terminal)
    finally:
        os.close(controller)
        os.close(terminal)
    assert (output, json.loads((tmp_path / "runs").read_text())["spec"]["interactive"]) == (b"connected\n", True)


@pytest.mark.variation
def test_an_exec_plugin_that_fails_on_a_terminal_is_named_after_its_own_message(tmp_path):
    config = kubeconfig(tmp_path, "echo the session has expired >&2; exit 1")
    command = [sys.executable, "-m", "dragoman", "uninstall", "cluster", f"--kubeconfig={config}"]
    controller, terminal = os.openpty()
    shown = b""
    with subprocess.Popen(command, stdin=terminal, stdout=terminal, stderr=terminal) as process:
        os.close(terminal)
        # Reading fails once the command has closed the terminal.
        with contextlib.suppress(OSError):
            while chunk := os.read(controller, 4096):
                shown += chunk
    os.close(controller)

    first, second = shown.decode().splitlines()[-2:]
    assert (process.returncode, first) == (1, "the session has expired")
    assert "exec plugin sh failed" in second


@pytest.mark.parametrize(
    "spell",
    [
        lambda config: yaml.safe_dump(config).encode() + b"---\n",
        lambda config: yaml.safe_dump_all([config, {"current-context": "other"}], explicit_start=True).encode(),
        lambda config: json.dumps(config, indent="\t").encode(),
        lambda config: json.dumps(config, indent="\t").encode("utf-8-sig"),
        lambda config: yaml.safe_dump(config).encode("utf-16"),
    ],
    ids=["ends in a separator", "two documents", "tabs", "tabs and a byte order mark", "UTF-16"],
)
async def test_a_kubeconfig_may_have_any_spelling_that_kubectl_accepts(spell, echo, tmp_path):
    file = write_config(tmp_path, echo, {"token": "t"})
    file.write_bytes(spell(yaml.safe_load(file.read_text())))
    async with KubeClient(Access(kubeconfig=file)) as client:
        assert await client.get("/") == b"Bearer t"


def expired_login(issuer):
    token = "a." + base64.urlsafe_b64encode(b'{"exp": 1}').decode().rstrip("=") + ".c"
    return {"idp-issuer-url": issuer.url, "client-id": "cli", "id-token": token, "refresh-token": "old"}


@pytest.mark.parametrize("trusted_by", ["system", "file", "data"])
async def test_an_expired_oidc_token_is_renewed_and_nothing_else_is_saved(echo, tls, tmp_path, monkeypatch, trusted_by):
    authority = tmp_path / "ca.crt"
    with serving(tls, OidcIssuer) as issuer:
        login = expired_login(issuer)
        match trusted_by:
            case "system":
                monkeypatch.setenv("SSL_CERT_FILE", str(authority))
            case "file":
                login["idp-certificate-authority"] = str(authority)
            case "data":
                login["idp-certificate-authority-data"] = base64.b64encode(authority.read_bytes()).decode()
        file = write_config(tmp_path, echo, {"auth-provider": {"name": "oidc", "config": login}})
        async with KubeClient(Access(kubeconfig=file)) as client:
            assert await client.get("/") == b"Bearer new.e30.c"

    saved = yaml.safe_load(file.read_text())["users"][0]["user"]["auth-provider"]["config"]
    assert saved == login | {"id-token": "new.e30.c", "refresh-token": "new"}


@pytest.mark.parametrize(
    ("place", "secret", "requests"), [("header", "a+b:c%d", 1), ("form", "a+b:c%d", 2), ("form", None, 2)]
)
async def test_an_oidc_client_is_named_in_the_header_or_else_in_the_form(echo, tls, tmp_path, place, secret, requests):
    with serving(tls, OidcIssuer) as issuer:
        issuer.client = (place, "cli", secret)
        login = expired_login(issuer) | {"idp-certificate-authority": str(tmp_path / "ca.crt"), "client-secret": secret}
        async with connect(tmp_path, echo, {"auth-provider": {"name": "oidc", "config": login}}) as client:
            assert await client.get("/") == b"Bearer new.e30.c"
    assert issuer.seen.count("/token") == requests


@pytest.mark.parametrize("empty", [{}, {"idp-certificate-authority": ""}, {"idp-certificate-authority-data": ""}])
async def test_an_oidc_issuer_with_an_unknown_certificate_gets_no_request(echo, tls, tmp_path, empty):
    with serving(tls, OidcIssuer) as issuer:
        user = {"auth-provider": {"name": "oidc", "config": expired_login(issuer) | empty}}
        with pytest.raises(Refused, match=r"issuer's certificate cannot be verified \(self.signed.*idp-certificate"):
            async with connect(tmp_path, echo, user):
                pass
    assert issuer.seen == []


@pytest.fixture
def handmade_tls(tmp_path):
    """A server context whose authority, ca.crt, has no keyUsage, like most that are created with openssl by hand."""
    new = "openssl req -x509 -newkey ed25519 -nodes"
    for command in (
        f"{new} -keyout ca.key -out ca.crt -subj /CN=authority",
        f"{new} -keyout tls.key -out tls.crt -subj /CN=issuer -CA ca.crt -CAkey ca.key "
        "-addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1",
    ):
        subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "tls.crt", tmp_path / "tls.key")
    return context


async def test_an_oidc_issuer_may_have_an_authority_that_only_lenient_checking_accepts(echo, handmade_tls, tmp_path):
    with serving(handmade_tls, OidcIssuer) as issuer:
        login = expired_login(issuer) | {"idp-certificate-authority": str(tmp_path / "ca.crt")}
        async with connect(tmp_path, echo, {"auth-provider": {"name": "oidc", "config": login}}) as client:
            assert await client.get("/") == b"Bearer new.e30.c"


@pytest.mark.parametrize(
    ("change", "why"),
    [
        ({"refresh-token": "revoked"}, "the OIDC issuer answered with status 40[01]; log in again"),
        ({"refresh-token": ""}, "has no refresh-token; log in again"),
        ({"idp-issuer-url": "http://127.0.0.1:1"}, "must begin with https://"),
        ({"idp-certificate-authority": "missing.crt"}, "idp-certificate-authority cannot be read"),
    ],
)
async def test_an_oidc_token_that_cannot_be_renewed_is_reported(echo, tls, tmp_path, change, why):
    with serving(tls, OidcIssuer) as issuer:
        login = expired_login(issuer) | {"idp-certificate-authority": str(tmp_path / "ca.crt")} | change
        with pytest.raises(Refused, match=why):
            async with connect(tmp_path, echo, {"auth-provider": {"name": "oidc", "config": login}}):
                pass


async def test_skipping_verification_prints_no_python_warning(tls, tmp_path, recwarn):
    with serving(tls) as server:
        async with connect(tmp_path, server, {"token": "t"}, {"insecure-skip-tls-verify": True}) as client:
            assert await client.get("/") == b"Bearer t"
    assert [warning for warning in recwarn if "HTTPS" in str(warning.message)] == []


async def test_impersonation_becomes_headers(echo, tmp_path):
    user = {"as": "žofie", "as-uid": "7", "as-groups": ["a", "b"], "as-user-extra": {"example.com/team": ["net"]}}
    async with connect(tmp_path, echo, user) as client:
        await client.get("/")
    (headers,) = echo.seen
    assert headers["Impersonate-User"].encode("latin-1") == "žofie".encode()
    assert headers.get_all("Impersonate-Group") == ["a", "b"]
    assert (headers["Impersonate-Uid"], headers["Impersonate-Extra-example.com%2Fteam"]) == ("7", "net")


async def test_the_first_file_with_content_chooses_the_context(echo, tmp_path, monkeypatch):
    (tmp_path / "comments").write_text("# No cluster yet.\n")
    files = [
        tmp_path / "absent",
        tmp_path / "comments",
        os.devnull,
        *(write_config(tmp_path, echo, {"token": name}, name=name) for name in "ab"),
    ]
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    monkeypatch.setenv("KUBECONFIG", ":".join(map(str, files)))
    async with KubeClient(Access()) as first, KubeClient(Access(context="b")) as second:
        assert (await first.get("/"), await second.get("/")) == (b"Bearer a", b"Bearer b")


async def test_a_kubeconfig_may_be_a_pipe(echo, tmp_path):
    reader, writer = os.pipe()
    os.write(writer, write_config(tmp_path, echo, {"token": "t"}).read_bytes())
    os.close(writer)
    async with KubeClient(Access(kubeconfig=f"/dev/fd/{reader}")) as client:
        os.close(reader)
        assert await client.get("/") == b"Bearer t"


async def test_a_legacy_oidc_provider_supplies_its_id_token(echo, tmp_path):
    async with connect(
        tmp_path, echo, {"auth-provider": {"name": "oidc", "config": {"id-token": "a.e30.c"}}}
    ) as client:
        assert await client.get("/") == b"Bearer a.e30.c"


async def test_loopback_is_proxied_only_by_proxy_url(echo, tmp_path, monkeypatch):
    with serving() as proxy:
        monkeypatch.setenv("HTTP_PROXY", proxy.url)
        for no_proxy, cluster in (("a.test", {}), ("*", {"proxy-url": proxy.url.replace("//", "//me:p%40ss@")})):
            monkeypatch.setenv("NO_PROXY", no_proxy)
            async with connect(tmp_path, echo, {}, cluster) as client:
                await client.get("/")
    assert len(echo.seen) == 1
    assert [each["Proxy-Authorization"] for each in proxy.seen] == [f"Basic {base64.b64encode(b'me:p@ss').decode()}"]


async def test_a_pod_uses_its_service_account(tls, tmp_path, monkeypatch):
    (tmp_path / "token").write_text("of-the-pod\n")
    with serving(tls) as server:
        monkeypatch.setenv("KUBECONFIG", str(write_config(tmp_path, server, {"token": "ignored"})))
        monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
        monkeypatch.setenv("KUBERNETES_SERVICE_PORT", str(server.server_port))
        async with KubeClient(Access(service_account=tmp_path)) as client:
            assert await client.get("/") == b"Bearer of-the-pod"


async def test_client_certificates_come_from_files_data_or_a_plugin(tls, tmp_path):
    tls.verify_mode = ssl.CERT_REQUIRED
    certificate, key = ((tmp_path / name).read_text() for name in ("ca.crt", "tls.key"))
    mixed = {"client-certificate": "ca.crt", "client-key-data": base64.b64encode(key.encode()).decode()}
    with serving(tls) as server:
        for user in (mixed, plugin(tmp_path, clientCertificateData=certificate, clientKeyData=key)):
            async with connect(tmp_path, server, user, {"certificate-authority": "ca.crt"}) as client:
                await client.get("/")
        async with connect(tmp_path, server, mixed) as client:
            with pytest.raises(ServerUnavailable, match="CERTIFICATE_VERIFY_FAILED"):
                await client.get("/")
    assert len(server.seen) == 2


@pytest.mark.parametrize(
    ("date", "time"), [("Sun, 06 Nov 1994 08:49:37 GMT", datetime(1994, 11, 6, 8, 49, 37, tzinfo=UTC)), ("soon", None)]
)
async def test_the_servers_time_is_the_date_of_its_answer(echo, tmp_path, date, time):
    echo.date = date
    async with connect(tmp_path, echo, {}) as client:
        await client.get("/")
    assert client.server_time == time
