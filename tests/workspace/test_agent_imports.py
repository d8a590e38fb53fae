"""A node agent holds neither the code of controllers and commands, nor the unused parts of its libraries."""

import subprocess
import sys

PROGRAM = """
import sys
from pathlib import Path

import dragoman.app.startup
from dragoman.plugins import contexts, load
from dragoman_hookspecs import Context

folder = Path(sys.argv[1])
plugins = load(context=contexts(Context(node_name="n", driver_name="d.example", state_dir=folder, cdi_dir=folder)))
assert {plugin.status.name for plugin in plugins} >= {"addresses", "policy", "multus", "explain"}
print(*sys.modules)
"""
NOT_FOR_NODES = (
    "aiohttp",
    "dragoman.controller",
    "dragoman_allocator.cel",
    "dragoman_addresses.controller._",
    "dragoman_check._",
    "dragoman_explain._",
    "dragoman_multus._definition",
    "dragoman_multus._migration",
    "dragoman_policy._topology",
)


def test_loading_the_plugins_imports_neither_controllers_nor_commands(tmp_path):
    imported = subprocess.check_output([sys.executable, "-c", PROGRAM, tmp_path], text=True).split()
    assert [name for name in imported if name.startswith(NOT_FOR_NODES)] == []
