"""The program imports only the parts of kubernetes and pyroute2 that are used, and plugins still get the others."""

import subprocess
import sys

import pytest

PROGRAM = """
import sys
from dragoman.cli.main import main

main(["--version"], standalone_mode=False)
import dragoman.kube.client.configuration
from dragoman_kit.netlink import wire

assert wire.LINK.prefix == "IFLA_"
unused = {"dateutil", "oauthlib", "requests", "websocket", "pyroute2.iproute", "pyroute2.ndb"}
assert not unused & set(sys.modules), unused & set(sys.modules)

import kubernetes, pyroute2
from kubernetes.config import kube_config
from pyroute2 import NDB, netns

assert NDB is sys.modules["pyroute2.ndb.main"].NDB
assert netns is sys.modules["pyroute2.netns"]
assert issubclass(pyroute2.NetlinkError, Exception)
assert not hasattr(pyroute2, "no_such_name")
assert callable(kubernetes.stream.stream) and callable(kubernetes.watch.Watch) and callable(kube_config.OAuth2Session)
assert kubernetes.client.ApiClient().deserialize('"2027-01-02"', "date", "application/json").year == 2027
"""
EACH_MODULE_FIRST = """
import asyncio, importlib, os, pathlib, unittest.mock
from dragoman.cli import libraries

libraries.import_on_demand()
import pyroute2

root = pathlib.Path(pyroute2.__file__).parent
for file in root.rglob("*.py"):
    parts = file.relative_to(root.parent).with_suffix("").parts
    if {"bsd", "windows", "fixtures", "eventlet"}.isdisjoint(parts):
        if os.fork() == 0:
            importlib.import_module(".".join(parts).removesuffix(".__init__"))
            os._exit(0)
        os.wait()
"""


def test_the_parts_of_the_libraries_are_imported_when_a_plugin_uses_them():
    result = subprocess.run([sys.executable, "-c", PROGRAM], capture_output=True, text=True, check=False)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.parametrize("name", ["kubernetes.client.rest.ApiException", "pyroute2.netlink.rtnl.ifinfmsg.IFF_UP"])
def test_a_plugin_reaches_a_module_after_importing_only_the_library(name):
    program = f"from dragoman.cli import libraries; libraries.import_on_demand(); import kubernetes, pyroute2; {name}"
    result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.variation
def test_a_plugin_can_import_any_module_of_pyroute2_without_the_others():
    result = subprocess.run([sys.executable, "-c", EACH_MODULE_FIRST], capture_output=True, text=True, check=False)
    assert (result.returncode, result.stderr) == (0, "")
