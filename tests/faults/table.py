"""The table: the faults that an operator may meet, each with its cause and its fix."""

from tests.faults.fault import Fault
from tests.faults.rows import agent, bridges, configuration, devices, lost, pods, policy

FAULTS = [
    row
    for module in (agent, bridges, configuration, devices, pods, lost, policy)
    for row in vars(module).values()
    if type(row) is Fault
]
