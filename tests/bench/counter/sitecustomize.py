"""Logs the calls that ``tests.bench.work`` counts. Python imports this into an agent that has the folder on its path.

Each line of the file ``BENCH_WORK_LOG`` has a kind of work and, after a tab, what was done.
"""

import functools
import os
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from dragoman.aio.threads import DaemonThreads
from dragoman.ledger.database import Database
from dragoman.model.allocations import codec
from dragoman.plugins.hooks.calls import PluginCalls
from dragoman_kit import host
from dragoman_kit.netlink import Rtnl

_LOG = os.open(os.environ["BENCH_WORK_LOG"], os.O_WRONLY | os.O_APPEND | os.O_CREAT)


def _count(kind: str, owner: object, name: str, describe: Callable[..., str] | None = None) -> None:
    """Log each call of a function of a class or module. ``describe`` gets the call's positional arguments."""
    function = getattr(owner, name)

    @functools.wraps(function)
    def logged(*args: Any, **kwargs: Any) -> Any:
        os.write(_LOG, f"{kind}\t{describe(*args) if describe else name.strip('_')}\n".encode())
        return function(*args, **kwargs)

    # Other modules may have imported the function by its name.
    for holder in (owner, *sys.modules.values()):
        if vars(holder).get(name) is function:
            setattr(holder, name, logged)


def _job(_: object, job: Any) -> str:
    while isinstance(job, functools.partial):
        job = job.args[0] if job.func.__name__ == "run" else job.func  # asyncio.to_thread passes Context.run
    return str(job.__name__).strip("_")


_count("hooks", PluginCalls, "call", lambda calls, hook, *_: f"{calls.plugin.status.name}.{hook}")
_count("threads", DaemonThreads, "run", _job)
_count("threads", ThreadPoolExecutor, "submit", lambda pool, job, *_: _job(pool, job))
for method in ("request", "exchange", "stream", "_dump_once"):
    _count("netlink", Rtnl, method)
_count("host", host, "host_use")
_count("commits", Database, "_commit", lambda _, label: str(label))
_count("records", codec, "dump", lambda record: type(record).__name__)
