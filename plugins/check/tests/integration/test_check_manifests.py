"""``config check`` finds from the text what the API server, prepare or attach would refuse."""

from dataclasses import replace

import pytest
import yaml
from click.testing import CliRunner

import dragoman_addresses
import dragoman_netdev
import dragoman_sriov
from dragoman.cli.main import main
from dragoman.settings.installed import Installed
from dragoman_check._check import files
from dragoman_hookspecs import AddressProvider, DeviceManager, Fault
from plugins.check.tests.integration.manifests import device_class, dra, entry, pod, request, template
from tests.objects.addresses import address_pool

LINK = DeviceManager(type="link", settings_key="link", create=object)
INSTALLED = [
    replace(LINK, applies=LINK.applies | {"addressFrom"}),
    replace(LINK, type="queue", applies=frozenset({"podIfName"}), in_place=True),
    replace(
        LINK,
        type="vf",
        applies=LINK.applies | {"vlan"},
        check_parameters=lambda given: [Fault("vlan", "is reserved")] * (given.vlan == 1),
    ),
    AddressProvider(type="pool", settings_key="pool", create=object),
]


def faults(folder, objects):
    (folder / "app.yaml").write_text(yaml.safe_dump_all(objects))
    return [str(each) for each in files.check_paths([folder], Installed(INSTALLED), None).faults]


NET1, NUMBERED = entry(podIfName="net1"), entry(podIfName="net{n}")
REFUSED = {
    "did you mean opaque?": [template({"Opaque": NET1["opaque"]})],
    "did you mean ResourceClaim?": [dra("resourceclaim", "a", {})],
    "it belongs at spec.devices.config": [dra("ResourceClaim", "a", {"config": [NET1]})],
    'config[0].requests[0]: Invalid value: "typo"': [template(entry("typo", mtu=1400))],
    "parameters.addresses: ": [template(entry(addresses=[f"192.0.2.{n}/24" for n in range(1, 18)]))],
    "would be fifteen-letters1, which is too long": [
        template(entry(podIfName="fifteen-letters"), requests=[request(count=2)])
    ],
    "requests a and b would both be net2": [
        template(NET1, entry("b", podIfName="net2"), requests=[request("a", count=2), request("b")])
    ],
    "podIfName net{n} of claim c1 can become net1": [template(NET1), template(NUMBERED, name="b"), pod("a", "b")],
    "requests a and b would both be net1": [device_class(NET1), template(requests=[request("a"), request("b")])],
    "claims c0 and c1 both set podIfName net1": [template(NET1), pod("a", "a")],
    "already has an interface eth0": [template(entry(podIfName="eth0"))],
    "spec.hostNetwork": [template(NET1), pod("a", hostNetwork=True)],
    "claim c0 has no request x": [template(), pod("a", use={"name": "c0", "request": "x"})],
    "parameters.mtu: is locked": [device_class(entry(locked=["mtu"])), template(entry(mtu=9000))],
    "allows 100 to 199": [template(entry(vlan=7)), device_class(entry(allowed={"vlan": {"min": 100, "max": 199}}))],
    "mtu: IPv6 needs 1280": [device_class(entry(mtu=1000)), template(entry(addresses=["2001:db8::1/64"]))],
    "does not apply to a link device": [device_class(test='deviceManager == "link"'), template(entry(vlan=7))],
    "vlan: is reserved": [template(entry(vlan=1))],
    "capacity.requests.bandwidth: '1Gbit' is not a Kubernetes quantity; write 1G": [
        template(requests=[request(capacity={"requests": {"bandwidth": "1Gbit", "queues": "2"}})])
    ],
    "'1K' is not a Kubernetes quantity; write 1k": [template(requests=[request(capacity={"requests": {"a": "1K"}})])],
    "without a unit, such as 10G": [template(requests=[request(capacity={"requests": {"bandwidth": "1GB"}})])],
    "addressFrom.pol: is not an installed": [template(entry(addressFrom={"pol": "a"}))],
}
ALTERNATIVES = {"name": "r", "firstAvailable": [{"name": name, "deviceClassName": "net"} for name in "ab"]}
ACCEPTED = {
    "counted up": [template(NET1, requests=[request(count=2)])],
    "numbered": [template(NUMBERED, requests=[request("a", count=16), request("b")]), pod("a", "a")],
    "alternatives": [template(NET1, requests=[ALTERNATIVES])],
    "name overridden": [template(NET1, entry("b", podIfName="net2"), requests=[request("a"), request("b")])],
    "beside GPUs": [device_class(), template(NET1, requests=[request(), request("gpu", "gpu", count=2)])],
    "admin access": [template(NET1, requests=[request(count=2, adminAccess=True)]), pod("a", hostNetwork=True)],
    "in place": [device_class(test='deviceManager == "queue"'), template(entry(podIfName="eth0"))],
    "either manager": [device_class(test='deviceManager == "link" || true'), template(entry(vlan=7))],
    "another project's kind": [{"apiVersion": "eksctl.io/v1alpha5", "kind": "ClusterConfig", "nodeGroups": []}],
}


@pytest.mark.parametrize("text", REFUSED)
def test_a_late_failure_is_found_early(text, tmp_path):
    assert text in faults(tmp_path, REFUSED[text])[0]


@pytest.mark.parametrize("case", ACCEPTED)
def test_what_would_work_passes(case, tmp_path):
    assert faults(tmp_path, ACCEPTED[case]) == []


def test_settings_in_a_folder_determine_the_manager_of_a_pool(tmp_path):
    (tmp_path / "values.yaml").write_text("replicas: 3")
    (tmp_path / "settings.yaml").write_text("pools: [{name: p, filter: {deviceManagers: [link]}}]")
    (fault,) = faults(tmp_path, [device_class(), template(entry(vlan=7))])
    assert "does not apply to a link device" in fault


def test_an_object_in_a_file_and_on_standard_input_is_checked_once(tmp_path):
    wrong = entry(mtu=1)
    text = yaml.safe_dump(template(wrong, wrong))
    assert "*id001" in text
    (tmp_path / "a.yaml").write_text(text)
    result = CliRunner().invoke(main, ["config", "check", str(tmp_path), "-f", "-"], input=text.encode("utf-16"))
    assert (result.exit_code, result.stderr) == (1, "1 checked, 2 faults\n")


@pytest.mark.parametrize(
    ("manager", "of_class", "refused"),
    [("netdev", {}, True), ("netdev", {"allowed": {"driver": {}}}, False), ("sr-iov", {}, False)],
)
def test_a_claim_can_put_a_vf_under_vfio_but_a_whole_nic_only_if_its_class_allows_it(
    tmp_path, manager, of_class, refused
):
    objects = [
        device_class(entry(**of_class), test=f'deviceManager == "{manager}"'),
        template(entry(driver="vfio-pci")),
    ]
    (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(objects))
    found = files.check_paths([tmp_path], Installed([dragoman_netdev.plugin, dragoman_sriov.plugin]), None).faults
    assert ["only if the device class sets it" in str(each) for each in found] == [True] * refused


@pytest.mark.parametrize(
    ("parameters", "words"),
    [
        ("{addressFrom: {pool: Storage}}", "addressFrom.pool: 'Storage' cannot be a pool's name"),
        ('{addressFrom: {pool: "storage\xa0"}}', r"'storage\xa0' cannot be a pool's name"),
        ("{addressFrom: {cni: Lan}}", "addressFrom.cni: 'Lan' is not a DNS label"),
        ("{ethtool: {features: {TSO: off}}}", "did you mean tso?"),
        ('{podIfName: "net{i}"}', "only {n} stands for a number"),
        ('{podIfName: "net{n}"}', None),
        ("{addresses: [192.0.2.1/24, 192.0.2.255/24]}", "addresses[1]: 192.0.2.255 is the broadcast address"),
        ("{addresses: [192.0.2.3/30]}", "the broadcast address of 192.0.2.0/30"),
        ("{addresses: [192.0.2.255/31, 10.0.0.255/32, 10.1.0.255/23, 10.2.0.0/24, '2001:db8::ff/120']}", None),
        ("{mac: 020000000010}", "parameters.mac: kubectl sends this as an octal number"),
        ("{mac: 0200000000e1}", "parameters.mac: kubectl sends this as a number"),
        ('{mac: "020000000010", addressFrom: {pool: a.b}, ethtool: {features: {tso: off}}}', None),
    ],
)
def test_a_value_that_passes_but_would_leave_the_pod_pending_is_a_warning(tmp_path, parameters, words):
    text = yaml.safe_dump(template(entry())).replace("parameters: {}", f"parameters: {parameters}")
    (tmp_path / "app.yaml").write_text(text, "utf-8")
    results = files.check_paths([tmp_path], Installed([dragoman_netdev.plugin, *dragoman_addresses.plugin]), None)
    assert results.faults == []
    assert [words in each for each in results.warnings] == [True] * bool(words)


@pytest.mark.parametrize(("namespace", "refused"), [("red", False), ("blue", True), (None, False)])
def test_a_template_is_checked_against_the_namespaces_of_its_class_if_it_names_its_own(tmp_path, namespace, refused):
    tenant = template()
    tenant["metadata"] |= {"namespace": namespace} if namespace else {}
    found = faults(tmp_path, [device_class(entry(namespaces=["red"])), tenant])
    assert ["namespace blue is not among the namespaces" in each for each in found] == [True] * refused


def replicas(count):
    labels = {"app": "web"}
    of_pod = {"metadata": {"labels": labels}, "spec": pod("a")["spec"]}
    spec = {"replicas": count, "selector": {"matchLabels": labels}, "template": of_pod}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def daemon_set():
    workload = replicas(1) | {"kind": "DaemonSet"}
    del workload["spec"]["replicas"]
    return workload


def class_of(manager):
    return device_class(test=f'deviceManager == "{manager}"')


SERVICE = template(entry(addresses=["192.0.2.5/32", "2001:db8::5/128"]))
STORAGE = address_pool("storage", "192.0.2.0/24")
STATIC = template(entry(addresses=["192.0.2.5/24"]))


@pytest.mark.variation
@pytest.mark.parametrize(
    ("objects", "warning"),
    [
        ([STATIC, replicas(2)], "the same static address 192.0.2.5/24 for all replicas"),
        ([STATIC, replicas(1)], ""),
        ([STATIC, class_of("dummy"), replicas(2)], ""),
        ([STATIC, class_of("bridge"), daemon_set()], ""),
        ([STATIC, class_of("bridge"), replicas(2)], "the same static address"),
        ([SERVICE, replicas(2)], ""),
        ([SERVICE, class_of("macvlan"), daemon_set()], "the same static address"),
        ([template(entry(addressFrom={"pool": "stroage"})), STORAGE], "did you mean storage?"),
        ([device_class(entry(addressFrom={"pool": "storage-net"})), STORAGE], "did you mean storage?"),
        ([template(entry(addressFrom={"pool": "storage"})), STORAGE, replicas(2)], ""),
        ([template(entry(addressFrom={"pool": "backup"})), STORAGE], ""),
    ],
)
def test_a_probable_mistake_with_addresses_is_a_warning(objects, warning):
    result = CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump_all(objects))
    assert (result.exit_code, result.stderr.count("Warning:")) == (0, bool(warning)), result.output
    assert warning in result.stderr


@pytest.mark.variation
@pytest.mark.parametrize("key", ["addresses", "requestedAddresses"])
@pytest.mark.parametrize("value", [5, [5], {"a": 1}])
def test_malformed_addresses_of_replicas_are_a_fault(key, value):
    objects = [template(entry(**{key: value})), replicas(2)]
    result = CliRunner().invoke(main, ["config", "check", "-"], input=yaml.safe_dump_all(objects))
    assert (result.exit_code, f"parameters.{key}" in result.output) == (1, True), result.output
