from datetime import UTC, datetime

import pytest

from dragoman_kit.timestamps import format_time, parse_time

DAY = 24 * 3600


@pytest.mark.parametrize(
    ("arguments", "text"),
    [
        ((DAY + 0.75,), "1970-01-02T00:00:00Z"),
        ((DAY, "microseconds"), "1970-01-02T00:00:00.000000Z"),
        ((datetime(2026, 1, 31, 12, 0, 0, 999_999, UTC), "milliseconds"), "2026-01-31T12:00:00.999Z"),
    ],
)
def test_a_time_is_cut_off_at_its_precision(arguments, text):
    assert format_time(*arguments) == text


@pytest.mark.parametrize(("text", "seconds"), [("1970-01-02T01:00:00+01:00", DAY), ("soon", None), (None, None)])
def test_parsing_a_time(text, seconds):
    assert parse_time(text) == seconds
