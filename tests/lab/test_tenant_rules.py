"""Generated Multus definitions and rules, on a kernel that has VLANs and ipvlan."""

import pytest

from tests.e2e import tenants


@pytest.mark.extended
@pytest.mark.parametrize("seed", range(4))
async def test_no_accepted_definition_reaches_a_vlan_parent_or_address_outside_its_rule(lab, seed):
    generated = tenants.generate(seed, tenants.ALL_KINDS, len(tenants.ALL_KINDS))
    with tenants.cabled(generated, filtering=True):
        assert await tenants.breaches(lab, generated) == []
