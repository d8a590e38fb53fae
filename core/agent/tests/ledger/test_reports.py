"""Reports of unhealthy devices survive in the ledger's facts."""

from dragoman.devices.health.store import LastHealth
from dragoman_hookspecs import Health, HealthReport


def test_what_is_saved_is_loaded_again() -> None:
    facts: dict[str, str] = {}
    kept = LastHealth(facts.get, facts.__setitem__)
    assert kept.load() == []
    reports = [("nic", HealthReport(device="nic0", health=Health.UNHEALTHY, message="no carrier", timeout=12.5))]
    kept.save(reports)
    assert LastHealth(facts.get, facts.__setitem__).load() == reports


def test_what_cannot_be_read_is_nothing() -> None:
    assert LastHealth(lambda _: '{"of": "a newer release"}', lambda *_: None).load() == []
