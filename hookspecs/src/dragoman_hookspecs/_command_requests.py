"""The arguments of the hooks that extend the ``dragoman`` program."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Protocol

from dragoman_hookspecs._cluster import Cluster, Connect, Connection
from dragoman_hookspecs._explainers import Explainer
from dragoman_hookspecs.allocations import AssignedAddresses, JsonObject
from dragoman_hookspecs.descriptors import DeviceManager
from dragoman_hookspecs.errors import DragomanError, Fault
from dragoman_hookspecs.results import ParameterFindings


def _nowhere(
    kubeconfig: Path | None, context: str | None, /, request_timeout: float | None = None
) -> AbstractContextManager[Connection]:
    raise DragomanError("this program connects to no API server")


class CheckParameters(Protocol):
    """Checks a ``resource.k8s.io/v1`` ResourceClaim's parameters for ``driver``, by the agent's rules.

    ``classes`` are those of its DeviceClasses that are known; an allocation in its status takes precedence.
    ``managers`` has, by request name, the types of managers whose devices the request can get, where that is known.
    """

    def __call__(
        self, claim: JsonObject, classes: Sequence[JsonObject], *, driver: str, managers: Mapping[str, Collection[str]]
    ) -> ParameterFindings:
        """Check one claim."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterCommands:
    """``add(command)`` adds one ``click.Command`` to the ``dragoman`` program.

    ``connect(kubeconfig, context)`` is a context manager that yields a ``Connection``. If both are None, it uses the
    settings, the environment or the pod's service account, and raises ``DragomanError`` if none is usable.
    ``request_timeout`` limits each request, in seconds. One that takes more than five is reported on standard error.

    ``check_parameters(claim, classes, driver=, managers=)`` returns ``ParameterFindings``; see ``CheckParameters``.
    ``explainers()`` returns what all plugins add in ``register_explainers``.
    ``managers()`` returns the descriptors of the device managers that are installed where the command runs.
    """

    add: Callable[[Any], None]
    connect: Connect = _nowhere
    check_parameters: CheckParameters = lambda *_, **__: ParameterFindings()
    explainers: Callable[[], Sequence[Explainer]] = tuple
    managers: Callable[[], Sequence[DeviceManager]] = tuple


CheckObjects = Callable[[Sequence[JsonObject]], Iterable[Iterable[Fault]]]
"""Takes all objects of one kind, and returns the errors of each in the same order."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reference:
    """A name in an object, which ``dragoman config check`` looks for in its input. Since 0.1.5.

    The command warns if the input has the name only nearly, in another namespace, or as another kind.

    ``path``: where the name stands in the object.
    ``name``: the name. An empty one is ignored.
    ``kinds``: what may have that name: a kind of object, ``container port``, or ``KEY label`` for a label of pods.
    ``namespace``: where the target must be; empty for anywhere.
    ``mistaken_for``: kinds that users name here by mistake, each with advice that continues "to use that,".
    ``effect``: what happens without the target, if users would not notice it.
    """

    path: str
    name: str
    kinds: tuple[str, ...]
    namespace: str = ""
    mistaken_for: tuple[tuple[str, str], ...] = ()
    effect: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterChecks:
    """``add(api_version, kind, check)`` registers a check; call it once for each version of the kind.

    ``check(objects)`` gets all such objects in the given files, unvalidated, and returns a list of ``Fault`` for each,
    in the same order. Objects that differ may share a name, as in overlays. The command itself reports other versions.
    A ``ConfigWarning`` in the list is shown, but does not fail the command. A plugin's checks run in the order in
    which it added them, so a later one can use the objects of an earlier one.

    ``add("*", "*", check)`` registers a check of pods and of workloads of any kind.
    ``add_matching(pattern, check)`` registers a check of the documents in whose text a regular expression is found.
    They may be of any kind or of none, as a chart's values are. The pattern must match both the file and the JSON.

    ``add_references(find)``, since 0.1.5, has names followed. After the checks, ``find(object)`` gets each object of
    any kind, unvalidated, and returns a ``Reference`` for each name in it.

    ``add_settings(key, receive)``, since 0.1.6: before the checks, ``receive(sections)`` gets the section ``key`` of
    ``pluginConfigs`` from each valid set of settings that has one, such as the chart's values of each cluster.

    ``add_addresses(type, assign)``, since 0.1.6, has routes checked against an address provider's subnets. After the
    checks, ``assign(source, namespace)`` returns an ``AssignedAddresses`` for each given version of the source, with an
    address of each of its subnets. It raises ``DragomanError`` to refuse the namespace, which is "" if unknown.
    """

    add: Callable[[str, str, CheckObjects], None]
    add_matching: Callable[[str, CheckObjects], None] = lambda *_: None
    add_references: Callable[[Callable[[JsonObject], Iterable[Reference]]], None] = lambda _: None
    add_settings: Callable[[str, Callable[[Sequence[JsonObject]], None]], None] = lambda *_: None
    add_addresses: Callable[[str, Callable[[str, str], Sequence[AssignedAddresses]]], None] = lambda *_: None


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterBundle:
    """``add(name, collect)`` adds the file ``name.json`` to the support bundle of a cluster. The name is a DNS label.

    ``collect(cluster, driver)`` returns the objects for that file, each with its ``apiVersion`` and ``kind``, so that
    commands can read it with ``-f``. It has the rights of the user. Values that look like secrets are replaced.
    """

    add: Callable[[str, Callable[[Cluster, str], Sequence[JsonObject]]], None]
