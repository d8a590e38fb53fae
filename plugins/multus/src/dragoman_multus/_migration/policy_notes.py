"""Notes on what changes for MultiNetworkPolicy when Dragoman enforces it in place of the multi-networkpolicy daemon.

They cover the daemon's flags and custom rules, and the CRD, in a cluster or in files. Nothing here blocks a move.
A ``Row`` is one item of a cluster's migration report. A CRD *prunes* if the API server drops unknown keys of a policy.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import object_at
from dragoman_kit.wording import some
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._migration import old_enforcer, program_advice
from dragoman_multus._migration.cluster_objects import CRD, Absent, Survey
from dragoman_multus._migration.convert import NETWORK_POLICY
from dragoman_multus._migration.old_enforcer import Daemon, Flag, RuleFile
from dragoman_multus._migration.row import Row

_PROGRAM: Final = "multi-networkpolicy"
_CRD_NAME: Final = "multi-networkpolicies.k8s.cni.cncf.io"
_RULES_SHOWN: Final = 20
_FLAG_ADVICE: Final = {
    Flag.ICMP: program_advice.ACCEPT_ICMP,
    Flag.ICMPV6: program_advice.ACCEPT_ICMPV6,
    Flag.SOURCE_PREFIX: program_advice.SOURCE_PREFIX,
    Flag.DESTINATION_PREFIX: program_advice.DESTINATION_PREFIX,
    Flag.PLUGINS: program_advice.NETWORK_PLUGINS,
}

type _ConfigMaps = Callable[[str], JsonObject | Absent]
"""Returns the ConfigMap of this name in the daemon's namespace."""


def of_cluster(survey: Survey, namespace: str | None) -> Iterator[Row]:
    """Yield the policies of one namespace or all, and the old enforcer and the CRD, which affect every namespace."""
    policies = survey.list(NETWORK_POLICY, namespace)
    general = (*program_advice.NETWORK_POLICY, program_advice.FORWARDED)
    rows = [Row.of(policy, _PROGRAM, notes=general) for policy in policies]
    for body in (*survey.list("Deployment"), *survey.list("DaemonSet")):
        config_maps = partial(survey.optional, "ConfigMap", body["metadata"].get("namespace"))
        if notes := _workload_notes(body, config_maps):
            # The general advice stands on the policies' rows. Without policies, it goes here.
            rows.append(Row.of(body, _PROGRAM, notes=notes if policies else (*general, *notes)))
    yield from rows

    crd = survey.optional(CRD, namespace=None, name=_CRD_NAME)
    if crd is Absent.DENIED and rows:
        yield Row(CRD, None, _CRD_NAME, _PROGRAM, notes=(program_advice.CRD_UNREAD, program_advice.CRD_REMEDY))
    elif not isinstance(crd, Absent) and _prunes(crd):
        yield Row.of(crd, _PROGRAM, notes=(program_advice.CRD_PRUNES, program_advice.CRD_REMEDY))


def of_files(manifests: Sequence[Manifest], namespace: str) -> Iterator[tuple[Manifest, Fault]]:
    """Yield each note with its manifest. ``namespace`` is that of objects that name none."""

    def namespace_of(body: JsonObject) -> str:
        return str(object_at(body, "metadata").get("namespace") or namespace)

    def config_map(beside: JsonObject, name: str) -> JsonObject | Absent:
        named = (candidate.body for candidate in config_maps if _name(candidate.body) == name)
        return next((body for body in named if namespace_of(body) == namespace_of(beside)), Absent.NOT_FOUND)

    config_maps = [source for source in manifests if source.body.get("kind") == "ConfigMap"]
    notes: list[tuple[Manifest, str]] = []
    for source in manifests:
        notes += [(source, note) for note in _workload_notes(source.body, partial(config_map, source.body))]

    with_daemon = {namespace_of(source.body) for source, _ in notes}
    # In a namespace whose daemon is not in the input, only a ConfigMap's name shows that it holds custom rules.
    for source in config_maps:
        if namespace_of(source.body) not in with_daemon:
            notes += ((source, note) for note in _config_map_notes(source.body))

    policies = [source for source in manifests if source.body.get("kind") == NETWORK_POLICY]
    if policies:
        notes.append((policies[0], program_advice.FORWARDED))
    for source in manifests:
        if source.body.get("kind") == CRD and _name(source.body) == _CRD_NAME and _prunes(source.body):
            notes += [(source, program_advice.CRD_PRUNES), (source, program_advice.CRD_REMEDY)]
    return ((manifest, Fault("", note)) for manifest, note in notes)


def _name(body: JsonObject) -> str:
    name = object_at(body, "metadata").get("name")
    return name if isinstance(name, str) else ""


def _workload_notes(body: JsonObject, config_maps: _ConfigMaps) -> list[str]:
    notes = (note for daemon in old_enforcer.daemons(body) for note in _daemon_notes(daemon, config_maps))
    return list(dict.fromkeys(notes))


def _daemon_notes(daemon: Daemon, config_maps: _ConfigMaps) -> Iterator[str]:
    for flag, advice in _FLAG_ADVICE.items():
        if value := daemon.flags.get(flag):
            yield f"--{flag}: {advice}" if flag in old_enforcer.SWITCHES else f"--{flag}={value}: {advice}"
    if Flag.PLUGINS not in daemon.flags:
        yield program_advice.DEFAULT_NETWORK_PLUGINS

    for file in daemon.rule_files:
        flags = ", ".join(f"--{flag}" for flag in file.flags)
        yield f"{flags}: {file.path} {_content(file, config_maps)}."
    if daemon.rule_files:
        yield program_advice.CUSTOM_RULES
    if daemon.rule_files or daemon.flags.keys() & {Flag.SOURCE_PREFIX, Flag.DESTINATION_PREFIX}:
        yield program_advice.WHERE_TO_ADD_RULES
    if daemon.unread:
        yield program_advice.FLAGS_UNREAD.format(places=", ".join(daemon.unread))


def _content(file: RuleFile, config_maps: _ConfigMaps) -> str:
    """Return where a file comes from and what it holds, as the predicate of a sentence."""
    reasons = []
    for name, key in file.sources:
        body = config_maps(name)
        if isinstance(body, Absent):
            reasons.append(f"ConfigMap {name} {body.value}")
            continue
        text = object_at(body, "data").get(key)
        if isinstance(text, str):
            return f"is the key {key} of ConfigMap {name}, with {_rules(text)}"
        reasons.append(f"ConfigMap {name} has no text under {key}")
    return f"was not read, because {' and '.join(reasons) or 'no ConfigMap is mounted there'}"


def _rules(text: str) -> str:
    rules = [f"`{line}`" for line in map(str.strip, text.splitlines()) if line and not line.startswith("#")]
    return f"these rules: {some(rules, _RULES_SHOWN)}" if rules else "no rules"


def _config_map_notes(body: JsonObject) -> list[str]:
    if not (old_enforcer.NAME.search(_name(body)) and "rules" in _name(body)):
        return []
    files = [f"{key} has {_rules(text)}." for key, text in object_at(body, "data").items() if isinstance(text, str)]
    return [*files, program_advice.CUSTOM_RULES, program_advice.WHERE_TO_ADD_RULES] if files else []


def _prunes(crd: JsonObject) -> bool:
    """Return whether the API server drops an unknown key anywhere in a policy's spec. The chart's CRD keeps them."""
    versions = [schema for path, schema in nested_objects(crd) if path.endswith("openAPIV3Schema.")]
    for version in versions:
        for _, schema in nested_objects(object_at(version, "properties", "spec")):
            if "properties" in schema and not schema.get("x-kubernetes-preserve-unknown-fields"):
                return True
    return False
