"""The reservation of one fixed address, and the answer for a link that has it."""

from dragoman_addresses.model._reservations import FIXED, SPEC_KEY, STATE_KEY, Owner, new_reservation
from dragoman_hookspecs import AssignedAddresses
from dragoman_kit.pools import ipset

MAC = "02:00:00:00:00:50"
BLANK = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.50"), "")
FREE = BLANK.with_addresses((ipset.number("192.0.2.50"),))
ASSIGNED = AssignedAddresses(
    addresses=("192.0.2.50/24",), mac=MAC, state={STATE_KEY: "r", SPEC_KEY: BLANK.body["spec"]}
)
