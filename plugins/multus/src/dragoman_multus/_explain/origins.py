"""Maps generated classes, templates and claims to their definition or annotation, for ``dragoman explain``.

The command can then speak of what the user wrote, such as "network default/storage", and not of a generated name.
An ``Origin`` gives one object such a text. A pod is *converted* if admission has replaced its Multus annotation with a
claim from a generated template.
"""

from collections.abc import Iterator

from dragoman_hookspecs import ExplainSubject, JsonObject, Origin
from dragoman_kit.json_access import object_at
from dragoman_multus._definition import cluster_routes
from dragoman_multus._definition.names import KEEP_ROUTES_ANNOTATION, network_of, tag_class_name
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._pod import admission, vf_count


def explain_origins(request: ExplainSubject) -> Iterator[Origin]:
    """Yield the origins of the subject's classes, and of a converted pod's claim and template."""
    for name, network in classes(request).items():
        annotate = f'annotate network {network} with {KEEP_ROUTES_ANNOTATION}: "true"'
        advice = {cluster_routes.PARAMETER: f"{annotate}, which sets {cluster_routes.PARAMETER}"}
        yield Origin(kind="DeviceClass", name=name, text=f"network {network}", how_to_enable=advice)
        yield Origin(kind="DeviceClass", name=tag_class_name(network), text=f"the node selector of network {network}")
    if any(part.get("deviceClassName") == vf_count.NAME for _, part in nested_objects(list(request.claims))):
        yield Origin(kind="DeviceClass", name=vf_count.NAME, text="the count of free VFs")
    if template := template_of(request.subject):
        yield Origin(kind="ResourceClaimTemplate", name=template, text="the claim for its networks")
        for claim in request.claims:
            if object_at(claim, "metadata", "annotations").get(admission.POD_CLAIM_NAME) == admission.POD_CLAIM:
                yield Origin(kind="ResourceClaim", name=claim["metadata"]["name"], text="the claim for its networks")


def classes(request: ExplainSubject) -> dict[str, NetworkName]:
    """Return the definitions that the subject's claims ask for, by their class."""
    networks = {}
    for claim in request.claims:
        requests = object_at(claim, "spec", "devices").get("requests")
        for _, part in nested_objects(requests):
            name = str(part.get("deviceClassName", ""))
            if network := network_of(name):
                networks[name] = network
    return networks


def template_of(subject: JsonObject) -> str:
    """Return the name of a converted pod's template, and "" for any other subject."""
    if subject["kind"] != "Pod":
        return ""
    claims = object_at(subject, "spec").get("resourceClaims") or ()
    return next(filter(None, map(admission.named_template, claims)), "")
