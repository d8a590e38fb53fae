"""Which addresses a scan asks for."""

from dragoman_connectivity._network import Pool, Range
from dragoman_connectivity._scan import free_addresses


def test_only_addresses_that_the_pool_could_assign_now_are_free():
    span = Range("192.0.2.0/28", gateway="192.0.2.1", exclude=("192.0.2.8/30", "192.0.2.3-192.0.2.6", "192.0.2.99"))
    pool = Pool(name="lan", ranges=(span,), reserved=("192.0.2.12",))
    assert free_addresses(pool, {"192.0.2.13"}, 100) == ["192.0.2.2", "192.0.2.7", "192.0.2.14"]


def test_the_ranges_share_the_limit_and_a_huge_exclusion_is_skipped_at_once():
    ranges = Range("2001:db8::/48", exclude=("2001:db8::/64",)), Range("192.0.2.0/24", "192.0.2.9", "192.0.2.9")
    assert free_addresses(Pool(name="lan", ranges=ranges), (), 3) == ["2001:db8:0:1::", "192.0.2.9", "2001:db8:0:1::1"]
