"""Reads a pod's network, and its ports on the host, with iproute2. A fact is a key and a value, both text."""

import json
import re
import subprocess
from collections.abc import Iterator
from ipaddress import ip_address
from pathlib import Path
from typing import Any

type Facts = dict[str, str]
type _Pairs = Iterator[tuple[str, object]]

DESTINATIONS = ("8.8.8.8", "192.0.2.200", "198.51.100.200", "10.20.0.1", "2001:db8:f::1", "2001:db8:20::1")
"""Looked up from no address and from each of the pod's, to compare routing by its effect as well."""
_LINK_KEYS = ("mtu", "txqlen", "master", "ifalias", "gso_max_size")
_KIND_KEYS = ("mode", "id", "protocol")
_ROUTE_KEYS = ("gateway", "metric", "prefsrc", "scope", "metrics", "type", "nexthops")
_RULE_RESULT = ("priority", "table", "protocol")
_RANDOM_SYSCTLS = re.compile("stable_secret|fastopen_key|rss_key|reachable_time|nf_conntrack_count|/(eth0|lo|ifb-.*)/")


def sh(script: str, netns: Path | None = None) -> str:
    enter = ["nsenter", f"--net={netns}"] if netns else []
    done = subprocess.run([*enter, "sh", "-ec", script], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{script}: {done.stderr}"
    return done.stdout


def _lists(netns: Path | None, *commands: str) -> list[Any]:
    return [json.loads(line) for line in sh("; ".join(commands), netns).splitlines() if line]


def addresses(netns: Path, name: str) -> list[str]:
    """Return the global addresses of a link, without their prefix length."""
    ((link,),) = _lists(netns, f"ip -json address show {name}")
    return [each["local"] for each in link["addr_info"] if each["scope"] == "global"]


def observe(netns: Path, known_macs: str) -> Facts:
    """Return the facts of a pod. MACs count as random, except those in the text ``known_macs``."""
    listings = ("-details address", "-4 route show table all", "-6 route show table all", "-4 rule", "-6 rule")
    links, routes4, routes6, rules4, rules6, qdiscs = _lists(
        netns, *(f"ip -json {each}" for each in listings), "tc -json qdisc"
    )
    (eth0,) = [each["local"] for link in links if link["ifname"] == "eth0" for each in link["addr_info"][:1]]
    links = [link for link in links if link["ifname"] not in ("lo", "eth0")]
    pairs = [
        *(pair for link in links for pair in _link(link, known_macs)),
        *_routes("4", routes4),
        *_routes("6", routes6),
        *_rules("4", rules4),
        *_rules("6", rules6),
        *_lookups(netns, [each["local"] for link in links for each in link["addr_info"] if each["scope"] == "global"]),
        *_sysctls(netns),
        *_buckets(qdiscs, links),
    ]
    facts: dict[str, set[str]] = {}
    for key, value in (*pairs, *_host(links)):
        if value is not None:
            facts.setdefault(_general(key, eth0), set()).add(_general(str(value), eth0))
    return {key: ", ".join(sorted(values)) for key, values in facts.items()}


def _general(text: str, eth0: str) -> str:
    return re.sub("ifb-[0-9a-f]{8}", "ifb", text.replace(eth0, "ETH0"))


def _link(link: Any, known_macs: str) -> _Pairs:
    name, info = link["ifname"], link.get("linkinfo", {})
    yield f"link {name} kind", info.get("info_kind")
    if info.get("info_kind") == "ifb":
        return
    yield from ((f"link {name} {key}", link.get(key)) for key in _LINK_KEYS)
    yield from ((f"link {name} {key}", info.get("info_data", {}).get(key)) for key in _KIND_KEYS)
    yield f"link {name} table", _table(info.get("info_data", {}))
    yield f"link {name} flags", sorted(set(link["flags"]) - {"LOWER_UP", "NO-CARRIER", "M-DOWN"})
    yield f"link {name} mac", link["address"] if link["address"] in known_macs.lower() else "random"
    for each in link["addr_info"]:
        if each["scope"] == "link":
            yield f"address {name} link-local", "present"
        else:
            key = f"address {name} {each['local']}/{each['prefixlen']}"
            yield key, "present"
            yield from ((f"{key} {option}", each.get(option)) for option in ("broadcast", "dynamic", "noprefixroute"))


def _table(entry: Any) -> str:
    """Hide a number that nobody chose: vrf counts from 1, sbr from 100, and Dragoman's have six or seven digits."""
    return re.sub("^(1|10[0-9]|[0-9]{6,7})$", "own", str(entry.get("table", "main")))


def _routes(family: str, routes: Any) -> _Pairs:
    for route in routes:
        # The kernel adds these by itself, some of them only after duplicate address detection.
        if route.get("type") in ("local", "broadcast", "multicast", "anycast") or route["dst"] == "fe80::/64":
            continue
        key = f"route{family} table {_table(route)} {route['dst']} dev {route.get('dev')}"
        yield key, " ".join(f"{key} {route[key]}" for key in _ROUTE_KEYS if key in route)


def _rules(family: str, rules: Any) -> _Pairs:
    for rule in rules:
        selector = " ".join(f"{key} {value}" for key, value in rule.items() if key not in _RULE_RESULT)
        yield f"rule{family} {selector}", f"table {_table(rule)} priority {rule['priority']}"


def _lookups(netns: Path, sources: list[str]) -> _Pairs:
    questions = [
        f"{destination} from {source}" if source else destination
        for destination in DESTINATIONS
        for source in ("", *sources)
        if not source or ip_address(source).version == ip_address(destination).version
    ]
    answers = _lists(netns, *(f"ip -json route get {each} 2>/dev/null || echo '[{{}}]'" for each in questions))
    for question, (answer,) in zip(questions, answers, strict=True):
        yield f"lookup {question}", f"dev {answer.get('dev')} via {answer.get('gateway')}"


def _sysctls(netns: Path) -> _Pairs:
    for line in sh("cd /proc/sys; grep -rs '' net || true", netns).splitlines():
        path, _, value = line.partition(":")
        if not _RANDOM_SYSCTLS.search(path):
            yield f"sysctl {path.replace('/', '.')}", value


def _buckets(qdiscs: Any, links: Any) -> _Pairs:
    names = {link["ifname"] for link in links}
    for qdisc in (each for each in qdiscs if each["dev"] in names):
        yield f"qdisc {qdisc['dev']}", _configured(qdisc)
        if qdisc["kind"] == "tbf":
            yield _limit("ingress" if qdisc["dev"].startswith("ifb-") else "egress", qdisc)


def _configured(qdisc: Any) -> str | None:
    return None if qdisc["kind"] == "noqueue" else qdisc["kind"]


def _limit(direction: str, qdisc: Any) -> tuple[str, str]:
    # The kernel stores a burst as a time, which rounds it.
    return f"limit {direction}", f"rate {qdisc['options']['rate']} burst {qdisc['options']['burst']:.2g}"


def _host(links: Any) -> _Pairs:
    on_host, qdiscs, vlans = _lists(None, "ip -json -details address", "tc -json qdisc", "bridge -json vlan")
    by_index, by_name = ({link[key]: link for link in on_host} for key in ("ifindex", "ifname"))
    for link in links:
        if (lower := by_index.get(link.get("link_index"))) is None or link["linkinfo"]["info_kind"] == "ifb":
            continue
        if link["linkinfo"]["info_kind"] != "veth":
            yield f"link {link['ifname']} parent", lower["ifname"]
        elif "master" in lower:
            yield from _port(f"port of {link['ifname']}", lower, vlans, qdiscs)
            yield from _bridge(by_name[lower["master"]], on_host, vlans, qdiscs)


def _port(key: str, port: Any, vlans: Any, qdiscs: Any) -> _Pairs:
    options = port["linkinfo"]["info_slave_data"]
    yield from ((f"{key} {name}", port[name]) for name in ("master", "mtu"))
    yield f"{key} up", "UP" in port["flags"]
    yield from ((f"{key} {name}", options[name]) for name in ("hairpin", "isolated", "learning", "flood"))
    for vlan in (vlan for each in vlans if each["ifname"] == port["ifname"] for vlan in each["vlans"]):
        yield f"{key} vlan {vlan['vlan']}", vlan.get("flags", "tagged")
    for qdisc in (each for each in qdiscs if each["dev"] == port["ifname"]):
        yield f"qdisc {key}", _configured(qdisc)
        if qdisc["kind"] == "tbf":
            yield _limit("ingress", qdisc)


def _bridge(bridge: Any, on_host: Any, vlans: Any, qdiscs: Any) -> _Pairs:
    name = bridge["ifname"]
    yield f"bridge {name} mtu", bridge["mtu"]
    yield f"bridge {name} flags", sorted({"UP", "PROMISC"} & set(bridge["flags"]))
    yield f"bridge {name} vlan_filtering", bridge["linkinfo"]["info_data"].get("vlan_filtering")
    yield from (_limit("egress", each) for each in qdiscs if each["dev"].startswith("bwp") and each["kind"] == "tbf")
    for link in (each for each in on_host if each["ifname"].partition(".")[0] == name):
        for each in link["addr_info"]:
            if each["scope"] == "global":
                yield f"gateway {link['ifname']}", f"{each['local']}/{each['prefixlen']}"
        if port := next((each for each in on_host if each["ifname"] == link.get("link") and "master" in each), None):
            yield from _port(f"port of {link['ifname']}", port, vlans, [])
