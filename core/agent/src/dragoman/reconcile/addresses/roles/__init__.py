"""Mutes and unmutes the links whose addresses can move between running pods, as their provider says (``choose_role``).

    state       what is known of a link, and how each event changes that
    rules       the next step for that state
    executor    runs the steps of one link
    service     starts the executors, and wakes them for a provider, a change of carrier or damaged rules

The first two have no I/O and no clock. A role changes in an order that neither a kill nor a slow disk can break:

    to a muted role    mute, store the role, and only then show it to the provider, which may release the addresses
    to active          probe, store the role, ask the provider again, probe again if that took long, unmute, announce

A role is synced in the background, and one that cannot be written stays in memory. That is safe, because the next run
does not trust a stored ``ACTIVE``: a link that it finds muted, or attaches again, is unconfirmed. It does attach a link
without a role unmuted, so a handover waits for the fsync of a link's first role.
"""
