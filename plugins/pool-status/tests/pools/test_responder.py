"""When requests expire, and the answer to one that cannot be computed."""

import math

import pytest

from dragoman_kit.timestamps import parse_time
from dragoman_pool_status.kinds import BUILT_IN, OWN
from dragoman_pool_status.responder import Snapshot, expiry

from .poolobjects import complete, request

ANSWERED = complete(request(), "2026-03-01T10:30:00Z")
FAILED = request() | {"status": {"conditions": [{"type": "Failed", "lastTransitionTime": "2026-03-01T10:30:00Z"}]}}


@pytest.mark.parametrize(
    ("kind", "body", "expires"),
    [
        (OWN, ANSWERED, "2026-03-01T11:30:00Z"),
        (OWN, FAILED, "2026-03-01T11:30:00Z"),
        (OWN, request() | {"status": {"poolCount": 0}}, "2026-03-01T11:00:00Z"),
        (OWN, request(), "2026-03-02T10:00:00Z"),
        (BUILT_IN, ANSWERED, "2026-03-01T11:40:30Z"),
    ],
    ids=["answered", "failed", "no condition", "pending", "after the cluster's sweep and the grace period"],
)
def test_expiry(kind, body, expires):
    assert expiry(kind, body, grace=30) == parse_time(expires)


def test_a_request_without_a_readable_time_stays():
    assert expiry(OWN, complete(request(created="yesterday"), "noon"), grace=30) == math.inf


def test_a_request_that_cannot_be_read_gets_a_failed_answer():
    (condition,) = Snapshot([], [], []).answer(request(limit="many"), 0.0)["conditions"]
    assert (condition["type"], condition["reason"]) == ("Failed", "CalculationFailed")
    assert condition["message"].startswith("Failed to calculate the status: ")
