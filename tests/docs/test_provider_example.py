"""The example address provider's errors, as the agent reports them."""

import importlib
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from dragoman.plugins.redacting import redacted_errors
from dragoman_hookspecs import Context, DeviceError, RecoverAddresses

SOURCE = Path(__file__).parents[2] / "docs/examples/dragoman-http-ipam/src"
TOKEN = "abcdefghij0123456789abcdefghij0123456789"


class EchoingService(BaseHTTPRequestHandler):
    """Refuses each request with a long page that repeats its token, so that any cut would split one."""

    def do_GET(self):
        self.send_response(403)
        self.end_headers()
        self.wfile.write(f"{self.headers['Authorization'].split()[1]} ".encode() * 200)

    def log_message(self, *_):
        pass


def test_no_part_of_an_echoed_token_is_left_in_the_error(monkeypatch, tmp_path):
    monkeypatch.syspath_prepend(SOURCE)
    example = importlib.import_module("dragoman_http_ipam")
    context = Context(node_name="node-1", driver_name="net.example.com", state_dir=tmp_path, cdi_dir=tmp_path)

    with HTTPServer(("127.0.0.1", 0), EchoingService) as service:
        threading.Thread(target=service.handle_request, daemon=True).start()
        url = f"http://127.0.0.1:{service.server_port}"
        settings = example.ServiceSettings(url=url, cluster_name="test", token=TOKEN)
        with pytest.raises(DeviceError, match="answered 403") as refusal, redacted_errors(settings):
            example.ServiceProvider(context, settings).recover_addresses(RecoverAddresses(leases=()))

    assert TOKEN[:4] not in str(refusal.value)
