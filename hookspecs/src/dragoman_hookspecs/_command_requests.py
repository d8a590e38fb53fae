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
    """Refuse to connect. This is the default of ``RegisterCommands.connect``."""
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
    """The function with which a plugin adds commands, and the services that these commands can use."""

    add: Callable[[Any], None]
    """``add(command)`` adds one ``click.Command`` to the ``dragoman`` program."""
    connect: Connect = _nowhere
    """``connect(kubeconfig, context)`` is a context manager that yields a ``Connection``. If both are None, it uses the
    settings, the environment or the pod's service account, and raises ``DragomanError`` if none is usable.
    ``request_timeout`` limits each request, in seconds. One that takes more than five is reported on standard error."""
    check_parameters: CheckParameters = lambda *_, **__: ParameterFindings()
    """``check_parameters(claim, classes, driver=, managers=)`` returns ``ParameterFindings``; see
    ``CheckParameters``."""
    explainers: Callable[[], Sequence[Explainer]] = tuple
    """Returns what all plugins add in ``register_explainers``."""
    managers: Callable[[], Sequence[DeviceManager]] = tuple
    """Returns the descriptors of the device managers that are installed where the command runs."""


CheckObjects = Callable[[Sequence[JsonObject]], Iterable[Iterable[Fault]]]
"""Takes all objects of one kind, and returns the errors of each in the same order."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reference:
    """A name in an object, which ``dragoman config check`` looks for in its input. Since 0.1.5.

    The command warns if the input has the name only nearly, in another namespace, or as another kind.
    """

    path: str
    """Where the name stands in the object."""
    name: str
    """The name. An empty one is ignored."""
    kinds: tuple[str, ...]
    """What may have that name: a kind of object, ``container port``, or ``KEY label`` for a label of pods."""
    namespace: str = ""
    """Where the target must be; empty for anywhere."""
    mistaken_for: tuple[tuple[str, str], ...] = ()
    """Kinds that users name here by mistake, each with advice that continues "to use that,"."""
    effect: str = ""
    """What happens without the target, if users would not notice it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterChecks:
    """The functions with which a plugin adds checks to ``dragoman config check``.

    ``check(objects)`` gets all its objects in the given files, unvalidated, and returns a list of ``Fault`` for each,
    in the same order. Objects that differ may share a name, as in overlays. A ``ConfigWarning`` in the list is shown,
    but does not fail the command. A plugin's checks run in the order in which it added them, so a later one can use
    the objects of an earlier one.
    """

    add: Callable[[str, str, CheckObjects], None]
    """``add(api_version, kind, check)`` registers a check; call it once for each version of the kind. The command
    itself reports other versions. ``add("*", "*", check)`` registers a check of pods and of workloads of any kind."""
    add_matching: Callable[[str, CheckObjects], None] = lambda *_: None
    """``add_matching(pattern, check)`` registers a check of the documents in whose text a regular expression is found.
    They may be of any kind or of none, as a chart's values are. The pattern must match both the file and the JSON."""
    add_references: Callable[[Callable[[JsonObject], Iterable[Reference]]], None] = lambda _: None
    """``add_references(find)``, since 0.1.5, makes the command look up the names in objects. After the checks,
    ``find(object)`` gets each object of any kind, unvalidated, and returns a ``Reference`` for each name in it."""
    add_settings: Callable[[str, Callable[[Sequence[JsonObject]], None]], None] = lambda *_: None
    """``add_settings(key, receive)``, since 0.1.6: before the checks, ``receive(sections)`` gets the section ``key`` of
    ``pluginConfigs`` from each valid set of settings that has one, such as the chart's values of each cluster."""
    add_addresses: Callable[[str, Callable[[str, str], Sequence[AssignedAddresses]]], None] = lambda *_: None
    """``add_addresses(type, assign)``, since 0.1.6, has routes checked against an address provider's subnets. After the
    checks, ``assign(source, namespace)`` returns an ``AssignedAddresses`` for each given version of the source, with an
    address of each of its subnets. It raises ``DragomanError`` to refuse the namespace, which is "" if unknown."""
    add_notes: Callable[[Callable[[], Iterable[str]]], None] = lambda _: None
    """``add_notes(notes)``, since 0.1.6: after the checks, ``notes()`` returns a line for each thing that they could
    not check. Notes do not fail the command, even with ``--strict``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterBundle:
    """The function with which a plugin adds files to the support bundle of a cluster.

    ``collect(cluster, driver)`` returns the objects for a file, each with its ``apiVersion`` and ``kind``, so that
    commands can read it with ``-f``. It has the rights of the user. Values that look like secrets are replaced.
    """

    add: Callable[[str, Callable[[Cluster, str], Sequence[JsonObject]]], None]
    """``add(name, collect)`` adds the file ``name.json``. The name is a DNS label."""
