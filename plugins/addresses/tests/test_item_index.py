"""The index of the items of ``fixed``."""

import pytest

from dragoman_addresses.model._item_index import ItemIndex
from dragoman_kit.pools.fixed import FixedSpec

SELECTORS = [
    ("shop", {"release": "a", "app": "web"}),
    ("shop", {"release": "a", "app": "db"}),
    ("shop", None),
    ("lab", {"app": "web"}),
    ("shop", {"release": "a"}),
]


@pytest.mark.parametrize(
    ("namespace", "labels", "positions"),
    [
        ("shop", {"release": "a", "app": "db"}, [1, 2, 4]),
        ("shop", {"release": "a"}, [2, 4]),
        ("shop", {"app": ["malformed"]}, [2]),
        ("lab", {"app": "web"}, [3]),
        ("other", {"app": "web"}, []),
    ],
)
def test_a_pod_is_compared_in_order_with_the_items_whose_rarest_label_it_has(namespace, labels, positions):
    specs = [FixedSpec(namespace=name, pod_labels=wanted, addresses=("192.0.2.1",)) for name, wanted in SELECTORS]
    assert ItemIndex(specs).candidates(namespace, labels) == positions
