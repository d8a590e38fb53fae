"""``python -m tests.cluster.config_bench NODES...`` runs the benchmark of a ClusterConfig rollout."""

import sys

from tests.bench.cluster import rollout

if __name__ == "__main__":
    sys.exit(rollout.main(sorted(map(int, sys.argv[1:])) or [1000, 10_000]))
