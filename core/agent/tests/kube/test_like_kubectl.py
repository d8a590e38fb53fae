"""Certificates and answers. ``tests/cluster/test_kubectl_table.py`` runs the same table against kubectl."""

import shutil

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.errors import ServerUnavailable
from dragoman.kube.client.rest import KubeClient
from dragoman_hookspecs import DragomanError
from tests.support.client_table import PATHS, ROWS, Row, serving, write_certificates


@pytest.fixture(scope="module")
def certificates(tmp_path_factory):
    return write_certificates(tmp_path_factory.mktemp("certificates"))


@pytest.mark.usefixtures("recwarn")  # urllib3 warns about insecure-skip-tls-verify
@pytest.mark.parametrize("row", ROWS.values(), ids=ROWS)
async def test_the_client_has_the_outcome_in_the_table(row, certificates, tmp_path):
    failure = None
    with serving(row, certificates, tmp_path) as server:
        try:
            async with KubeClient(Access(kubeconfig=tmp_path / "kubeconfig"), timeout=60) as client:
                await client.request(row.method, PATHS[row.method])
        except DragomanError as error:
            failure = error
    assert (failure is None, server.requests) == (row.succeeds, row.requests), failure
    assert row.requests or "certificate" in str(failure)


@pytest.mark.parametrize(("shows", "advice"), [("past", "clock"), ("future", "clock"), ("of-no-usage", "kubeconfig")])
async def test_a_refused_certificate_comes_with_advice(shows, advice, certificates, tmp_path):
    with serving(Row(shows=shows), certificates, tmp_path):
        async with KubeClient(Access(kubeconfig=tmp_path / "kubeconfig"), timeout=60) as client:
            with pytest.raises(ServerUnavailable, match=advice):
                await client.get("/version")


async def test_a_pod_follows_a_rotated_authority_past_a_damaged_file(certificates, tmp_path, monkeypatch):
    (tmp_path / "token").write_text("example")
    with serving(Row(trusts="namesake"), certificates, tmp_path) as server:
        monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "127.0.0.1")
        monkeypatch.setenv("KUBERNETES_SERVICE_PORT", str(server.server_port))
        async with KubeClient(Access(service_account=tmp_path), timeout=60) as client:
            shutil.copy(certificates / "damaged.crt", tmp_path / "ca.crt")
            with pytest.raises(ServerUnavailable, match="CERTIFICATE_VERIFY_FAILED"):
                await client.get("/version")
            shutil.copy(certificates / "root.crt", tmp_path / "ca.crt")
            await client.get("/version")
    assert server.requests == 1
