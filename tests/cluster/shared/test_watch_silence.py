"""What a watch gets after a long absence. It runs last because it restarts the server."""

from tests.cluster.shared.wire import SLICES, Wire, slice_of


def test_a_watch_from_a_forgotten_version_is_told_so_in_its_first_event(server: Wire, driver: str) -> None:
    version = server.make(SLICES, slice_of(driver, name=driver))["metadata"]["resourceVersion"]
    server.ask("DELETE", f"{SLICES}/{driver}")
    server.forget()
    with server.watch(SLICES, resourceVersion=version) as events:
        seen = list(events)
    assert [(kind, status["code"], status["reason"]) for kind, status in seen] == [("ERROR", 410, "Expired")]
