"""The steps of docs/migrate/migrating-from-multus.md: each command prints what the page shows."""

import json
import re
import signal

import pytest
import yaml

from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until
from tests.cluster.migration.example import DAEMONS, shell, start_example
from tests.docs.tutorial import WORKSPACE, commands, follow

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]


def blocks_by_step():
    page = (WORKSPACE / "docs/migrate/migrating-from-multus.md").read_text("utf-8")
    steps = page.split("\n## Steps\n")[1].partition("\n## ")[0].split("\n### ")[1:]
    assert len(steps) == 7
    return [re.findall(r"```(\w+)\n(.*?)```", step, re.DOTALL) for step in steps]


def edited(text, diff):
    old, new = (line[1:] for line in diff.splitlines())
    assert old in text
    return text.replace(old, new)


def only_pod(cluster, namespace):
    def settled():
        pods = cluster.api.within(namespace).list("Pod")
        return [pod["status"]["phase"] for pod in pods] == ["Running"] and pods[0]

    return until(settled, f"one pod runs in {namespace}")


def address(pod):
    _default, storage = json.loads(pod["metadata"]["annotations"][multus.STATUS])
    return storage["ips"][0]


def assert_web_reaches_db(cluster):
    web, db = only_pod(cluster, "shop"), only_pod(cluster, "bank")
    assert address(web) != address(db)
    cluster.kubectl("exec", "--namespace=shop", web["metadata"]["name"], "--", "ping", "-c1", "-W30", address(db))


def test_the_example_moves_returns_and_outlives_multus_and_whereabouts(cluster, real):
    node = cluster.control_plane
    values = node.disk / "tutorial" / "values.yaml"
    start_example(cluster, real)

    def run(command):
        printed = shell(node, command)
        if command.startswith("helm"):
            namespaces = yaml.safe_load(values.read_text())["multus"]["namespaces"]
            multus.wait_for_policies(cluster.api.within("shop"), convert=bool(namespaces))
        if deleted := re.match(r"kubectl delete daemonset (\S+)", command):
            for name in DAEMONS[deleted[1]]:
                # Killed, Multus leaves its file behind.
                node.parts[name].end(signal.SIGKILL)
        return printed

    [(list_unmoved, _)] = commands(blocks_by_step()[4][-1][1])
    follow(list_unmoved, "bank/db-…\nshop/web-…", run)

    for blocks in blocks_by_step():
        for language, block in blocks:
            if language == "yaml":
                values.write_text(block)
            elif language == "diff":
                values.write_text(edited(values.read_text(), block))
            else:
                for command, shown in commands(block):
                    follow(command, shown, run)
        assert_web_reaches_db(cluster)

    cluster.kubectl("delete", "pods", "--all", "--namespace=shop")
    assert_web_reaches_db(cluster)
