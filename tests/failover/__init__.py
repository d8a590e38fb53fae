"""The rules of the agent, the address provider and the controller, run together in virtual time.

Three nodes have a pod each for one fixed address. ``processes`` calls the three pure tables as the real programs do,
with a random delay around each read and write. ``history`` adds faults, and checks the guarantees after each event.
A seed gives the same history each time. ``DRAGOMAN_FAILOVER_SEEDS=0:5000`` runs more of them.
"""
