import asyncio

import pytest

from dragoman.kube.client.versions import Api, Versions
from dragoman.model.errors import Unavailable
from dragoman_testkit.sandbox.apiserver import ApiServer


async def test_discovery_happens_once_for_concurrent_callers(server: ApiServer, versions: Versions) -> None:
    await asyncio.gather(*(versions.api() for _ in range(5)))
    assert [path for _, path in server.requests] == ["/apis/resource.k8s.io", "/version"]


@pytest.mark.parametrize("served", [(), ("v1beta2", "v1beta1")])
async def test_a_server_without_a_usable_version_is_unavailable(
    server: ApiServer, versions: Versions, served: tuple[str, ...]
) -> None:
    server.serve_versions(served)
    with pytest.raises(Unavailable, match=r"v1 is needed, as of Kubernetes 1\.34"):
        await versions.api()
    server.serve_versions(("v1",))
    assert (await versions.api()).server == (1, 37)


async def test_a_server_that_hides_its_release_counts_as_the_oldest_with_v1(
    server: ApiServer, versions: Versions
) -> None:
    server.faults.fail(403, path="/version", reason="Forbidden")
    assert (await versions.api()).server == (1, 34)


async def test_discovery_that_is_refused_is_unavailable(server: ApiServer, versions: Versions) -> None:
    server.faults.fail(403, path="/apis", reason="Forbidden")
    with pytest.raises(Unavailable, match="cannot be read"):
        await versions.api()


async def test_a_server_that_is_asked_again_and_is_the_same_changes_nothing(
    server: ApiServer, versions: Versions
) -> None:
    told: list[Api] = []
    versions.on_server_change(told.append)
    first = await versions.api()
    assert (await versions.renew(), told) == (first, [])


async def test_a_server_of_another_release_is_reported_and_begins_an_epoch(
    server: ApiServer, versions: Versions
) -> None:
    told: list[Api] = []
    versions.on_server_change(told.append)
    first = await versions.api()
    server.server_version = (1, 38)
    second = await versions.renew()
    assert (second.server, second.epoch) == ((1, 38), first.epoch + 1)
    assert told == [second] == [await versions.api()]


@pytest.mark.parametrize("known", [True, False])
async def test_a_server_that_was_down_is_reported_once(server: ApiServer, versions: Versions, known: bool) -> None:
    told: list[Api] = []
    versions.on_server_change(told.append)
    if known:
        await versions.api()
    server.faults.fail(503, path="/version", count=2)
    for _ in range(2):
        with pytest.raises(Unavailable):
            await versions.renew()
    assert told == []
    assert [await versions.renew(), await versions.renew()] == [*told, *told]
    assert len(told) == 1
