"""What policy finds out about a kernel, and when that stops an upgrade."""

import logging
from ipaddress import ip_address

import pytest

from dragoman_hookspecs import DeviceError
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.addresses import Addresses
from dragoman_policy._node.base_chains import link_tables
from dragoman_policy._node.kernel import KernelSupport
from dragoman_policy._node.link_filter import LinkFilter
from dragoman_policy._node.ruleset import compile_ruleset
from dragoman_policy._policy import Direction
from dragoman_policy._settings import PolicySettings
from dragoman_testkit import netns
from tests.policy.kernels import OPTIONAL, install_nft

pytestmark = [pytest.mark.nftables, pytest.mark.kernel]


@pytest.fixture
def kernel_without(tmp_path):
    def create(option, *, accepted=(), error=None):
        program = install_nft(tmp_path / "nft", option, error=error)
        return KernelSupport(PolicySettings(nft=program, accept_missing=accepted), logging.getLogger())

    return create


def deny_all(pod, *missing):
    ruleset, addresses = compile_ruleset({Direction.INGRESS: ()}), Addresses(own=frozenset([ip_address("192.0.2.1")]))
    tables = link_tables(ruleset, addresses, allow_icmp=False, missing=set(missing))
    link_filter = LinkFilter(Nftables("nft"), "0" * 32, had_rules=False, is_new=False)
    link_filter.write(pod.netns, "net1", tables, {}, earlier_ports=(), in_use=False)


@pytest.mark.variation
@pytest.mark.parametrize("option", OPTIONAL)
def test_a_missing_option_is_named_and_stops_an_upgrade_only_if_a_pod_would_lose_rules(kernel_without, option):
    kernel = kernel_without(option)
    with netns.pod() as pod:
        deny_all(pod, option)
        kernel.check_takeover([pod.netns])
        assert [name for name in OPTIONAL if name in str(list(kernel.problems()))] == [option]

        deny_all(pod)
        with pytest.raises(DeviceError, match=f"rules that need CONFIG_{option}"):
            kernel.check_takeover([pod.netns])


def test_an_accepted_loss_is_no_problem_and_stops_no_upgrade(kernel_without):
    kernel = kernel_without("NFT_FIB_INET", accepted=("NFT_FIB_INET",))
    with netns.pod() as pod:
        deny_all(pod)
        kernel.check_takeover([pod.netns])
    assert "NFT_FIB_INET" in kernel.missing
    assert "NFT_FIB_INET" not in str(list(kernel.problems()))


@pytest.mark.parametrize("option", ["NF_TABLES_INET", "NFT_CT"])
def test_without_an_essential_option_only_a_node_without_filtered_pods_is_taken_over(kernel_without, option):
    kernel = kernel_without(option)
    with netns.pod() as pod:
        kernel.check_takeover([pod.netns])
        deny_all(pod)
        with pytest.raises(DeviceError, match=f"no network policy can be enforced: .* lacks CONFIG_{option}"):
            kernel.check_takeover([pod.netns])
    kernel.check_takeover([pod.netns])  # it has ended


def test_another_error_costs_no_protection(kernel_without):
    kernel = kernel_without("NFT_FIB_INET", error="Cannot allocate memory")
    with pytest.raises(DeviceError, match="Cannot allocate memory"):
        kernel.probe()
    assert (kernel.missing, list(kernel.problems())) == (set(), [])
