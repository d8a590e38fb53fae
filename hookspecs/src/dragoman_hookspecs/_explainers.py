"""The types with which plugins add to ``dragoman explain`` and ``dragoman status``.

A plugin registers functions, called explainers, in the hook ``register_explainers``. A command passes each of them its
question (``ExplainSubject`` or ``ExplainStatus``), and shows the causes and facts that they return.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from dragoman_hookspecs._problems import Problem
from dragoman_hookspecs.allocations import JsonObject
from dragoman_hookspecs.errors import Fault


@dataclass(frozen=True, slots=True)
class ObjectKind:
    """A kind of Kubernetes object, such as ``ObjectKind("v1", "Pod", "pods", namespaced=True)``."""

    api_version: str
    kind: str
    plural: str
    namespaced: bool = False


class ObjectReader(Protocol):
    """Reads the objects that ``explain`` is asked about: those of a cluster or of files, with ``--what-if`` applied."""

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        """Return the objects in one namespace, or in all. Each collection is read once. Do not change the objects.

        None means unknown: the user may not list them, or the files have no object of that kind. A kind that the
        cluster does not serve has no objects. Objects from files are not validated, but have a name and a namespace.
        A long list is decoded during each loop over it, so keep only what you need of its objects.
        """


@dataclass(frozen=True, slots=True, kw_only=True)
class ExplainSubject:
    """What ``dragoman explain`` is asked about."""

    subject: JsonObject
    """A Pod, ResourceClaim or ResourceClaimTemplate."""
    objects: ObjectReader
    """Reads the other objects that the command can see."""
    driver: str
    """Dragoman's driver name."""
    claims: Sequence[JsonObject] = ()
    """The subject's ResourceClaims as ``resource.k8s.io/v1``, also those that a template has yet to generate."""
    workload: str = ""
    """What created a pod, such as ``Deployment web``, or empty."""
    stuck: bool = False
    """Whether the command has found that the subject cannot get or use its devices."""
    unmatched: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """By DeviceClass, the nodes on which a stuck subject finds no device of that class at all."""
    is_sandbox: bool = False
    """Whether the cluster is ``dragoman sandbox``. Then advise neither kubectl nor a command that needs real nodes."""
    nearby_objects: ObjectReader | None = None
    """The reader that the property ``nearby`` returns. If it is None, that returns ``objects``."""

    @property
    def nearby(self) -> ObjectReader:
        """A reader like ``objects`` that is cheap in a large cluster, because it reads less.

        It may leave out the Events of other objects than the subject. If the subject is a pod on a node, it may also
        leave out other pods' claims, and other Nodes with their slices and reports.
        """
        return self.nearby_objects or self.objects


@dataclass(frozen=True, slots=True, kw_only=True)
class Cause:
    """What is wrong, in terms of what the user wrote, and what this user can do about it.

    For a subject that is not stuck, it is shown as a warning.
    """

    text: str
    """A clause that can follow "stuck because"."""
    advice: str = ""
    """What the user can do."""
    nodes: Sequence[str] = ()
    """The nodes that it explains; empty for all."""
    reason: str = ""
    """If this cause explains a node's problem or event, the ``reason`` of that. The command then does not show the
    problem or event too."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Origin:
    """The source of a generated object, such as the Multus definition from which a class was generated.

    ``explain`` shows the source instead of the object's name, and never advises changing the object.
    """

    kind: str
    """The generated object's kind."""
    name: str
    """The generated object's name."""
    text: str
    """What the user wrote, such as ``network default/storage``."""
    how_to_enable: Mapping[str, str] = field(default_factory=dict, hash=False)
    """For a generated class: how the user turns each boolean parameter on in the source. That advice replaces "set it
    to true"."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fact:
    """A line about the pod's link named ``interface``, or about the whole subject if that is empty."""

    text: str
    interface: str = ""


type Explainer = Callable[[ExplainSubject], Iterable[Cause | Origin | Fact]]
"""Returns what a plugin knows about one subject, the most important cause first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ParameterFindings:
    """What a check of a claim's parameters has found. Commands get it from ``RegisterCommands.check_parameters``."""

    errors: Sequence[Fault] = ()
    """Mistakes for which the agent on any node would refuse the claim."""
    warnings: Sequence[Fault] = ()
    """Findings that do not make the agent refuse the claim. Findings that make only some nodes refuse it, depending on
    their plugins, are warnings too."""


class CheckParameters(Protocol):
    """Checks a ``resource.k8s.io/v1`` ResourceClaim's parameters for ``driver``, by the agent's rules.

    ``classes`` are the claim's DeviceClasses, as far as they are known. If the claim is allocated, the copy of their
    parameters in its status counts instead. ``managers`` maps a request's name to the types of the managers whose
    devices the request can get. It leaves out the requests for which that is not known. ``drivers`` are those that have
    ResourceSlices. If they are given, parameters for another name that is nearly ``driver`` are an error.
    """

    def __call__(
        self,
        claim: JsonObject,
        classes: Sequence[JsonObject],
        *,
        driver: str,
        managers: Mapping[str, Collection[str]],
        drivers: Collection[str] = (),
    ) -> ParameterFindings:
        """Check one claim."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExplainStatus:
    """What ``dragoman status`` is asked about."""

    objects: ObjectReader
    """Reads the cluster's objects."""
    driver: str
    """Dragoman's driver name."""
    node: str = ""
    """The name of one node, or empty for the whole cluster."""
    is_local: bool = False
    """Whether the command runs beside the node's agent. It may then share the agent's memory limit, so list no pods or
    claims."""
    pod_events: Callable[[], Sequence[JsonObject]] = tuple
    """Returns the controller's Events about the pods that have devices now, and none if ``is_local``."""
    running_pods: Callable[[str], Sequence[JsonObject] | None] = lambda _: None
    """Returns the running pods of the node or cluster that match a label selector, also if ``is_local``. It returns
    None if the user may not list pods."""
    nearby_objects: ObjectReader | None = None
    """The reader that the property ``nearby`` returns. If it is None, that returns ``objects``."""
    check_parameters: CheckParameters = lambda *_, **__: ParameterFindings()
    """Checks a claim's parameters by the agent's rules."""

    @property
    def nearby(self) -> ObjectReader:
        """Like ``objects``, but it may leave out the slices of other drivers and other nodes."""
        return self.nearby_objects or self.objects


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkSummary:
    """A network for ``dragoman status`` to list."""

    name: str
    """The name that users know it by."""
    devices: Sequence[tuple[str, str]]
    """The devices whose free links ``status`` counts, each as a pair of its node and its name."""
    addresses: int | None = None
    """How many addresses it has; None if no pool counts them."""
    free_addresses: int | None = None
    """How many of them are free; None if no pool counts them."""
    nodes: int | None = None
    """How many nodes offer it; None to count those of ``devices``."""
    selected_nodes: int | None = None
    """How many nodes are meant to offer it; None if that is unknown."""
    device_class: str = ""
    """The class of all its claims, if other networks may share the ``devices``. Their links then do not count."""


type StatusExplainer = Callable[[ExplainStatus], Iterable[NetworkSummary | Problem | Cause]]
"""Returns what a plugin knows about the cluster. A ``Cause`` is advice, and is shown as a note.

A ``Problem`` makes ``status`` exit with 3. It is left out if an agent or the controller already reports a problem with
the same ``reason``.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExplainNetwork:
    """What ``dragoman explain network NAME`` is asked about."""

    network: JsonObject
    """The Network."""
    objects: ObjectReader
    """Reads the other objects that the command can see."""
    driver: str
    """Dragoman's driver name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Section:
    """A part of what ``dragoman explain network`` shows."""

    key: str
    """Its heading, and its key in JSON, such as ``pods``."""
    summary: str
    """One line, which also says what could not be read."""
    rows: Sequence[JsonObject] = ()
    """A table. All rows have the same keys, and their values are text, numbers or lists of text."""


type NetworkExplainer = Callable[[ExplainNetwork], Iterable[Section]]
"""Returns what a plugin knows about one Network."""
