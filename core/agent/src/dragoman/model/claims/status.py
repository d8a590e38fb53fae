"""What the agent writes to Kubernetes about prepared devices: entries of a claim's ``status.devices``, and events."""

from dataclasses import dataclass, replace

from dragoman.model.claims.claim import ClaimRef, Condition
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import JsonObject, NetworkData, PodEvent
from dragoman_kit.redaction import redact_text


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceStatus:
    """One entry of ``status.devices``."""

    driver: str
    pool: str
    device: str
    share_id: str | None
    conditions: tuple[Condition, ...]
    data: JsonObject
    network_data: NetworkData | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimStatus:
    """All of this driver's entries for one claim. An empty tuple removes them."""

    claim: ClaimRef
    devices: tuple[DeviceStatus, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class WrittenClaim:
    """What the API server's answer to a status write shows of the claim."""

    revision: int
    """Its resourceVersion."""
    has_other_drivers: bool = False
    """Whether it also has another driver's device. That driver may overwrite all of ``status.devices``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    """The object that an event is about."""

    kind: str
    """Such as ``Pod`` or ``ResourceClaim``."""
    namespace: str
    name: str
    uid: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Event:
    """A Kubernetes event."""

    subject: Subject
    reason: str
    """A constant in CamelCase."""
    message: str
    warning: bool = True
    """Whether its type is Warning, and not Normal."""
    annotations: tuple[tuple[str, str], ...] = ()

    @classmethod
    def on_pod(cls, sandbox: Sandbox, reason: str, message: str) -> Event:
        """Return a warning about the pod of a sandbox."""
        subject = Subject(kind="Pod", namespace=sandbox.pod_namespace, name=sandbox.pod_name, uid=sandbox.pod_uid)
        return cls(subject=subject, reason=reason, message=message)

    @classmethod
    def of_plugin(cls, sandbox: Sandbox, event: PodEvent) -> Event:
        """Return a plugin's event about the pod of a sandbox."""
        warning = cls.on_pod(sandbox, event.reason, redact_text(event.message))
        return replace(warning, warning=event.warning, annotations=tuple(event.annotations.items()))
