"""Cancelled work leaves no process behind."""

import asyncio
import os
import select
import subprocess
import sys

import pytest

from dragoman.aio.timeouts import WaitPolicy

# Mappings make each fork slow and children make each listing slow, so a fork is in progress when SIGSTOP arrives.
FORKING = """
import mmap, os, sys, time

def fork(count):
    for _ in range(count):
        if not os.fork():
            time.sleep(120)
            os._exit(0)

fork(40)
mappings = [mmap.mmap(-1, 4096) for _ in range(int(sys.argv[1]))]
os.write(1, b"x")
fork(100)
time.sleep(120)
"""


@pytest.mark.parametrize("mappings", range(0, 20_000, 2_000))
async def test_cancelling_kills_a_process_that_is_forking_and_all_its_children(mappings):
    reader, writer = os.pipe()
    command = ["sh", "-c", '"$@"; exit', "sh", sys.executable, "-S", "-c", FORKING, str(mappings)]
    work = asyncio.create_task(
        WaitPolicy().run_blocking("it", lambda: subprocess.run(command, stdout=writer, check=False))
    )
    await asyncio.to_thread(os.read, reader, 1)
    os.close(writer)
    work.cancel()
    with pytest.raises(asyncio.CancelledError):
        await work
    assert select.select([reader], [], [], 30)[0], "a process still holds the pipe"
    assert os.read(reader, 1) == b""
    os.close(reader)
