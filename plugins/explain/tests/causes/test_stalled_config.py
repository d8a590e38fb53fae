"""A refused ClusterConfig has the same reason in two conditions."""

from dragoman_explain._causes.cluster_configs import rejected


def test_a_stalled_config_is_named_once():
    cause = {"reason": "Invalid", "message": "spec.spec.typo: is unknown"}
    conditions = [cause | {"type": "Applied", "status": "False"}, cause | {"type": "Stalled", "status": "True"}]
    config = {"metadata": {"name": "racks"}, "spec": {"spec": {"typo": 1}}, "status": {"conditions": conditions}}

    messages = [found.problem.message for found in rejected([config])]

    assert messages == ["ClusterConfig racks is not applied: spec.spec.typo: is unknown"]
