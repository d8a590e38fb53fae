"""The NUMA tokens of a pool."""

FAST, LIMIT = "example.com/fast", "numa.dragoman.dev/example.com_fast"


def sockets(harness):
    return sorted((harness.node.folder / "kubelet" / "plugins_registry").glob("numa-*"))
