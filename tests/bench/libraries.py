"""Print the resident memory of a Python process that has only imported the agent's libraries."""

import subprocess
import sys

from tests.bench import process

_STANDARD = "import asyncio, sqlite3, ssl"
_LIBRARIES = """
import click, dynaconf, grpc, loguru, msgspec, pluggy, prometheus_client, urllib3, yaml
import google.protobuf.descriptor_pool, google.protobuf.internal.builder
import kubernetes.client.api_client, kubernetes.config.kube_config
import pyroute2.netlink.rtnl.ifinfmsg, pyroute2.netlink.rtnl.rtmsg
from pydantic import TypeAdapter
"""
_ON_DEMAND = "from dragoman.cli import libraries; libraries.import_on_demand()"
_PROGRAMS = {
    "Python with asyncio, ssl and sqlite3": (_STANDARD,),
    "and the libraries, as the agent imports them": (_STANDARD, _ON_DEMAND, _LIBRARIES),
    "and the libraries, imported whole": (_STANDARD, _LIBRARIES),
}


def main() -> None:
    """Measure each program in a process of its own."""
    for name, parts in _PROGRAMS.items():
        sys.stdout.write(f"{name:50}{_resident_megabytes('\n'.join(parts)):5.0f} MB\n")


def _resident_megabytes(imports: str) -> float:
    command = [sys.executable, "-c", f"{imports}\ninput('imported\\n')"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as child:
        assert child.stdout is not None
        if not child.stdout.readline():
            sys.exit("the imports have failed")
        megabytes = process.memory(child.pid).rss
        child.communicate("\n")
    return megabytes


if __name__ == "__main__":
    main()
