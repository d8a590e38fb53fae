"""Errors of unusable kubeconfigs, and what a connection imports."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.configuration import open_transport
from dragoman.model.errors import Refused

SECRET = "s3cr3t-value"
PROGRAM = """
import asyncio, sys
from dragoman.kube.client.access import Access
from dragoman.kube.client.configuration import open_transport
asyncio.run(open_transport(Access(kubeconfig=sys.argv[1]), connections=1)).close()
print(*sys.modules)
"""


@pytest.mark.variation
def test_the_typed_models_of_the_official_client_are_not_imported(tmp_path):
    (tmp_path / "config").write_text(kubeconfig())
    imported = set(subprocess.check_output([sys.executable, "-c", PROGRAM, tmp_path / "config"], text=True).split())
    assert "kubernetes.client.rest" in imported
    assert not [name for name in imported if name.startswith(("kubernetes.client.models.", "kubernetes.client.api."))]


def kubeconfig(user: str = "{token: t}", server: str = '"http://127.0.0.1:1"') -> str:
    return (
        f"{{current-context: x, clusters: [{{name: c, cluster: {{server: {server}}}}}], "
        f"contexts: [{{name: x, context: {{cluster: c, user: u}}}}], users: [{{name: u, user: {user}}}]}}"
    )


def exec_plugin(script: str, arguments: str = "") -> str:
    return (
        "{exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: sh, "
        f"args: [-c, '{script}', {arguments}]}}}}"
    )


async def refusal(folder: Path, text: str | bytes) -> str:
    """Say why there is no access with a kubeconfig."""
    file = folder / "kubeconfig"
    file.write_bytes(text.encode() if isinstance(text, str) else text)
    with pytest.raises(Refused) as refused:
        await open_transport(Access(kubeconfig=file), connections=1)
    assert str(refused.value).startswith("no access to a Kubernetes API server: ")
    assert str(refused.value).endswith(f": check {file}")
    return str(refused.value)


@pytest.mark.parametrize(
    "text",
    [
        "{",
        "[1]",
        b"\x8c\xff",
        kubeconfig(server="5"),
        kubeconfig(server='"https://127.0.0.1:1", insecure-skip-tls-verify: "false"'),
        kubeconfig(user="[t]"),
        kubeconfig(user="{exec: sh}"),
    ],
    ids=["cut off", "list", "binary", "server is a number", "quoted boolean", "user is a list", "exec is text"],
)
async def test_a_kubeconfig_of_the_wrong_shape_is_refused_as_such(text: str | bytes, tmp_path: Path) -> None:
    assert "the kubeconfig cannot be read: " in await refusal(tmp_path, text)


@pytest.mark.parametrize(
    ("script", "why"),
    [
        ("echo token expired >&2; exit 3", "exec plugin sh exited with 3. token expired"),
        ("echo hello", "exec plugin sh printed no ExecCredential"),
    ],
)
async def test_a_failed_exec_plugin_does_not_fall_back_to_anonymous_access(
    script: str, why: str, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    assert why in await refusal(tmp_path, kubeconfig(exec_plugin(script)))
    assert not caplog.records


@pytest.mark.parametrize(
    ("arguments", "shown"),
    [
        ("--profile, dev", "--profile dev"),
        (f"--client-secret, {SECRET}", "--client-secret [redacted]"),
        (f"--client-secret={SECRET}", "--client-secret=[redacted]"),
        (f"--client-secret, --{SECRET}", "--client-secret [redacted]"),
    ],
)
async def test_a_login_hint_keeps_the_names_of_options_and_hides_their_values(arguments, shown, tmp_path):
    plugin = exec_plugin('echo run login "$@" >&2; exit 1', f"sh, {arguments}")
    assert f"run login {shown}: " in await refusal(tmp_path, kubeconfig(plugin))


@pytest.mark.parametrize(
    ("names", "ending"),
    [
        ([], ""),
        (["test", "dev"], " (it has 'dev', 'test')"),
        (["a", "b", "c", "d", "production"], " (it has 'production', 'a', 'b' and 2 more)"),
    ],
)
async def test_an_unknown_context_is_refused_with_the_known_ones_and_the_most_similar_first(names, ending, tmp_path):
    contexts = [{"name": name, "context": {"cluster": "c"}} for name in names]
    message = await refusal(tmp_path, json.dumps({"current-context": "prodution", "contexts": contexts}))
    assert f"the kubeconfig has no context 'prodution'{ending}: " in message


async def test_a_server_without_a_scheme_is_refused(tmp_path: Path) -> None:
    assert "address 'example.com' is not a valid" in await refusal(tmp_path, kubeconfig(server="example.com"))


@pytest.mark.parametrize("name", ["absent", "loop"])
async def test_a_kubeconfig_that_cannot_be_opened_is_named(name: str, tmp_path: Path) -> None:
    file = tmp_path / name
    (tmp_path / "loop").symlink_to("loop")
    with pytest.raises(Refused, match=rf"{file} cannot be read: .*: check {file}$"):
        await open_transport(Access(kubeconfig=file), connections=1)


async def test_a_missing_file_in_the_environment_is_named(tmp_path, monkeypatch):
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))
    with pytest.raises(Refused, match="absent cannot be read: No such file or directory: check KUBECONFIG"):
        await open_transport(Access(), connections=1)


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (kubeconfig(f'{{token: "{SECRET}\\nmore"}}'), "must be one line of ASCII"),
        (kubeconfig(f"{{token: [{SECRET}]}}"), "Expected `str`"),
        (kubeconfig(f"{{token: *{SECRET}}}"), "not valid YAML"),
        (kubeconfig(f'{{token: "{SECRET}}}'), "not valid YAML"),
        (kubeconfig("{tokenFile: /dev/null}"), "token file /dev/null is empty"),
        (kubeconfig(f"{{tokenFile: {SECRET * 8}}}"), "token file cannot be read"),
        (kubeconfig(f"{{client-certificate-data: {SECRET}}}", '"https://127.0.0.1:1"'), "not base64"),
        (kubeconfig(f"{{auth-provider: {{name: oidc, config: {{client-secret: {SECRET}}}}}}}"), "auth-provider"),
        (kubeconfig(exec_plugin(f"echo {SECRET}")), "printed no ExecCredential"),
        (kubeconfig(exec_plugin(f"echo bad token {SECRET * 3} >&2; exit 1")), "bad token [redacted]"),
        (kubeconfig(server=f'"http://me:{SECRET}@127.0.0.1:x"'), "the server's address '127.0.0.1:x'"),
        (kubeconfig(server=f'"http://127.0.0.1:1", proxy-url: "ftp://me:{SECRET}@p"'), "the proxy's address 'p'"),
        (kubeconfig(f"{{token: {SECRET}, as-groups: [a]}}"), "need a user name"),
        (kubeconfig(f'{{token: {SECRET}, as: "a\\nb"}}'), "control character"),
    ],
)
async def test_an_error_names_the_cause_and_never_the_credential(text, why, tmp_path):
    message = await refusal(tmp_path, text)
    assert why in message
    assert SECRET not in message
