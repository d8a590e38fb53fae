import pytest

from dragoman_hookspecs import Allocation, Device, InvalidConfig, Parameters, Route
from dragoman_sriov import SriovParameters, SriovSettings, parameters
from dragoman_sriov.settings import Iface


def share(bandwidth="1G", common=None, **own):
    return Allocation(
        claim_uid="uid",
        claim_namespace="default",
        claim_name="claim",
        request="net",
        pool="node",
        device=Device(name="pf", identity="vfs:0000:03:00.0"),
        share_id="share",
        consumed_capacity={"vfs": "1", "net.example.com/bandwidth": bandwidth},
        parameters=Parameters(**common or {}, own=SriovParameters(driver="vfio-pci", **own)),
    )


@pytest.mark.parametrize(
    ("schema", "values", "path"),
    [
        (SriovParameters, {"vlan_qos": 8}, "vlanQos"),
        (SriovParameters, {"max_tx_rate": -1}, "maxTxRate"),
        (SriovParameters, {"max_tx_rate": 2**32}, "maxTxRate"),
        (SriovParameters, {"min_tx_rate": 11, "max_tx_rate": 10}, "minTxRate"),
        (SriovParameters, {"resource_name": "a=b\n"}, "resourceName"),
        *(
            (SriovParameters, {"guid": text}, "guid")
            for text in ("02:00:00:00:00:01", "00:" * 7 + "00", "FF:" * 7 + "ff")
        ),
        (Iface, {"if_name": "../eth0"}, "ifName"),
        (Iface, {"if_name": "eth0", "vf_count": -1}, "vfCount"),
        *((Iface, {"if_name": "eth0", "bandwidth": text}, "bandwidth") for text in ("10Gbit", "100m", "1e99999999")),
        (SriovSettings, {"ifaces": (Iface(if_name="eth0"),) * 2}, "ifaces[1].ifName"),
    ],
)
def test_an_invalid_value_is_refused_with_its_path(schema, values, path):
    with pytest.raises(InvalidConfig) as refused:
        schema(**values)
    assert [fault.path for fault in refused.value.faults] == [path]


@pytest.mark.parametrize(
    ("allocation", "paths"),
    [
        (share(vlan_qos=1, vlan_protocol="802.1ad"), ["vlanQos", "vlanProtocol"]),
        (share(min_tx_rate=1001, max_tx_rate=1001), ["minTxRate", "maxTxRate"]),
        (share(common={"mtu": 1400, "routes": (Route(destination="default"),)}), ["mtu", "routes"]),
        (share(common={"vlan": 5, "addresses": ("192.0.2.1/24",)}, vlan_qos=1, max_tx_rate=1000), []),
    ],
)
def test_parameters_of_a_vfio_share_must_fit_together(allocation, paths):
    faults = (*parameters.check(allocation.parameters), *parameters.rate_faults(allocation))
    assert [fault.path for fault in faults] == paths


@pytest.mark.parametrize(
    ("granted", "asked", "rate"), [("2500M", None, 2500), ("1G", 0, 1000), ("1G", 300, 300), ("0", None, 1)]
)
def test_a_claim_can_lower_its_granted_rate_but_not_lift_the_limit(granted, asked, rate):
    assert parameters.vf_settings(share(granted, max_tx_rate=asked)).max_tx_rate == rate
