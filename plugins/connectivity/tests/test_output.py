"""The report as text, as JSON and as a page in a browser."""

import functools
import json
import os
import re
import shutil
import subprocess
from dataclasses import replace
from html import unescape
from html.parser import HTMLParser

import pytest

from dragoman_connectivity import _html, _output
from dragoman_connectivity._model import Node
from plugins.connectivity.tests.wire import GATEWAY, across, fault, node, nodes, report, silent, small, touching, works

HOSTILE = '</title></style><img src=x id="injected">"\'&amp;\x1b[2J ü'


@functools.cache
def large():
    rack = {f"node-{each}" for each in range(161, 201)}
    trunk = fault(small, across(rack))
    return report(nodes(200), lambda path: silent(path) if "node-77" in path.ends else trunk(path))


def test_a_healthy_network_is_one_sentence_its_limits_and_a_row_for_each_node():
    first, limits, rows = _output.text(report(nodes(3)), "table").split("\n\n")
    assert " ".join(first.split()) == (
        f"default/storage works: 3 nodes reach each other and the gateway {GATEWAY} over IPv4 and IPv6, "
        "with packets of 9000 bytes."
    )
    assert limits == "Not tested: a limit of MACs on a port, duplicated frames and loss that hits only TCP."
    assert [row.split()[0] for row in rows.splitlines() if "2/2 ok" in row] == ["node-1", "node-2", "node-3"]


@pytest.mark.variation
def test_a_large_cluster_fits_a_screen_with_the_worst_node_first():
    lines = _output.text(large(), "table").splitlines()
    assert len(lines) < 40
    assert next(each for each in lines if each.startswith("node-")).startswith("node-77 ")


def test_a_node_without_a_probe_is_a_gap_and_no_fault():
    found = report(nodes(2))
    found = replace(found, nodes=[*found.nodes, Node(name="node-3", problem="the node is not ready")])
    data = json.loads(_output.text(found, "json"))
    assert (found.exit_code, data["works"], data["findings"]) == (4, False, [])
    assert data["notTested"] == ["node-3: the node is not ready"]
    assert "node-3: the node is not ready" in _html.page(found)


def test_names_cannot_drive_the_terminal_or_add_markup():
    found = report([*nodes(20), node(21, name=HOSTILE)], fault(silent, touching(HOSTILE)), name=HOSTILE)
    assert "\x1b" not in _output.text(found, "table")
    page = _html.page(found)
    assert page.isascii()
    tags, texts, parser = [], [], HTMLParser()
    parser.handle_starttag = lambda tag, attributes: tags.extend([tag, *dict(attributes)])
    parser.handle_data = texts.append
    parser.feed(page)
    assert not {"img", "src", "id"} & set(tags)
    assert "\x1b" not in page
    assert HOSTILE.replace("\x1b", r"\x1b") in texts


def test_a_cell_shows_two_faults_with_loss_and_round_trip_time():
    found = report(nodes(3), fault(lambda path: works(path, lost=300, largest=1500), across({"node-3"})))
    cell = re.search(r'<td title="node-1 to node-3.*?</td>', _html.page(found), re.DOTALL)[0]
    assert re.findall(r">([^<]+)<", cell) == ["L", "M", "30 %", "0.25 ms"]


MEASURE = """<iframe src="page.html" width="1300" height="800" onload="
const page = this.contentDocument, box = each => each.getBoundingClientRect();
const matrix = page.querySelector('.matrix'), headers = [...matrix.tHead.querySelectorAll('th')];
const cells = [...matrix.querySelectorAll('td[title]')];
const column = cell => headers.find(each => Math.abs(box(each).left - box(cell).left) < 1)?.textContent;
const misplaced = cells.filter(each => column(each) != 'gateway' &&
    each.title.split('\\n')[0] != each.parentNode.cells[0].textContent + ' to ' + column(each));
matrix.parentNode.scrollTo(1e5, 1e5);
const frame = box(matrix.parentNode), last = matrix.rows[matrix.rows.length - 1].cells[0];
document.body.textContent = JSON.stringify({
    title: page.title,
    foreign: page.querySelectorAll('img, script, link, [src], [href]').length,
    cells: cells.length,
    misplaced: misplaced.length,
    smallestCell: Math.min(...cells.map(each => Math.min(box(each).width, box(each).height))),
    namesStay: box(last).left >= frame.left - 1 && box(headers.at(-1)).top >= frame.top - 1,
    pageScrollsSideways: page.documentElement.scrollWidth > 1300,
    groups: [...page.querySelectorAll('summary')].map(each => each.textContent),
})"></iframe>"""


@pytest.mark.skipif(not shutil.which("chromium"), reason="the program chromium is missing")
def test_in_a_browser_each_of_200_nodes_has_its_row_and_column_and_names_stay_text(tmp_path):
    found = replace(large(), network=HOSTILE.replace("\x1b", ""))
    (tmp_path / "page.html").write_text(_html.page(found))
    (tmp_path / "measure.html").write_text(MEASURE)
    flags = "headless disable-gpu disable-quic no-first-run disable-background-networking disable-component-update"
    flags += " disable-sync allow-file-access-from-files dump-dom" + " no-sandbox" * (os.geteuid() == 0)
    command = [
        shutil.which("chromium"),
        *(f"--{each}" for each in flags.split()),
        f"--user-data-dir={tmp_path}/profile",
    ]
    dom = subprocess.run([*command, (tmp_path / "measure.html").as_uri()], capture_output=True, text=True, check=True)
    seen = json.loads(unescape(re.search(r"<body>(.*)</body>", dom.stdout, re.DOTALL)[1]))
    assert seen.pop("smallestCell") >= 14
    assert seen == {
        "title": f"Connectivity of {found.network}",
        "foreign": 0,
        "cells": len({each.ends for each in found.paths}),
        "misplaced": 0,
        "namesStay": True,
        "pageScrollsSideways": False,
        "groups": [
            "Group 1: node-77",
            "Group 2: node-161, node-162 and 38 more",
            "Group 3: node-1, node-2 and 157 more",
        ],
    }
