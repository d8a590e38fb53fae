"""A small address service, for the tests and the sandbox. Change it to answer as yours does."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit

TOKEN = "fake-service-token"
SOURCES = {"office": [f"192.0.2.{host}/24" for host in range(10, 15)]}


class Handler(BaseHTTPRequestHandler):
    def parse_request(self):
        if not super().parse_request():
            return False
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.headers.get("Authorization") != f"Bearer {TOKEN}":
            self.answer(401, "not logged in")
            return False
        return True

    def do_GET(self):
        (owner,) = parse_qs(urlsplit(self.path).query)["owner"]
        self.answer(200, [lease for lease in self.server.leases.values() if lease["owner"] == owner])

    def do_PUT(self):
        leases, lease_id, wanted = self.server.leases, self.path.removeprefix("/leases/"), json.loads(self.body)
        taken = {lease["address"] for lease in leases.values()}
        if lease_id in leases:
            self.answer(200, leases[lease_id])
        elif wanted["source"] not in SOURCES:
            self.answer(404, "no such subnet")
        elif free := [address for address in SOURCES[wanted["source"]] if address not in taken]:
            leases[lease_id] = {"id": lease_id, "owner": wanted["owner"], "address": free[0]}
            self.answer(201, leases[lease_id])
        else:
            self.answer(409, "the subnet is full")

    def do_DELETE(self):
        self.answer(200, self.server.leases.pop(self.path.removeprefix("/leases/"), None))

    def answer(self, status, content):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(content).encode())


class Service(HTTPServer):
    """Serves one request at a time, so no two leases get the same address."""

    def __init__(self, port=0):
        super().__init__(("127.0.0.1", port), Handler)
        self.leases = {}
        self.url = f"http://127.0.0.1:{self.server_port}"


if __name__ == "__main__":
    Service(8700).serve_forever()
