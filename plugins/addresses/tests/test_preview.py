"""What ``config diff`` predicts for a change of pools."""

import pytest

from dragoman_addresses._preview import preview
from dragoman_hookspecs import PreviewChange
from tests.objects.addresses import address_pool


class Listed:
    def __init__(self, pools):
        self._pools = pools

    def list(self, _kind, _namespace=""):
        return self._pools


def pool(name, cidr, **spec):
    body = address_pool(name, cidr, **spec)
    body["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z" if name == "old" else "2026-01-02T00:00:00Z"
    return body


LOW, HIGH, WHOLE = "192.0.2.0/25", "192.0.2.128/25", "192.0.2.0/24"
STABLE = pool("old", WHOLE, stable=True)
OVERLAP = "new pods of AddressPool new could not start: it overlaps the older pool old"
CASES = {
    "separate": ([pool("old", LOW)], [pool("old", LOW), pool("new", HIGH)], ""),
    "new overlap": ([STABLE], [STABLE, pool("new", HIGH)], OVERLAP),
    "older pool grows": (
        [pool("old", {"cidr": WHOLE, "exclude": [HIGH]}), pool("new", HIGH)],
        [pool("old", WHOLE), pool("new", HIGH)],
        OVERLAP,
    ),
    "known overlap": ([STABLE, pool("new", HIGH)], [STABLE, pool("new", HIGH)], ""),
    "renamed": ([STABLE], [pool("new", WHOLE, stable=True)], "their stable addresses are lost"),
    "stable off": ([STABLE], [pool("old", WHOLE)], "its pods lose their addresses"),
    "stable on": ([pool("old", WHOLE)], [STABLE], "gets another address once more"),
    "shrunk": ([STABLE], [pool("old", LOW, stable=True)], "loses addresses"),
    "other network": ([STABLE], [pool("old", WHOLE, stable=True, network="red")], "loses addresses"),
    "widened": ([pool("old", LOW, stable=True)], [STABLE], "cuts them off from new pods"),
    "widened in steps": ([pool("old", LOW)], [pool("old", {"cidr": WHOLE, "exclude": [HIGH]})], ""),
}


@pytest.mark.parametrize(("before", "after", "words"), CASES.values(), ids=CASES)
def test_it_names_the_pools_whose_pods_could_not_start_or_would_lose_their_addresses(before, after, words):
    request = PreviewChange(
        driver="net.example.com",
        objects_before=Listed(before),
        objects_after=Listed(after),
        settings_before=None,
        settings_after=None,
        check_settings=lambda _: (),
    )
    assert [words in consequence.text for consequence in preview(request)] == ([True] if words else [])
