"""Hooks of a command plugin.

A ``Commands`` plugin extends the ``dragoman`` program, and needs one of these hooks. Each is called once, and only
registers functions, which the program calls later.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from dragoman_hookspecs._cluster import Cluster, Connect, Connection
from dragoman_hookspecs._explainers import (
    CheckParameters,
    Explainer,
    NetworkExplainer,
    ObjectKind,
    ParameterFindings,
    StatusExplainer,
)
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.address_provider import CheckAddresses
from dragoman_hookspecs.allocations import AssignedAddresses, JsonObject
from dragoman_hookspecs.descriptors import Commands, Descriptor, DeviceManager
from dragoman_hookspecs.errors import DragomanError, Fault

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(Descriptor)
def register_commands(request: RegisterCommands) -> None:
    """Add commands to the ``dragoman`` program.

    When: the program starts.
    How often: once.
    May already be true: another plugin has a command of that name. The second is rejected, and both plugins are named.
    Never: do slow work during registration.
    Raises: any error leaves the command out and is shown by ``dragoman plugins``.
    """


@hook_of(Commands)
def register_checks(request: RegisterChecks) -> None:
    """Add checks of the plugin's own kinds to ``dragoman config check``.

    When: ``dragoman config check`` starts, on any machine that has the plugin.
    How often: once.
    May already be true: another plugin checks the same kind. Both checks run.
    Never: let a check change the objects, or read a cluster or a node.
    Raises: any error leaves the plugin's checks out, with a warning. An error in a check fails the command.
    """


@hook_of(Commands)
def register_bundle(request: RegisterBundle) -> None:
    """Add files to the support bundle of ``dragoman gather --cluster``.

    When: that command starts, on any machine that has the plugin.
    How often: once.
    May already be true: the bundle has a file of that name. The second is left out, with a warning.
    Never: collect Secrets, or a pod's environment, commands or annotations as a whole.
    Raises: any error leaves the plugin's files out, with a warning.
    """


@hook_of(Commands)
def register_explainers(request: RegisterExplainers) -> None:
    """Add causes, advice and facts to ``dragoman explain``, and networks and findings to ``dragoman status``.

    When: either command starts, on any machine that has the plugin.
    How often: once.
    May already be true: another plugin explains the same subject. All causes are shown, in the order of plugin names.
    Never: guess a cause from objects that could not be read, or advise changing a generated object.
    Raises: any error leaves the plugin's explainers out, with a warning. An error in an explainer becomes a note.
    """


# --- Requests ---------------------------------------------------------------------------------------------------------


def _nowhere(
    kubeconfig: Path | None, context: str | None, /, request_timeout: float | None = None
) -> AbstractContextManager[Connection]:
    """Refuse to connect. This is the default of ``RegisterCommands.connect``."""
    raise DragomanError("this program connects to no API server")


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterCommands:
    """The function with which a plugin adds commands, and the services that these commands can use."""

    add: Callable[[Any], None]
    """``add(command)`` adds one ``click.Command`` to the ``dragoman`` program. The commands of a ``click.Group`` named
    ``config`` are added to ``dragoman config``."""
    connect: Connect = _nowhere
    """``connect(kubeconfig, context)`` is a context manager that yields a ``Connection``. If both are None, it uses the
    settings, the environment or the pod's service account, and raises ``DragomanError`` if none is usable. Its
    argument ``request_timeout`` limits each request, in seconds. A request that takes more than five seconds is
    reported on standard error."""
    check_parameters: CheckParameters = lambda *_, **__: ParameterFindings()
    """``check_parameters(claim, classes, driver=, managers=)`` returns ``ParameterFindings``; see
    ``CheckParameters``."""
    explainers: Callable[[], Sequence[Explainer]] = tuple
    """Returns what all plugins add in ``register_explainers``."""
    managers: Callable[[], Sequence[DeviceManager]] = tuple
    """Returns the descriptors of the device managers that are installed where the command runs."""
    network_explainers: Callable[[], Sequence[NetworkExplainer]] = tuple
    """Returns what all plugins add with ``RegisterExplainers.add_network``."""


type CheckObjects = Callable[[Sequence[JsonObject]], Iterable[Iterable[Fault]]]
"""Takes all objects of one kind, and returns the errors of each in the same order."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reference:
    """A name with which one object refers to another, such as the class that a claim names.

    ``dragoman config check`` looks for the target in the files that it was given. It warns if they have only a similar
    name, or have the name only in another namespace or for another kind.
    """

    path: str
    """Where the name stands in the object."""
    name: str
    """The name. An empty one is ignored."""
    kinds: tuple[str, ...]
    """What the target may be: a kind of object, ``container port``, or ``KEY label`` for a value of the pod label
    ``KEY``."""
    namespace: str = ""
    """Where the target must be; empty for anywhere."""
    mistaken_for: tuple[tuple[str, str], ...] = ()
    """Pairs of a kind that users name here by mistake, and advice. The advice follows the words "to use that,"."""
    effect: str = ""
    """What happens without the target, if users would not notice it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GeneratedObject:
    """A ConfigFragment, AddressPool or DeviceClass that a controller would write for an object, its *source*."""

    body: JsonObject
    """The manifest."""
    source_path: Callable[[str], str]
    """Takes a path in ``body``, and returns the path in the source that the value comes from."""
    manager: str = ""
    """For a class: the settings key of the manager whose devices it selects, so that its parameters can be checked."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectGenerator:
    """How a controller turns the objects of a cluster-scoped kind into others."""

    kind: ObjectKind
    """The kind of the sources."""
    annotation: str
    """The annotation in which each generated object has the name of its source."""
    generate: Callable[[JsonObject, str], Sequence[GeneratedObject]]
    """``generate(source, driver)`` gets an unvalidated object. It raises ``InvalidConfig`` with paths in the source."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterChecks:
    """The functions with which a plugin adds checks to ``dragoman config check``.

    A check is a function ``check(objects)``. It gets, unvalidated, all objects in the given files that it was
    registered for. It returns a list of ``Fault`` for each, in the same order. Objects that differ may share a name, as
    in overlays. A ``ConfigWarning`` in the list is shown, but does not fail the command. A plugin's checks run in the
    order in which it added them, so a later check can use objects that an earlier one has kept.
    """

    add: Callable[[str, str, CheckObjects], None]
    """``add(api_version, kind, check)`` registers a check of one kind of object. Call it once for each version of the
    kind; the command itself reports other versions. ``add("*", "*", check)`` registers a check of pods and of
    workloads of any kind."""
    add_matching: Callable[[str, CheckObjects], None] = lambda *_: None
    """``add_matching(pattern, check)`` registers a check of the documents whose text matches a regular expression. They
    may be of any kind, or have none, like a chart's values. The pattern must be found both in the file as it is written
    and in the document as JSON."""
    add_references: Callable[[Callable[[JsonObject], Iterable[Reference]]], None] = lambda _: None
    """``add_references(find)`` makes the command warn of misspelt names of other objects. After the checks,
    ``find(object)`` gets each object of any kind, unvalidated, and returns a ``Reference`` for each name in it."""
    add_settings: Callable[[str, Callable[[Sequence[JsonObject]], None]], None] = lambda *_: None
    """``add_settings(key, receive)`` lets checks depend on a plugin's settings. The files may hold several sets of
    settings, such as the chart's values of each cluster. Before the checks, ``receive(sections)`` gets the section
    ``pluginConfigs.<key>`` of each valid set that has one."""
    add_addresses: Callable[[str, Callable[[str, str], Sequence[AssignedAddresses]]], None] = lambda *_: None
    """``add_addresses(type, assign)`` lets the command check routes against the subnets of the address provider
    ``type``. After the checks, ``assign(source, namespace)`` is called for a claim with ``addressFrom: {type:
    source}``. It returns one ``AssignedAddresses`` for each version of that source in the files, with an address from
    each subnet. It raises ``DragomanError`` if the namespace may not use the source. An unknown namespace is ""."""
    add_static_addresses: Callable[[Callable[[CheckAddresses], Iterable[Fault]]], None] = lambda _: None
    """``add_static_addresses(check)`` registers the counterpart of the hook ``check_addresses``. After the checks,
    ``check(request)`` is called for each claim or template with such addresses, and returns their errors."""
    add_notes: Callable[[Callable[[], Iterable[str]]], None] = lambda _: None
    """``add_notes(notes)`` registers a function that is called after the checks. It returns a line for each thing that
    they could not check. Notes do not fail the command, even with ``--strict``."""
    add_generator: Callable[[ObjectGenerator], None] = lambda _: None
    """``add_generator(generator)`` makes the command check each source through the objects that it yields, and report
    their errors in the source. ``--cluster`` reads the sources too. ``dragoman config diff`` can ``--delete`` one, and
    shows the generated objects to each controller's ``preview``."""
    managers: Mapping[str, DeviceManager] = field(default_factory=dict)
    """The descriptors of the device managers that the command could import, by settings key."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterBundle:
    """The function with which a plugin adds files to the support bundle of a cluster.

    ``collect(cluster, driver)`` returns the objects for a file. Each has its ``apiVersion`` and ``kind``, so that
    commands can read the file with ``-f``. ``cluster`` has the rights of the user. In the file, values that look like
    secrets are replaced.
    """

    add: Callable[[str, Callable[[Cluster, str], Sequence[JsonObject]]], None]
    """``add(name, collect)`` adds the file ``name.json``. The name is a DNS label."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterExplainers:
    """The functions with which a plugin registers its explainers.

    An explainer returns or yields any number of ``Cause``, ``Origin`` and ``Fact``. It gets the subjects of every DRA
    driver, and pods without claims, so it should read ``objects`` only once it knows that a subject concerns it.
    """

    add: Callable[[Explainer], None]
    """``add(explainer)`` registers a function that takes an ``ExplainSubject``, and is called for each subject."""
    add_status: Callable[[StatusExplainer], None] = lambda _: None
    """``add_status(explainer)`` registers a ``StatusExplainer``, which ``dragoman status`` calls."""
    add_network: Callable[[NetworkExplainer], None] = lambda _: None
    """``add_network(explainer)`` registers a ``NetworkExplainer``, which ``dragoman explain network`` calls."""
