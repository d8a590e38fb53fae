import pytest

from dragoman_numa._alignment import ContainerCpus, mismatches, read_cpu_nodes
from dragoman_testkit.sysfs import write_files


def container(name, *cpus, has_claims=True):
    return ContainerCpus(name=name, exclusive_cpus=cpus, has_claims=has_claims)


def test_cpu_lists_have_ranges_and_a_node_may_have_only_memory(tmp_path):
    for node, cpus in {0: "0-1,4", 1: "", 12: "2"}.items():
        write_files(tmp_path / f"devices/system/node/node{node}", cpulist=cpus)
    assert read_cpu_nodes(tmp_path) == {0: 0, 1: 0, 4: 0, 2: 12}


@pytest.mark.parametrize(
    ("containers", "nics", "is_distant"),
    [
        ([container("app")], [1], False),
        ([container("app", 0, 1)], [0, 1], False),
        ([container("app", 0)], [0, 1], True),
        ([container("app", 0), container("other", 1)], [0, 1], False),
        ([container("app", 0), container("other", 1)], [1], True),
        ([container("app", 0, has_claims=False), container("other", 1)], [1], False),
        ([container("app", 0, has_claims=False)], [1], True),
    ],
)
def test_only_a_pinned_container_that_may_use_a_distant_nic_is_named(containers, nics, is_distant):
    found = list(mismatches(containers, {f"net{node}": node for node in nics}, {0: 0, 1: 1}))
    clause = "the exclusive CPUs of container app are on NUMA node 0, while net1 is on NUMA node 1"
    assert found == ([clause] if is_distant else [])
