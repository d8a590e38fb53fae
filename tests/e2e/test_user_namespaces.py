"""The agent learns from the kernel which pods have a user namespace, and mounts only what can be ID-mapped there."""

import pytest

from dragoman_testkit import objects

pytestmark = pytest.mark.variation


async def test_only_a_pod_without_a_user_namespace_mounts_nsfs(make_harness):
    harness = await make_harness()
    await harness.start()
    harness.start_pod("plain")
    mapped = objects.pod("mapped", templates={"nic": "plain"})
    mapped["spec"]["hostUsers"] = False
    harness.apply(mapped)

    async def guard_file_system(pod):
        await harness.running(pod)
        return await harness.node.pods.container(pod, "app").exec("sh", "-c", "stat -f -c %T /run/dragoman/netns/*")

    assert await guard_file_system("plain") == "nsfs\n"
    assert await guard_file_system("mapped") != "nsfs\n"
    await harness.clean()
