import pytest

from dragoman_kit.nodes import NodeState

UNREACHABLE = {"key": "node.kubernetes.io/unreachable"}
OUT_OF_SERVICE = {"key": "node.kubernetes.io/out-of-service"}


@pytest.mark.parametrize(
    ("ready", "taints", "is_down", "is_shut_down"),
    [
        ("True", None, False, False),
        ("False", [], False, False),
        (None, ["malformed"], False, False),
        ("Unknown", [UNREACHABLE], True, False),
        ("Unknown", [UNREACHABLE, OUT_OF_SERVICE], True, True),
        ("False", [OUT_OF_SERVICE], True, True),
        ("True", [OUT_OF_SERVICE], False, False),
    ],
)
def test_a_node_is_shut_down_only_with_the_taint_and_while_it_is_not_ready(ready, taints, is_down, is_shut_down):
    conditions = [{"type": "Ready", "status": ready}, {"type": "DiskPressure", "status": "Unknown"}]
    state = NodeState.of({"spec": {"taints": taints}, "status": {"conditions": conditions}})
    assert (state.is_down, state.is_shut_down) == (is_down, is_shut_down)
