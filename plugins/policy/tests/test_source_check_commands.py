"""What ``dragoman explain`` and ``dragoman status`` show of the source check."""

import pytest

from dragoman_hookspecs import ExplainStatus, ExplainSubject
from dragoman_policy._commands.source_check import explain_checked_links, unchecked_pods
from plugins.policy.tests.cluster import DRIVER, attached, claim, device_class, pod
from plugins.policy.tests.explanations import Objects

WEB, DB = pod("web", "web"), pod("db", "db")


def demand(config, check):
    config[0]["opaque"]["parameters"]["linkPlugins"] = {"sourceCheck": check}


def held(holder, check=None, **options):
    plugins = [] if check is None else [{"type": "sourceCheck"}]
    body = claim(holder, "192.0.2.1/24", attachment=attached(holder) | {"linkPlugins": plugins}, **options)
    body["status"]["reservedFor"] = [{"resource": "pods", "name": holder["metadata"]["name"]}]
    demand(body["status"]["allocation"]["devices"]["config"], check)
    return body


def facts(body, *classes):
    request = ExplainSubject(subject=WEB, claims=[body], driver=DRIVER, objects=Objects(classes, unknown=""))
    return [f"{fact.interface} {fact.text}" for fact in explain_checked_links(request)]


def problems(check, *claims, **options):
    lan = device_class("shop.lan")
    demand(lan["spec"]["config"], check)
    request = ExplainStatus(objects=Objects([lan, *claims], unknown=""), driver=DRIVER, **options)
    return [problem.message for problem in unchecked_pods(request)]


def test_explain_names_the_check_only_on_the_pods_own_checked_link():
    (fact,) = facts(held(WEB, {}))
    assert fact.startswith("net1 source check: ")
    assert "a reply from another link's address is dropped" in fact
    assert "under routed" in facts(held(WEB, {"routed": ["10.0.0.0/8"]}))[0]
    assert facts(held(WEB)) == facts(held(DB, {})) == []


def test_explain_says_that_a_link_is_older_than_its_class_s_check():
    lan = device_class("shop.lan")
    assert facts(held(WEB), lan) == []
    demand(lan["spec"]["config"], {})
    (fact,) = facts(held(WEB), lan)
    assert fact.startswith("net1 source check: none")


def test_explain_does_not_promise_a_check_that_is_not_repaired():
    body = held(WEB, {})
    body["status"]["devices"][0]["conditions"] = [{"reason": "Drifted", "message": "nft failed"}]
    body["status"]["devices"][0]["data"]["unrepairedLinkPlugins"] = ["sourceCheck"]
    assert "may not be in force" in facts(body)[0]


@pytest.mark.parametrize("node", ["", "node-1"])
def test_status_names_only_the_pods_that_are_older_than_their_class_s_check(node):
    (message,) = problems({}, held(WEB), held(DB, {}), held(pod("far", "far"), network="shop/wan"), node=node)
    assert message.startswith("pod shop/web: the source check was added to network shop/lan later")


def test_status_is_silent_for_another_node_and_for_a_key_without_a_value():
    assert problems({}, held(WEB), node="node-2") == problems(None, held(WEB)) == []
