"""Validate the creation and update of DeviceClasses, DeviceTaintRules and ResourcePoolStatusRequests.

The objects are plain JSON values. ``value`` is the object in the request, and ``old`` the stored one.

Kubernetes has some rules twice: as handwritten code, like those here, and generated from tags on its API types.
``covered`` marks an error that is dropped if the generated rule reports it too. Its *origin* is that rule's name.
"""

from typing import Final

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import conditions, formats, metadata, opaque, tolerations
from dragoman_allocator.validation.errors import IMMUTABLE, Errors, covered, forbidden, invalid, too_many
from dragoman_allocator.validation.expressions import Budget, Compiler
from dragoman_allocator.validation.reading import same
from dragoman_allocator.validation.requests import MOST_CONFIGS, selectors

MOST_CONDITIONS: Final = 8
EXTENDED: Final = "format=k8s-extended-resource-name"


def create_class(value: JsonObject, compiler: Compiler) -> Errors:
    """Check a new class."""
    return metadata.check_class(value["metadata"]) + _class(value["spec"], old=None, compiler=compiler)


def update_class(value: JsonObject, old: JsonObject, compiler: Compiler) -> Errors:
    """Check an update of a class. Unchanged selectors are not compiled again, nor are unchanged parameters measured."""
    errors = metadata.check_class(value["metadata"])
    errors += metadata.check_update(value["metadata"], old["metadata"])
    return errors + _class(value["spec"], old["spec"], compiler)


def _class(spec: JsonObject, old: JsonObject | None, compiler: Compiler) -> Errors:
    def stored(name: str) -> bool:
        """Return whether this is an update that leaves the field unchanged."""
        return old is not None and same(spec.get(name), old.get(name))

    # Without a budget for their cost, the selectors are not compiled.
    budget = None if stored("selectors") else Budget(compiler)
    errors = selectors(spec.get("selectors", []), "spec.selectors", budget)

    config_is_stored = stored("config")
    errors += formats.listed(
        spec.get("config", []),
        "spec.config",
        MOST_CONFIGS,
        lambda config, path: opaque.configuration(config, path, stored=config_is_stored),
    )

    name = spec.get("extendedResourceName")
    if name is not None and not names.extended_resource(name):
        text = "must be a valid extended resource name"
        errors += covered([invalid("spec.extendedResourceName", name, text)], origin=EXTENDED)
    return errors


def create_taint_rule(value: JsonObject) -> Errors:
    """Check a new DeviceTaintRule."""
    return metadata.check(value["metadata"], namespaced=False) + _taint_rule(value["spec"], old_taint=None)


def update_taint_rule(value: JsonObject, old: JsonObject) -> Errors:
    """Check an update of a DeviceTaintRule."""
    errors = metadata.check_update(value["metadata"], old["metadata"])
    return errors + _taint_rule(value["spec"], old["spec"]["taint"])


def update_taint_rule_status(value: JsonObject, old: JsonObject) -> Errors:
    """Check an update of a DeviceTaintRule's status."""
    rule_conditions = value["status"].get("conditions", [])
    errors = metadata.check_update(value["metadata"], old["metadata"])
    errors += conditions.check(rule_conditions, "status.conditions")
    if len(rule_conditions) > MOST_CONDITIONS:
        errors.append(too_many("status.conditions", len(rule_conditions), MOST_CONDITIONS))
    return errors


def _taint_rule(spec: JsonObject, old_taint: JsonObject | None) -> Errors:
    selector, path = spec.get("deviceSelector", {}), "spec.deviceSelector"
    errors: Errors = []
    for name, check in (("driver", formats.driver), ("pool", formats.pool), ("device", formats.label)):
        if name in selector:
            errors += check(selector[name], f"{path}.{name}")
    return errors + tolerations.taint(spec["taint"], "spec.taint", old_taint)


def update_pool_request_status(value: JsonObject, old: JsonObject, features: Features = Features()) -> Errors:
    """Check an update of a ResourcePoolStatusRequest's status.

    A status is immutable once it is set. The exception, from 1.38 on, is a status that has no results yet and says
    ``WaitingForPools``: another status may replace it.
    """
    errors = metadata.check_update(value["metadata"], old["metadata"])
    can_wait = features.since("1.38")
    was_waiting = can_wait and _is_waiting(old.get("status", {})) and not _premature_results(old["status"])
    replaces_waiting = was_waiting and "status" in value

    if "status" in old and not replaces_waiting:
        if not same(value.get("status"), old["status"]):
            errors.append(invalid("status", value.get("status"), IMMUTABLE))
    elif "status" in value:
        errors += conditions.check(value["status"].get("conditions", []), "status.conditions")
        if can_wait and _is_waiting(value["status"]):
            errors += _premature_results(value["status"])
    return errors


def _is_waiting(status: JsonObject) -> bool:
    for condition in status.get("conditions", []):
        if condition.get("type") == "WaitingForPools":
            return bool(condition.get("status") == "True")
    return False


def _premature_results(status: JsonObject) -> Errors:
    """Return an error for each result that a status has although it is still waiting for pools."""
    when = "while WaitingForPools is True"
    errors = [forbidden("status.pools", f"must be empty {when}")] if status.get("pools") else []
    if status.get("poolCount"):
        errors.append(invalid("status.poolCount", status["poolCount"], f"must be 0 {when}"))

    types = {condition.get("type") for condition in status["conditions"]}
    final = [name for name in ("Complete", "Failed") if name in types]
    return errors + [invalid("status.conditions", name, f"must not be set {when}") for name in final]
