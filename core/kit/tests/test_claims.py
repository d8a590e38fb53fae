import pytest

from dragoman_kit.claims import device_classes


@pytest.mark.parametrize(
    ("requests", "expected"),
    [
        ([{"exactly": {"deviceClassName": "lan"}}, {"exactly": {"deviceClassName": "san"}}], {"lan", "san"}),
        ([{"firstAvailable": [{"deviceClassName": "fast"}, {"deviceClassName": "slow"}]}], {"fast", "slow"}),
        ([{"deviceClassName": "lan"}], {"lan"}),
        ([{"exactly": None}, "lan"], set()),
    ],
    ids=["exactly", "alternatives", "v1beta1", "malformed"],
)
def test_the_device_classes_of_a_claim(requests, expected):
    assert device_classes({"spec": {"devices": {"requests": requests}}}) == expected
