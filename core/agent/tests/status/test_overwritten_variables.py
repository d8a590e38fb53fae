"""Which containers lose a claim's variable."""

import pytest

from dragoman.status.overwritten_variables import RequestVariables, overwritten

REQUESTS = [
    RequestVariables("a", "nic", {"HCA": "mlx5_0"}),
    RequestVariables("b", "nic/fast", {"HCA": "mlx5_1"}),
    RequestVariables("b", "storage", {"OTHER": "mlx5_2"}),
    RequestVariables("same-parent", "nic", {"HCA": "mlx5_0"}),
]


@pytest.mark.parametrize("kind", ["containers", "initContainers"])
@pytest.mark.parametrize(
    ("second", "warns"),
    [
        ({"name": "b"}, True),
        ({"name": "b", "request": "nic"}, True),
        ({"name": "b", "request": "storage"}, False),
        ({"name": "same-parent"}, False),
        ({"name": "gpu"}, False),
    ],
)
def test_only_different_values_in_one_container_count(kind, second, warns):
    sidecar = {"name": "sidecar", "resources": {"claims": [{"name": "b"}]}}
    spec = {"containers": [{"name": "bare"}, sidecar], "initContainers": []}
    spec[kind].append({"name": "app", "resources": {"claims": [{"name": "a"}, second]}})
    assert (overwritten(spec, REQUESTS) is not None) == warns
