"""Converts a MultiNetworkPolicy for ``dragoman multus convert``.

Dragoman enforces such policies as they are. So a policy only gets a note, and the ``apiVersion`` that is served.
"""

from collections.abc import Sequence
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.kinds import NETWORK_POLICIES
from dragoman_kit.json_access import object_at
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._json.go_json import Findings, shown

_POLICY_FOR: Final = "k8s.v1.cni.cncf.io/policy-for"
_SERVED: Final = NETWORK_POLICIES.api_version
_SWITCHED_OFF: Final = "k8s.cni.cncf.io/v1beta2"
"""multi-networkpolicy's CRD defines it with the same fields, and does not serve it."""


def networks(body: JsonObject, namespace: str) -> list[NetworkName]:
    """Return the definitions that a policy is for. ``namespace`` applies if the policy names none."""
    own = str(object_at(body, "metadata").get("namespace") or namespace)
    entries = str(object_at(body, "metadata", "annotations").get(_POLICY_FOR) or "").split(",")
    names = (entry.rpartition("/") for entry in entries)
    return [NetworkName(scope.strip() or own, name.strip()) for scope, _, name in names]


def has_other_version(body: JsonObject) -> bool:
    """Return whether Dragoman does not read the policy's ``apiVersion``."""
    return body.get("apiVersion") != _SERVED


def convert(converted: Sequence[NetworkName], body: JsonObject, findings: Findings) -> Sequence[JsonObject]:
    """Return the policy, and record notes. ``converted`` are those of its definitions that become DeviceClasses.

    Each such class still reports its definition's name, so the policy keeps applying to it.
    """
    version = body.get("apiVersion")
    if version == _SWITCHED_OFF:
        findings.notes.append(Fault("apiVersion", f"became {_SERVED}, because {version} is not served"))
    elif version != _SERVED:
        raise InvalidConfig.at("apiVersion", f"must be {_SERVED}, not {shown(version)}")

    if converted:
        message = (
            f"applies to DeviceClass {', '.join(map(class_name, converted))}, also without the definition; "
            "`dragoman config check` checks its rules"
        )
        findings.notes.append(Fault("", message))
    return [body | {"apiVersion": _SERVED}]
