"""The state of a prepared VF, which the ledger stores as ``Prepared.state``.

It has all that a reboot or a rebind can change. Every recovery reads it from the kernel again.
"""

from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware import rdma
from dragoman_sriov.plan import Plan


@dataclass(frozen=True, slots=True, kw_only=True)
class State:
    """The state of a prepared VF. Records of older releases have only ``driver`` and ``vfio_group``."""

    driver: str | None = None
    vfio_group: str | None = None
    instance: str | None = None
    """The value of ``sysfs.instance``, which changes when the VF is recreated."""
    pf_name: str | None = None
    mac: str | None = None
    """The MAC that a workload gets under vfio."""
    guid: str | None = None
    rdma_devices: tuple[rdma.Instance, ...] = ()
    plan: Plan | None = None
    """A new record of the VF's state before the claim. It replaces the ledger row's once the VF has been recreated."""
    traffic_classes: JsonObject | None = None
    """The node's RDMA traffic classes, which replace those in the plan once the VF has been recreated."""

    def to_json(self) -> JsonObject:
        """Return the state in the form that hooks return."""
        values = {
            "driver": self.driver,
            "vfioGroup": self.vfio_group,
            "instance": self.instance,
            "pfName": self.pf_name,
            "mac": self.mac,
            "guid": self.guid,
            "plan": self.plan.to_json() if self.plan else None,
            "trafficClasses": self.traffic_classes,
        }
        return {key: value for key, value in values.items() if value is not None} | rdma.to_state(self.rdma_devices)

    @classmethod
    def from_json(cls, state: JsonObject) -> State:
        """Read what ``to_json`` returned."""
        return cls(
            driver=state.get("driver"),
            vfio_group=state.get("vfioGroup"),
            instance=state.get("instance"),
            pf_name=state.get("pfName"),
            mac=state.get("mac"),
            guid=state.get("guid"),
            rdma_devices=tuple(rdma.from_state(state)),
            plan=Plan.from_json(state["plan"]) if "plan" in state else None,
            traffic_classes=state.get("trafficClasses"),
        )
