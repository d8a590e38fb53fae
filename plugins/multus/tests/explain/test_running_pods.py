"""What ``dragoman explain`` shows about the annotation and the definitions of a running pod."""

import json

import pytest

from dragoman_hookspecs import Cause, ExplainSubject, Fact
from dragoman_multus._explain.ineffective import explain_annotation
from dragoman_multus._explain.routes import explain_routes
from dragoman_multus._explain.warnings import explain_events
from dragoman_multus._pod.admission import CHANGE_ANNOTATION, admit
from plugins.multus.tests.explain.pods import DRIVER, KEY, LEFT, Objects, pod, serving


def edited(key, text):
    converted = admit(pod({KEY: "lan"}), ())
    if key != KEY:
        del converted["metadata"]["annotations"][KEY]
    converted["metadata"]["annotations"][key] = text
    return converted


def deployment(own=None, template=None):
    spec = {"template": {"metadata": {"annotations": template}}}
    return {"kind": "Deployment", "metadata": {"name": "web", "annotations": own}, "spec": spec}


def explained(explainer, subject, objects, **more):
    request = ExplainSubject(
        subject=subject, objects=Objects(objects), driver=DRIVER, workload="Deployment web", **more
    )
    return list(explainer(request))


@pytest.mark.parametrize(
    ("subject", "objects", "words"),
    [
        (pod({"k8s.v1.cni.cncf.io/network": "lan"}), [], "k8s.v1.cni.cncf.io/network is misspelt"),
        (pod({"kubernetes.v1.cni.cncf.io/networks": "lan"}), [], "is misspelt"),
        (pod({"multus.io/networks": "lan"}), [], "is misspelt"),
        (pod(labels={KEY: "lan"}), [], "is a label"),
        (pod({KEY: "lan"}, hostNetwork=True), [], "hostNetwork"),
        (pod(), [deployment(own={KEY: "lan"})], "is on Deployment web and not on its pod template"),
        (pod(), [deployment(template={KEY: "lan"})], "older than the networks"),
        (
            pod({KEY: "lan"}),
            serving("other"),
            "because the chart value multus.namespaces does not cover namespace shop",
        ),
        (pod({KEY: "lan"}), serving("shop"), f"because its annotation {KEY} was added after"),
        (pod({KEY: "lan"}), serving("*"), f"because its annotation {KEY} was added after"),
        (pod({KEY: "lan"}), [admit(pod({KEY: "lan"}), ())], f"because its annotation {KEY} was added after"),
        (pod({KEY: "lan"}), [], "does not cover namespace shop, or its annotation"),
        (pod({KEY: "lan"}), [{"kind": "Network", "metadata": {"name": "lan"}}], "because lan is a Network"),
        (edited(KEY, "wan"), [], "changed from 'lan' to 'wan'"),
        (edited(CHANGE_ANNOTATION, "wan"), [], "changed from 'lan' to 'wan'"),
    ],
)
def test_an_annotation_without_effect_is_the_cause(subject, objects, words):
    (cause,) = explained(explain_annotation, subject, objects)
    assert isinstance(cause, Cause)
    assert words in cause.text


@pytest.mark.parametrize(
    "subject", [pod(), pod({KEY: "[]"}), pod({f"{KEY[:-1]}-status": "[]"}), edited(KEY, '[{"name": "lan"}]')]
)
def test_a_pod_that_has_what_it_asked_for_gets_no_cause(subject):
    assert [each for each in explained(explain_annotation, subject, [deployment()]) if isinstance(each, Cause)] == []


def test_a_pod_with_a_limit_is_not_said_to_ask_for_no_network():
    assert "asks for no extra network" in explained(explain_annotation, pod(), [])[0].text
    joining = pod(containers=[{"resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}}])
    assert explained(explain_annotation, joining, []) == []


def test_a_link_from_multus_is_a_fact_and_so_is_any_finding_about_a_stuck_pod():
    status = [{"name": "cni", "default": True}, {"name": "shop/lan", "interface": "net1", "ips": ["192.0.2.7"]}]
    (fact,) = explained(explain_annotation, pod({KEY: "lan", f"{KEY[:-1]}-status": json.dumps(status)}), [])
    assert (fact.interface, "from Multus" in fact.text) == ("net1", True)
    assert list(map(type, explained(explain_annotation, edited(KEY, "wan"), [], stuck=True))) == [Fact]


@pytest.mark.parametrize(
    ("subject", "objects", "words"),
    [
        (pod({KEY: "lan"}, {"longhorn.io/component": "instance-manager"}), [], "Longhorn"),
        (pod({KEY: "lan@lhnet1"}), [], "Longhorn"),
        (pod({KEY: "lan", "kubernetes.io/config.mirror": "1"}), [], "static pod"),
        (pod({KEY: "lan"}), [{"kind": "NetworkAttachmentDefinition", "metadata": LEFT}], "shop/lan needs Multus"),
    ],
)
def test_a_pod_that_stays_with_multus_is_not_to_be_recreated(subject, objects, words):
    (cause,) = explained(explain_annotation, subject, [*serving("shop"), *objects])
    assert (words in cause.text, "added after" in cause.text, "recreate" in cause.advice) == (True, False, False)


@pytest.mark.parametrize(
    "evidence",
    [
        {"kind": "NetworkAttachmentDefinition", "metadata": LEFT | {"name": "mesh"}},
        {"kind": "Event", "involvedObject": {"uid": "u"}, "reason": "PartlyConverted"},
    ],
)
def test_a_network_from_a_webhook_is_not_taken_for_a_later_change(evidence):
    (cause,) = explained(explain_annotation, edited(KEY, "mesh"), [evidence])
    assert "'mesh' was added after the pod's conversion" in cause.text
    assert "also write it into the annotation" in cause.advice


def test_only_the_pods_own_warnings_that_stay_true_are_causes():
    events = [
        {"kind": "Event", "involvedObject": {"uid": uid}, "reason": reason, "message": f"{reason} of {uid}"}
        for uid in ("u", "its predecessor")
        for reason in ("ResourceLimitRemoved", "NetworkUnavailable")
    ]
    assert explained(explain_events, admit(pod({KEY: "lan"}), ()), events) == [Cause(text="ResourceLimitRemoved of u")]


def static(gateway, **more):
    return {"type": "static", "addresses": [{"address": "192.0.2.7/24", "gateway": gateway}], **more}


@pytest.mark.parametrize(
    ("ipam", "destination", "words"),
    [
        (static("192.0.2.1"), None, "no route uses the gateway 192.0.2.1 of network shop/lan"),
        (static("192.0.9.1"), None, "192.0.9.1 of network shop/lan is outside its subnet 192.0.2.0/24"),
        (static("192.0.2.1", routes=[{"dst": "10.9.0.0/16"}]), "10.9.0.0/16", None),
        (static("192.0.2.1", routes=[{"dst": "10.9.0.0/16"}]), None, "lacks the routes"),
        (static("192.0.2.1"), "0.0.0.0/0", "also takes its traffic to Services"),
        ({"type": "host-local", "subnet": "192.0.2.0/24"}, None, None),
        ({"type": "host-local", "subnet": "192.0.2.0/24", "gateway": "192.0.2.1"}, None, "no route uses"),
        ({}, None, "has no ipam type"),
        ({"type": "host-local", "subnet": "192.0.2.0/24", "gatway": "192.0.2.1"}, None, "mistake in ipam.gatway"),
        ({"type": "host-local"}, None, "has become invalid"),
    ],
)
def test_a_gateway_is_compared_with_the_routes_of_the_link(ipam, destination, words):
    found = findings_on_link({"ipam": ipam}, destination)
    assert [words in each.text for each in found if isinstance(each, Cause)] == ([True] if words else [])


@pytest.mark.parametrize(
    ("keys", "kind"),
    [
        ("logLevel log_file LogToStderr debug _comment description kubeconfig dataDir team x-ticket", Fact),
        ("mut mastr vlan vlanId gateway routes ipMasq parentInterface spoofchk", Cause),
    ],
)
def test_an_ignored_key_is_a_mistake_only_if_it_seems_meant_for_the_link(keys, kind):
    for key in keys.split():
        (finding,) = findings_on_link({key: "1", "ipam": {"type": "dhcp"}})
        assert (type(finding), f"{key}: ignored" in finding.text) == (kind, True), finding


@pytest.mark.parametrize(("pod_ips", "is_reported"), [(["10.244.0.2"], False), (["10.244.0.2", "fd00::2"], True)])
def test_an_ipv6_default_route_takes_services_only_in_a_cluster_with_ipv6(pod_ips, is_reported):
    ipam = {"type": "static", "addresses": [{"address": "2001:db8::7/64"}]}
    found = findings_on_link({"ipam": ipam}, "::/0", gateway="2001:db8::1", pod_ips=pod_ips)
    assert ["traffic to Services" in each.text for each in found] == ([True] if is_reported else [])


def test_an_address_from_a_router_needs_no_ipam():
    assert findings_on_link({"ipam": {}}, autoconfigured=["2001:db8::7/64"]) == []


def findings_on_link(keys, destination=None, *, gateway="192.0.2.1", pod_ips=(), autoconfigured=()):
    config = json.dumps({"type": "macvlan", "master": "eth1", **keys})
    definition = {"kind": "NetworkAttachmentDefinition", "metadata": {"name": "lan", "namespace": "shop"}}
    routes = [{"destination": destination, "gateway": gateway}] if destination else []
    device = {"driver": DRIVER, "pool": "n", "device": "mv"}
    entry = {"source": "FromClass", "opaque": {"driver": DRIVER, "parameters": {"routes": routes}}}
    data = {"apiVersion": "status.dragoman.dev/v1", "attachment": {"podUID": "u"}, "target": {"link": "x"}}
    data["attachment"]["attached"] = {"autoconfigured": list(autoconfigured)}
    subject = pod() | {"status": {"podIPs": [{"ip": ip} for ip in pod_ips]}}
    claim = {
        "spec": {"devices": {"requests": [{"name": "net1", "exactly": {"deviceClassName": "multus.shop.lan"}}]}},
        "status": {
            "allocation": {"devices": {"results": [device | {"request": "net1"}], "config": [entry]}},
            "devices": [device | {"data": data, "networkData": {"interfaceName": "net1", "ips": ["192.0.2.7/24"]}}],
        },
    }
    return explained(explain_routes, subject, [definition | {"spec": {"config": config}}], claims=[claim])
