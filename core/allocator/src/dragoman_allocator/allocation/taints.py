"""Decide which taints a device has, from its driver or from DeviceTaintRules, and which are tolerated (KEP-5055)."""

from collections.abc import Iterable, Sequence

from dragoman_allocator.objects import DeviceTaint, DeviceTaintRule, DeviceToleration, ResourceSlice


def tolerates(toleration: DeviceToleration, taint: DeviceTaint) -> bool:
    """Return whether the toleration covers the taint. An empty effect or key matches all, a bad operator none."""
    if toleration.effect not in ("", taint.effect) or toleration.key not in ("", taint.key):
        return False
    if toleration.operator in ("", "Equal"):
        return toleration.value == taint.value
    return toleration.operator == "Exists"


def untolerated(taints: Iterable[DeviceTaint], tolerations: Sequence[DeviceToleration]) -> bool:
    """Return whether one of the taints is covered by no toleration."""
    return any(not any(tolerates(toleration, taint) for toleration in tolerations) for taint in taints)


def rules_for(
    rule_set: Sequence[DeviceTaintRule], slice_: ResourceSlice, *, fixed: bool
) -> list[tuple[str | None, DeviceTaint]]:
    """Return the taints that rules put on the slice's devices, in the order of the rules.

    Each entry is (device name, taint), with None as the name for every device.

    A rule without a selector taints nothing. Before Kubernetes 1.37.1 it tainted everything. ``fixed`` says whether
    the cluster has that fix.
    """
    taints: list[tuple[str | None, DeviceTaint]] = []
    for rule in rule_set:
        selector = rule.spec.device_selector
        if selector is None:
            if not fixed:
                taints.append((None, rule.spec.taint))
        elif selector.driver in (None, slice_.spec.driver) and selector.pool in (None, slice_.spec.pool.name):
            taints.append((selector.device, rule.spec.taint))
    return taints


def blocking(taints: Iterable[DeviceTaint]) -> tuple[DeviceTaint, ...]:
    """Return the taints whose effect keeps a device from being allocated unless tolerated."""
    return tuple(taint for taint in taints if taint.effect in ("NoSchedule", "NoExecute"))
