"""Bugs to plant in a copy of the sources, which shows that the checker finds real ones."""

import shutil
from collections.abc import Set
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.chaos.schedule import RESTORE_EVERY, ROUND

_WORKSPACE = Path(__file__).parents[2]


@dataclass(frozen=True)
class Bug:
    """Replaces ``right`` with ``wrong`` in ``file`` of ``package``. A run of ``faults`` breaks one of ``rules``."""

    package: str
    file: str
    right: str
    wrong: str
    rules: Set[str]
    faults: int = ROUND
    restore_every: int = RESTORE_EVERY
    separate_cdi_specs: bool = False


BUGS = {
    # An agent that restarts beside running pods returns their blocks. A duplicate follows only by chance.
    "forget-addresses": Bug(
        "plugins/addresses/src/dragoman_addresses",
        "pool/_session.py",
        "for lease in known.leases if lease.assigned",
        "for lease in ()",
        {"address outside its block", "address held twice"},
    ),
    # Harmless until a sandbox starts while its agent is away.
    "no-guard": Bug(
        "core/agent/src/dragoman",
        "linux/cdi.py",
        'cdi.qualified(self._driver, "guard", device_name(key))',
        "self.device_id(key)",
        {"container without device"},
        separate_cdi_specs=True,
    ),
    "keep-specs": Bug(
        "core/agent/src/dragoman",
        "linux/cdi.py",
        "files.remove(path, durable=False)",
        '"-guard_" in path.name and path.unlink(missing_ok=True)',
        {"left behind"},
        faults=0,
    ),
    "blind-resume": Bug(
        "core/agent/src/dragoman",
        "kube/client/reflector.py",
        "or await self._must_list(",
        "or False and await self._must_list(",
        {"restore not noticed"},
        faults=6,
        restore_every=0,
    ),
    "no-drop": Bug(
        "plugins/policy/src/dragoman_policy",
        "_node/ruleset.py",
        "direction.value}, DROP)",
        "direction.value}, ACCEPT)",
        {"forbidden flow passed"},
        faults=0,
    ),
}


def plant(bug: Bug, folder: Path) -> dict[str, Any]:
    """Write the faulty package into the folder, and return the chart values that make the agents import it."""
    source = _WORKSPACE / bug.package
    copy = Path(shutil.copytree(source, folder / source.name))
    text = (copy / bug.file).read_text()
    if text.count(bug.right) != 1:
        raise ValueError(f"{source / bug.file} must contain {bug.right!r} once; update tests/chaos/planted.py")
    (copy / bug.file).write_text(text.replace(bug.right, bug.wrong))
    return {
        "plugins.planted.hostPaths": [{"path": str(folder)}],
        "agent.extraEnv": [{"name": "PYTHONPATH", "value": str(folder)}],
    }
