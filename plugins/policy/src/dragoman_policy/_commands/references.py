"""Lists the networks, pod labels and port names that a policy refers to.

``dragoman config check`` looks each ``Reference`` up among the other objects that it checks, to find misspelt names.
Besides the kinds of objects, it knows the kinds ``container port`` and ``KEY label``, the values of a pod label.
"""

from collections.abc import Iterator

from dragoman_hookspecs import JsonObject, Reference
from dragoman_kit.commands.kinds import CLAIM_TEMPLATES, DEVICE_CLASSES, NETWORK_DEFINITIONS, NETWORKS
from dragoman_kit.json_access import list_at, object_at, text_at
from dragoman_kit.schema import dotted
from dragoman_policy._names import EVERY_LINK, FOR_CLASSES, FOR_DEFINITIONS, KIND

_TARGETS = {FOR_CLASSES: DEVICE_CLASSES.kind, FOR_DEFINITIONS: NETWORK_DEFINITIONS.kind}
_ADVICE = (
    (DEVICE_CLASSES.kind, f"name it in the annotation {FOR_CLASSES}"),
    (NETWORK_DEFINITIONS.kind, f"name it in the annotation {FOR_DEFINITIONS}"),
    (CLAIM_TEMPLATES.kind, f"name its class in the annotation {FOR_CLASSES}"),
)
"""What to do if a network's name turns out to be that of an object of another kind, by that kind."""
_NO_MATCH = "a policy that matches nothing protects no pod"


def references(body: JsonObject) -> Iterator[Reference]:
    """Yield a policy's networks, pod labels and named ports."""
    if body.get("kind") != KIND:
        return

    namespace = text_at(body, "metadata", "namespace")
    yield from _networks(body, namespace)
    yield from _labels(object_at(body, "spec"), "spec", namespace, _NO_MATCH)
    for direction, side in (("ingress", "from"), ("egress", "to")):
        for index, rule in enumerate(list_at(body, "spec", direction)):
            path = f"spec.{direction}[{index}]"
            for position, peer in enumerate(map(object_at, list_at(rule, side))):
                peer_namespace = "" if "namespaceSelector" in peer else namespace  # "" stands for any
                yield from _labels(peer, f"{path}.{side}[{position}]", peer_namespace)
            for position, port in enumerate(list_at(rule, "ports")):
                name = text_at(port, "port")
                yield Reference(path=f"{path}.ports[{position}].port", name=name, kinds=("container port",))


def _networks(body: JsonObject, own_namespace: str) -> Iterator[Reference]:
    for annotation, kind in _TARGETS.items():
        for entry in text_at(body, "metadata", "annotations", annotation).split(","):
            namespace, _, name = map(str.strip, entry.rpartition("/"))
            if name == EVERY_LINK:
                continue
            is_bare = annotation == FOR_DEFINITIONS and not namespace
            yield Reference(
                path=dotted(("metadata", "annotations", annotation)),
                name=name,
                kinds=(kind, NETWORKS.kind) if is_bare else (kind,),
                namespace=namespace or own_namespace,
                mistaken_for=_ADVICE,
                effect=_NO_MATCH,
            )


def _labels(owner: JsonObject, path: str, namespace: str, effect: str = "") -> Iterator[Reference]:
    """Yield the labels in the ``podSelector`` of ``owner``, which is a policy's spec or a peer."""
    for key, value in object_at(owner, "podSelector", "matchLabels").items():
        yield Reference(
            path=f"{path}.podSelector", name=str(value), kinds=(f"{key} label",), namespace=namespace, effect=effect
        )
