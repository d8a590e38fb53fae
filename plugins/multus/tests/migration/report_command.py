"""Runs ``multus report`` on a cluster that answers from a table."""

import contextlib
import json
from urllib.parse import parse_qs, urlsplit

from click.testing import CliRunner

from dragoman_hookspecs import ApiRefused
from dragoman_multus._command import command


class Cluster:
    """Serves ``collections`` by their plural; a number is the status of a refusal."""

    def __init__(self, collections):
        self._collections = collections

    def get(self, path):
        if "limit=" in path:
            return {"items": self.list(path)}
        return {"resources": [{"name": name} for name in self._collections if name != "nodepools"]}

    def list(self, path):
        url = urlsplit(path)
        *scope, plural = url.path.partition("/namespaces/")[2].split("/") if "/namespaces/" in path else [url.path]
        found = self._collections.get(plural.rpartition("/")[2], 404)
        if isinstance(found, int):
            raise ApiRefused("refused", status=found)
        for selector in parse_qs(url.query).get("fieldSelector", ()):
            section, key, value = selector.replace("=", ".").split(".", 2)
            found = [each for each in found if each[section][key] == value]
        return [each for each in found if scope in ([], [each["metadata"].get("namespace")])]


def run(*arguments, definitions=(), **collections):
    named = {key.replace("_", "-"): value for key, value in collections.items()}
    cluster = Cluster({"network-attachment-definitions": definitions} | named)
    group = command(lambda *_: contextlib.nullcontext(cluster))
    return CliRunner().invoke(group, ["convert", *arguments], catch_exceptions=False, env={"COLUMNS": "80"})


def report(*arguments, **collections):
    return json.loads(run("-o", "json", *arguments, **collections).stdout)


def programs(*arguments, **collections):
    return [row for row in report(*arguments, **collections) if "program" in row]
