"""Record what a release stores. They run in that release's checkout; ``tests/compat/README.md`` has the commands."""

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import yaml

from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from plugins.addresses.tests.integration import whereabouts

OUTPUT = Path("recorded")
KINDS = (
    *EXTRA_KINDS,
    *whereabouts.KINDS,
    Resource(group="apps", plural="statefulsets", kind="StatefulSet"),
    Resource(group="apps", plural="daemonsets", kind="DaemonSet"),
    Resource(group="", plural="services", kind="Service"),
    Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice"),
)
"""What the controllers watch, and the embedded API server does not serve by default."""
PLURALS = (
    *("nodes", "clusterconfigs", "nodeconfigs", "nodereports", "network-attachment-definitions", "configfragments"),
    *("deviceclasses", "resourceclaimtemplates", "pods", "resourceclaims", "services", "endpointslices"),
    *("ipamclaims", "addresspools", "addressreservations", "addressblocks"),
    *("ippools", "overlappingrangeipreservations"),
)
"""What is recorded. An object comes after those whose UIDs it names."""


def copy_ledger(state_dir, file):
    with closing(sqlite3.connect(state_dir / "ledger.db")) as ledger:
        ledger.execute("VACUUM INTO ?", (str(file),))


def save_node(harness, folder, plurals):
    """Write the state folder of a stopped agent, and the cluster's objects."""
    shutil.copytree(harness.node.state_dir, folder / "state", ignore=shutil.ignore_patterns("ledger.db*", "lock"))
    copy_ledger(harness.node.state_dir, folder / "state/ledger.db")
    stored = [each for plural in plurals for each in harness.api.list(plural)]
    (folder / "objects.yaml").write_text(yaml.safe_dump_all(stored))
