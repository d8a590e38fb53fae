"""The table: every fault of ``docs/operate/troubleshooting.md``."""

from tests.faults.fault import Fault
from tests.faults.rows import agent, bridges, configuration, devices, lost, pods, policy

FAULTS = [
    row
    for module in (agent, bridges, configuration, devices, pods, lost, policy)
    for row in vars(module).values()
    if type(row) is Fault
]
