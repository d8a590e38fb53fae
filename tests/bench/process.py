"""What the kernel says of a process (proc(5))."""

import ctypes
import os
import time
from dataclasses import dataclass
from pathlib import Path

_MEGABYTE = 1e6
_TICKS = os.sysconf("SC_CLK_TCK")


def cpu_seconds(pid: int, *, children: bool = False) -> float:
    """Return the seconds that its threads, ended ones too, spent in user and kernel mode since it began."""
    after_name = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, after_name[11 : 15 if children else 13])) / _TICKS


def precise_cpu_seconds(pid: int) -> float:
    """Return the same from the process's CPU clock, which is not rounded to ticks."""
    clock = ctypes.c_int()
    if error := ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)):
        raise OSError(error, os.strerror(error))
    return time.clock_gettime(clock.value)


def machine_cpu_seconds() -> float:
    """Return the machine's busy time without that of this process."""
    user, nice, system, _, _, hard, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + hard + soft) / _TICKS - time.process_time()


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory:
    """Megabytes (of 1,000,000 bytes): ``rss`` all of it, ``pss`` with shared pages divided, ``anonymous`` its own."""

    rss: float
    pss: float
    anonymous: float


def memory(pid: int) -> Memory:
    """Read the present memory of a process."""
    lines = Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()[1:]
    found = {name: int(rest.split()[0]) * 1024 / _MEGABYTE for name, _, rest in (line.partition(":") for line in lines)}
    return Memory(rss=found["Rss"], pss=found["Pss"], anonymous=found["Anonymous"])


def peak_memory(pid: int) -> float:
    """Return the highest RSS so far, in megabytes."""
    return int(Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) * 1024 / _MEGABYTE


def threads(pid: int) -> int:
    """Count its threads."""
    return len(list(Path(f"/proc/{pid}/task").iterdir()))


def descriptors(pid: int) -> int:
    """Count its open files."""
    return len(list(Path(f"/proc/{pid}/fd").iterdir()))
