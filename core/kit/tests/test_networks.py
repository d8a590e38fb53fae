"""A definition's state does not depend on the words of its message."""

import pytest

from dragoman_kit.networks import NetworkState, NetworkStatus


@pytest.mark.parametrize(
    ("stored", "state", "message"),
    [
        ("Ready", NetworkState.READY, ""),
        ("Ready; Refused: a; b", NetworkState.READY, "Refused: a; b"),
        ("Refused: Ready; a: b", NetworkState.REFUSED, "Ready; a: b"),
        ("Left to Multus: ovs", NetworkState.LEFT_TO_MULTUS, "ovs"),
        ("Ready to sync", None, "Ready to sync"),
        ("", None, ""),
    ],
)
def test_the_released_format_is_read_and_written(stored, state, message):
    status = NetworkStatus(state, message)
    assert NetworkStatus.of({"metadata": {"annotations": {"multus.dragoman.dev/status": stored}}}) == status
    assert str(status) == stored
