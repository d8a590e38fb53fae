"""During a rollout and a rollback, the last release and this one read each other's NodeReports alike."""

import json
import subprocess
import sys

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.model.causes import devices_not_offered
from dragoman.settings import Settings
from dragoman.status.chain import Pools, diagnose
from dragoman.status.manager_progress import ManagerFacts
from dragoman.status.node_report.causes import device_causes
from dragoman.status.node_report.client import NodeReportClient
from dragoman.status.node_report.report import NodeReportWriter
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.commits import LAST
from tests.compat.releases import each_release
from tests.compat.stored import NETWORKS, RELEASES

pytestmark = pytest.mark.variation

DRIVER = "net.dragoman.dev"
READER = """
import json, sys
from datetime import datetime
import msgspec
from dragoman.cli.cluster_objects import ClusterObjects
from dragoman.cli.cluster_plugins import grouped
from dragoman.cli.status.cluster_overview import overview
from dragoman_kit.causes import NodeCauses, NodeChain

def read(report):
    driver, now = report["spec"]["driver"], datetime.fromisoformat(report["status"]["renewTime"])
    causes = NodeCauses.of(report, driver)
    return {
        "status": overview(ClusterObjects(reports=[report], unreadable=["pods"], read_at=now), driver),
        "plugins": list(grouped([report], driver, now)[0]),
        "chain": NodeChain.of(report["status"]),
        "links": sorted(causes.links),
        "unhealthy": causes.unhealthy,
        "withheld": causes.withheld,
        "absent": list(causes.absent.items()),
    }

sys.stdout.buffer.write(msgspec.json.encode([read(report) for report in json.load(sys.stdin)]))
"""
"""A program for either release that prints what its commands and its kit find in reports."""


def read_with(python, reports):
    command = [python, "-I", "-c", READER]
    return json.loads(
        subprocess.run(command, input=json.dumps(reports).encode(), stdout=subprocess.PIPE, check=True).stdout
    )


async def written_report():
    async with ApiServer() as api, KubeClient(Access(server=api.url)) as client:
        api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}})
        reports = NodeReportClient(client, node="n", driver=DRIVER)
        active, candidate = (NodeReportWriter(reports, SystemClock(), Settings, ("a note",)) for _ in range(2))
        await active.write(
            [ReportedProblem(reason="ClaimFailing", message="it fails", facts=Facts(claim_uid="uid"))],
            device_causes(
                ["eth0"], (), (), (), {"lab": devices_not_offered("no plugin", Facts(reason="PluginMissing"))}
            ),
            diagnose(ManagerFacts(plugins=(), sections={}, in_pod=True), Pools(), Pools()),
        )
        await candidate.write_candidate([ReportedProblem(reason="StartFailed", message="it does not start")])
        return api.list("nodereports")[0]


@each_release(LAST)
async def test_the_release_reads_every_part_of_our_report(released_python):
    report = await written_report()

    [found] = read_with(released_python, [report])

    _forbidden, of_candidate, of_claim = found["status"]["problems"]
    assert (of_candidate["reason"], of_claim["facts"]) == ("StartFailed", {"claimUID": "uid"})
    assert (found["status"]["notes"], found["chain"]["inPod"]) == (["node n: a note"], True)
    assert (found["links"], found["withheld"]["lab"]["reason"]) == (["eth0"], "PluginMissing")
    assert [found] == read_with(sys.executable, [report])


@each_release(LAST)
def test_we_read_the_releases_reports_as_it_does(released_python):
    reports = [stored.one("NodeReport") for stored in (RELEASES[-1], NETWORKS[-1])]

    found = read_with(sys.executable, reports)

    assert all((found[0]["unhealthy"], found[0]["withheld"], found[1]["chain"], found[1]["plugins"]))
    assert found == read_with(released_python, reports)
