"""The NUMA tokens of a pool."""

FAST, LIMIT = "example.com/fast", "numa.dragoman.dev/example.com_fast"


def sockets(trial):
    return sorted((trial.node.folder / "kubelet" / "plugins_registry").glob("numa-*"))
