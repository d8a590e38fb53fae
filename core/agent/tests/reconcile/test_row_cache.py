from dragoman.reconcile.shared.row_cache import RowCache


async def test_values_follow_the_ledger_and_only_changed_claims_are_computed_again(node):
    computed = []

    def place(row):
        computed.append(row.key.device)
        return row.key.device, "pod" if node.ledger.attached(row.key) else "host"

    cache = RowCache(node.ledger, place)
    first, second = node.claim("a", "dummy0"), node.claim("b", "dummy1")
    await node.claims.prepare([first.ref, second.ref])
    assert cache.values() == [("dummy0", "host"), ("dummy1", "host")]

    await node.sandboxes.run_sandbox(node.sandbox(second), 2.0)
    assert cache.values() == [("dummy0", "host"), ("dummy1", "pod")]

    await node.unprepare(first)
    assert cache.values() == [("dummy1", "pod")]
    assert computed == ["dummy0", "dummy1", "dummy1"]
