"""Cause seeded random faults on three real nodes under pod churn, and check the kernels and the API meanwhile."""

import argparse
import itertools
import logging
import os
import random
import shutil
import signal
import sys
import tempfile
from collections import Counter
from pathlib import Path

from tests.chaos import planted, schedule
from tests.chaos.run import NODES, Outcome, run

log = logging.getLogger("chaos")


def main() -> int:
    arguments = _arguments()
    endless = schedule.faults(
        arguments.seed, NODES, arguments.restore_every, arguments.lose_every, arguments.fence_every
    )
    if arguments.faults is None:
        faults = list(itertools.takewhile(lambda fault: fault.at < arguments.minutes * 60, endless))
    else:
        faults = list(itertools.islice(endless, arguments.faults))
    if arguments.list:
        sys.stdout.writelines(f"{fault}\n" for fault in faults)
        return 0
    if os.geteuid() != 0:
        sys.exit("the nodes need root")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    logs = Path(tempfile.mkdtemp(prefix=f"dragoman-chaos-{arguments.seed}-"))
    _log_to(logs / "chaos.log")
    log.info("seed %d, logs in %s", arguments.seed, logs)
    outcome = run(
        arguments.seed,
        faults,
        logs,
        bug=planted.BUGS.get(arguments.plant),
        keep_going=arguments.keep_going,
        separate_cdi_specs=arguments.separate_cdi_specs,
    )
    _summarise(outcome)
    if not outcome.violations:
        log.info("PASSED with seed %d", arguments.seed)
        if not arguments.keep_going:
            shutil.rmtree(logs)
        return 0
    log.error("the last faults:\n%s", "\n".join(f"  {fault}" for fault in outcome.begun[-15:]))
    log.error("violations:\n%s", "\n".join(f"  {finding}" for finding in outcome.violations))
    flags = f" --plant {arguments.plant}" if arguments.plant else ""
    flags += " --separate-cdi-specs" if arguments.separate_cdi_specs else ""
    flags += f" --restore-every {arguments.restore_every} --lose-every {arguments.lose_every}"
    flags += f" --fence-every {arguments.fence_every}"
    log.error("FAILED; logs are in %s; repeat with --seed %d --faults %d%s", logs, arguments.seed, len(faults), flags)
    return 1


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000), help="by default a random one")
    length = parser.add_mutually_exclusive_group()
    length.add_argument("--faults", type=int, metavar="N", help="cause this many faults")
    length.add_argument("--minutes", type=float, default=3, metavar="M", help="cause faults for this long (default: 3)")
    parser.add_argument(
        "--restore-every",
        type=int,
        default=schedule.RESTORE_EVERY,
        metavar="N",
        help="back up and restore etcd after this many other faults (default: %(default)s)",
    )
    parser.add_argument(
        "--lose-every",
        type=int,
        default=schedule.LOSE_EVERY,
        metavar="N",
        help="lose a node and taint it after this many other faults (default: %(default)s)",
    )
    parser.add_argument(
        "--fence-every",
        type=int,
        default=schedule.FENCE_EVERY,
        metavar="N",
        help="fence a node, and lift its taint early, after this many other faults (default: %(default)s)",
    )
    parser.add_argument("--plant", choices=planted.BUGS, help="run agents that have this bug")
    parser.add_argument("--separate-cdi-specs", action="store_true", help="turn singleCdiSpec off")
    parser.add_argument("--keep-going", action="store_true", help="go on after a violation, and always keep the logs")
    parser.add_argument("--list", action="store_true", help="only print the faults")
    arguments = parser.parse_args()
    if min(arguments.faults or 0, arguments.restore_every) < 0 or not 0 <= arguments.minutes < float("inf"):
        parser.error("--faults, --restore-every and --minutes must be 0 or more, and finite")
    if min(arguments.lose_every, arguments.fence_every) < 1:
        parser.error("--lose-every and --fence-every must be 1 or more")
    return arguments


def _log_to(file: Path) -> None:
    terminal = logging.StreamHandler(sys.stdout)
    terminal.setLevel(logging.INFO)
    handlers = [terminal, logging.FileHandler(file)]
    logging.basicConfig(format="%(asctime)s.%(msecs)03d %(message)s", datefmt="%H:%M:%S", handlers=handlers)
    log.setLevel(logging.DEBUG)


def _summarise(outcome: Outcome) -> None:
    def show(what: str, counts: Counter[str]) -> None:
        log.info("%d %s: %s", counts.total(), what, ", ".join(f"{key} {n}" for key, n in sorted(counts.items())))

    show("faults", outcome.done)
    show("pods started", outcome.started)
    show("pods deleted without a grace period", outcome.forced)
    show("readings of a kernel", outcome.readings)
    for finding in outcome.known:
        log.info("does not fail the run: %s", finding)


if __name__ == "__main__":
    sys.exit(main())
