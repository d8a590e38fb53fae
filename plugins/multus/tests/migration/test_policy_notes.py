"""What ``dragoman multus convert`` says about policies, their old enforcer and their CRD."""

import copy
import json
import random
import re

import pytest

from dragoman_kit import documents
from plugins.multus.tests.definitions import MACVLAN, definition, manifest
from plugins.multus.tests.migration import convert_command, report_command

BLUE = definition(MACVLAN)
POLICY = manifest("MultiNetworkPolicy", apiVersion="k8s.cni.cncf.io/v1beta1")
PLURALS = {
    "NetworkAttachmentDefinition": "definitions",
    "MultiNetworkPolicy": "multi_networkpolicies",
    "DaemonSet": "daemonsets",
    "ConfigMap": "configmaps",
    "CustomResourceDefinition": "customresourcedefinitions",
}
PROGRAM = "/usr/bin/multi-networkpolicy-iptables"
PREFIX = "--allow-ipv6-src-prefix=fd00:7::/64"
FILE = "--custom-v4-ingress-rule-file=/rules/in.txt"
RULES = manifest("ConfigMap", "extra", "system", data={"in.txt": "# for backups\n\nudp dport 4011 accept\n"})


def daemon(name="multi-networkpolicy", volumes=(), **container):
    pod = {"containers": [{"name": "main", "image": "example.com/a:1"} | container], "volumes": list(volumes)}
    return manifest("DaemonSet", name, "system", spec={"template": {"spec": pod}})


def mounting(volume, flag=FILE, **mount):
    mounts = [{"name": "host", "mountPath": "/"}, {"name": "rules", "mountPath": "/rules/"} | mount]
    return daemon(args=[flag], volumeMounts=mounts, volumes=[{"name": "host"}, {"name": "rules"} | volume])


def crd(*, keeps):
    rule = {"type": "object", "properties": {"from": {}}, "x-kubernetes-preserve-unknown-fields": keeps}
    spec = {"properties": {"ingress": {"items": rule}}, "x-kubernetes-preserve-unknown-fields": True}
    versions = [{"name": "v1beta1", "schema": {"openAPIV3Schema": {"properties": {"spec": spec}}}}]
    return manifest(
        "CustomResourceDefinition", "multi-networkpolicies.k8s.cni.cncf.io", None, spec={"versions": versions}
    )


def from_cluster(*bodies, **refusals):
    collections = {plural: [each for each in bodies if each["kind"] == kind] for kind, plural in PLURALS.items()}
    result = report_command.run("-o", "json", **collections | refusals)
    assert (result.exit_code, result.stderr) == (0, "")
    return "\n".join(note for row in json.loads(result.stdout) if "program" in row for note in row["notes"])


def from_files(*bodies):
    result = convert_command.run("-f", "-", given=[BLUE, *bodies])
    assert result.exit_code == 0
    return result.stderr


@pytest.fixture(params=[from_cluster, from_files])
def notes(request):
    return request.param


@pytest.mark.parametrize(
    "container",
    [
        {"args": ["--accept-icmp", PREFIX]},
        {"args": ["-accept-icmp=true", "-allow-ipv6-src-prefix", "fd00:7::/64", "--accept-icmpv6=false"]},
        {"command": [PROGRAM, "--accept-icmp=1"], "args": ["--allow-ipv6-src-prefix=::/0", PREFIX]},
        {"args": ["--accept-icmpv6", "--accept-icmp", PREFIX, "--accept-icmpv6=0", "--custom-v6-egress-rule-file="]},
        {
            "args": ["--accept-icmp=$(ON)", "--allow-ipv6-src-prefix=$(NET)", "--accept-icmpv6=$(OFF)"],
            "env": [{"name": name, "value": v} for name, v in (("ON", "true"), ("OFF", "F"), ("NET", "fd00:7::/64"))],
        },
        {"command": ["sh", "-c", f"{PROGRAM} --accept-icmp --allow-ipv6-src-prefix 'fd00:7::/64'; exit"]},
        {
            "command": ["/bin/bash", "-ec", "--"],
            "args": [f'# it\'s off: --accept-icmpv6\n[ $# = 0 ] && exec {PROGRAM} --accept-icmp\\\n "{PREFIX}">log'],
        },
        {"command": ["sh", "-c", f'OPTIONS="--accept-icmp {PREFIX}"\n{PROGRAM} $OPTIONS']},
        {
            "command": ["sh", "-c", f"{PROGRAM} ${{MORE}}"],
            "env": [{"name": "MORE", "value": f"--accept-icmp {PREFIX}"}],
        },
        {"command": ["sh", "-c", f'exec {PROGRAM} "$@"', "sh"], "args": ["--accept-icmp", PREFIX]},
    ],
)
def test_the_flags_in_effect_are_named_in_any_spelling(notes, container):
    text = notes(daemon(**container))
    assert re.findall(r"--(?:accept|allow|custom)\S+(?=[:,] )", text) == ["--accept-icmp", PREFIX]


@pytest.mark.parametrize(
    ("flag", "advice"),
    [
        ("--accept-icmp", "settings.pluginConfigs.policy.allowIcmp=true"),
        ("--accept-icmpv6", "settings.pluginConfigs.policy.allowIcmp=true"),
        (PREFIX, "ingress rule with an ipBlock"),
        ("--allow-ipv6-dst-prefix=fe80::/10, ff00::/8", "egress rule with an ipBlock"),
        ("--network-plugins=macvlan,sriov", "ignores networks of other types"),
    ],
)
def test_each_flag_has_its_advice_also_beside_policies(notes, flag, advice):
    text = notes(daemon(args=[flag]), POLICY)
    assert re.search(f"{flag}: .*{advice}", text)
    assert ("closes every open pod" in text) == ("ipBlock" in advice)
    assert ("filters only macvlan" in text) == ("plugins" not in flag)


@pytest.mark.parametrize(
    ("body", "found"),
    [
        (daemon("multus-networkpolicy", args=["--accept-icmp"]), True),
        (daemon("a", image="example.com/multi-network-policy-nftables:1", args=["--accept-icmp"]), True),
        (daemon("a", command=[PROGRAM, "--accept-icmp"]), True),
        (daemon("a", args=["--container-runtime-endpoint", "/run/cri.sock", "--accept-icmp"]), True),
        (daemon("firewall", args=["--accept-icmp"]), False),
    ],
)
def test_the_daemon_is_recognized_under_other_names(notes, body, found):
    assert ("--accept-icmp" in notes(body)) == found


@pytest.mark.parametrize(
    ("container", "places"),
    [
        ({"args": ["$(MORE)"], "env": [{"name": "MORE", "valueFrom": {}}]}, ["$(MORE)"]),
        ({"command": ["sh", "/scripts/start.sh"]}, ["/scripts/start.sh"]),
        ({"command": ["/start"]}, ["/start"]),
        ({"command": [PROGRAM, "--hostname-override", "$(NODE)", "--master=$(API)"]}, []),
    ],
)
def test_a_place_that_may_hide_flags_is_named(notes, container, places):
    assert re.findall(r"More flags may come from (\S+),", notes(daemon(**container))) == places


@pytest.mark.parametrize(
    "body",
    [
        mounting({"configMap": {"name": "extra"}}),
        mounting({"projected": {"sources": [{"configMap": {"name": name}} for name in ("gone", "extra")]}}),
        mounting({"configMap": {"name": "extra", "items": [{"key": "in.txt", "path": "a/b"}]}}, f"{FILE[:-6]}a//b"),
        mounting({"configMap": {"name": "extra"}}, f"{FILE}.4", mountPath="/rules/in.txt.4", subPath="in.txt"),
    ],
)
def test_a_rule_file_is_followed_to_its_config_map(notes, body):
    namesake = manifest("ConfigMap", "extra", "other", data={"in.txt": "drop"})
    text = notes(namesake, body, RULES)
    assert re.search(r"--custom-v4-ingress-rule-file: /rules/.* ConfigMap extra.*: `udp dport 4011 accept`\.\n", text)
    assert "closes every open pod" in text


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        (mounting({"hostPath": {"path": "/etc"}}), "no ConfigMap is mounted there"),
        (mounting({"configMap": {"name": "extra"}}, mountPath="/rul"), "no ConfigMap is mounted there"),
        (mounting({"configMap": {"name": "gone"}}), "ConfigMap gone was not found"),
        (mounting({"configMap": {"name": "extra"}}, f"{FILE}.4"), "ConfigMap extra has no text under in.txt.4"),
    ],
)
def test_a_rule_file_that_was_not_read_is_named_with_the_reason(notes, body, reason):
    assert f"was not read, because {reason}" in notes(body, RULES)


def test_a_file_of_rules_alone_is_recognized_by_its_name_and_printed_unchanged():
    rules = manifest("ConfigMap", "multi-networkpolicy-custom-rules", data={"v6": "accept\x1b[2J\n" * 23})
    result = convert_command.run("-f", "-", given=[rules, RULES])
    assert (result.exit_code, list(documents.parse(result.stdout_bytes))) == (0, [rules, RULES])
    assert result.stderr.count(r"`accept\x1b[2J`") == 20
    assert ("and 3 more" in result.stderr, "4011" in result.stderr) == (True, False)


def test_forwarded_traffic_is_mentioned_where_there_are_policies(notes):
    assert "filters the traffic that a selected pod forwards" in notes(POLICY)
    assert "forward" not in notes()


def test_one_namespace_learns_of_the_daemon_in_another():
    rows = report_command.programs("-n", "shop", daemonsets=[daemon(args=["--accept-icmp"])])
    assert ["allowIcmp" in str(row["notes"]) for row in rows] == [True]


@pytest.mark.parametrize("keeps", [True, False])
def test_a_crd_that_drops_unknown_keys_is_named(notes, keeps):
    text = notes(crd(keeps=keeps))
    assert ("allows everybody" in text, "Do not delete the CRD" in text) == (not keeps, not keeps)


def test_a_missing_right_for_the_crd_is_only_a_note():
    assert "was not checked" in from_cluster(POLICY, customresourcedefinitions=403)
    assert "CRD" not in from_cluster(POLICY, customresourcedefinitions=404)
    assert from_cluster(customresourcedefinitions=403) == ""


def test_a_missing_right_for_the_rules_is_named():
    rows = report_command.programs(daemonsets=[mounting({"configMap": {"name": "extra"}})], configmaps=403)
    assert "ConfigMap extra is one that you may not list" in str(rows)


def places(value):
    for key in list(value) if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield value, key
        yield from places(value[key])


def test_malformed_manifests_and_scripts_do_not_stop_the_conversion():
    chance = random.Random(1)
    body = mounting({"projected": {"sources": [{"configMap": {"name": "extra", "items": [{"key": "a"}]}}]}})
    body["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "A", "value": "a"}]
    given = []
    for original in (body, RULES, crd(keeps=False)):
        for index, _ in enumerate(places(original)):
            given.append(copy.deepcopy(original))
            parent, key = list(places(given[-1]))[index]
            parent[key] = chance.choice([None, 7, [[]], {"a": {}}])
    pieces = [*"\"'\\\n #$();=", "A=", "-c ", "$(A)", "--accept-icmp"]
    given += (daemon(command=["sh", "-c", "".join(chance.choices(pieces, k=12))]) for _ in range(100))
    assert "--accept-icmp" in from_files(*given)
