"""Usage: python -m tests.lab build | test [PYTEST ARGUMENT...] | exec COMMAND...

build  download and build the virtual machine, unless it is cached
test   run the lab's tests in it
exec   run any command in it

DRAGOMAN_LAB_KERNEL chooses Linux 5.10, 6.1 or 6.12 instead of the newest kernel.
"""

import os
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from tests.cluster.harness.programs import cache, runtime
from tests.cluster.harness.tools import Failed, run
from tests.lab.vm import build, qemu

_TIMEOUT = 7200
"""Seconds after which a guest counts as hung."""
_ENVIRONMENT = {
    "PYTHONPYCACHEPREFIX": str(cache.home() / "lab-bytecode"),
    "XDG_CACHE_HOME": str(cache.home().parent),
    "PYTHONDONTWRITEBYTECODE": "",
    "COLUMNS": "120",
    "CI": "true",
}


def main(arguments: Sequence[str]) -> int | str | None:
    if os.geteuid() != 0:
        return "the lab needs root: it builds a kernel module in a chroot"
    match arguments:
        case ["build"]:
            build.emulator()
            build.tools()
            build.kernel()
            return 0
        case ["test", *options]:
            session = [sys.executable, "-c", "from tests.lab.session import run; run()", *options]
            if not build.chosen_kernel():
                session += ["-o", "require_features=true"]
            # Collecting on the host compiles what the guest will import, and finds mistakes without a boot.
            with ThreadPoolExecutor() as pool:
                collect = pool.submit(run, [*session, "--collect-only"], env=os.environ | _ENVIRONMENT)
                for job in (*map(pool.submit, (build.emulator, build.tools, build.kernel, runtime.installed)), collect):
                    job.result()
            return qemu.run(session, _ENVIRONMENT | {"CNI_PATH": str(runtime.installed() / "cni")}, _TIMEOUT)
        case ["exec", *command] if command:
            return qemu.run(command, _ENVIRONMENT, _TIMEOUT)
    return __doc__


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except Failed as error:
        sys.exit(str(error))
