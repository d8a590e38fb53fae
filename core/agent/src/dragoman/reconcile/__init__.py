"""The reconcile loop, which brings each claim's devices to the state that the kubelet and the runtime ask for.

Each claim has a *worker*. In one *pass*, the worker observes the claim, decides on a *step* such as prepare or attach,
and runs it, until no step is left. Kubelet calls, runtime events and timers only request passes.

A *guard* is a CDI spec without which the runtime refuses a device's containers: it is *open* while its file exists.

The modules here are the loop that every device needs. Start at ``decide`` (what happens next) and ``worker`` (the loop
itself); ``allocation_steps`` and ``attachment_steps`` have its steps, and ``engine`` puts everything together.

These packages request passes: ``kubelet_calls``, ``runtime_events``, ``periodic``, ``recovery`` and ``ledger_check``.
The steps call these: ``links`` and ``addresses``. All use ``shared``.
"""
