"""Builds the agent's settings for ``dragoman sandbox``: default pools, or the file of ``--with`` and its ``conf.d``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from importlib.util import find_spec
from pathlib import Path

from dragoman.settings.layers import Layer, Stack
from dragoman.settings.loading import Source, check, merged
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at, text_at
from dragoman_testkit.sandbox import samples
from dragoman_testkit.sandbox.command import _extensions

EXAMPLE_UPLINKS = ("eth1", "eth2")
"""The links that ``deploy/settings.yaml`` and ``deploy/examples`` expect."""

_RESERVED = frozenset({"driverName", "nodeName", "podUid", "kubernetes", "paths"})
"""Settings that would lead the agent out of the sandbox, to a real node's ledger or cluster."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SandboxSettings:
    """The settings files to write into the sandbox's folder."""

    main: JsonObject
    """The content of ``settings.yaml``."""
    pools: Sequence[str]
    """The names of the device pools. Each gets a DeviceClass."""
    drop_ins: Mapping[str, JsonObject] = field(default_factory=dict)
    """The content of the files in ``conf.d``, by file name."""
    notes: Sequence[str] = ()
    """Remarks to show to the user."""


def default(link_kind: str) -> SandboxSettings:
    """Return the demo's pools, and the pool ``storage`` of the examples."""
    settings = samples.settings(link_kind)
    exclusive, shared = EXAMPLE_UPLINKS
    settings["deviceManagerConfigs"]["macvlan"]["ifaces"] += [
        {"parentIfName": exclusive, "count": 2},
        {"parentIfName": shared, "count": 16, "shared": True},
    ]
    settings["pools"].append({"name": "storage", "filter": {"parentIfNames": [exclusive, shared]}})
    return SandboxSettings(main=_with_defaults(settings), pools=[pool["name"] for pool in settings["pools"]])


def read(file: Path) -> SandboxSettings:
    """Read a settings file and its ``conf.d``, without the keys that the sandbox sets. Raises ``DragomanError``."""
    files = Source(file, environ={}, required=True).read_files()
    # A layer is the content of one file. The first is the main file, and later ones override it.
    layers, ignored = [], []
    for layer in files.layers:
        data, reserved_keys = without_reserved(layer.data)
        layers.append(Layer(layer.name, data))
        if reserved_keys:
            ignored.append(f"{layer.name}: {', '.join(reserved_keys)}: ignored, the sandbox has its own")
    main, *drop_ins = layers

    loaded = check(Stack(layers))
    settings = loaded.settings
    pools = [pool.name for pool in settings.pools]
    for fragment in files.fragments:
        # A ConfigFragment's ``spec`` has a node selector and another ``spec``, which has the settings.
        pools += [text_at(pool, "name") for pool in objects_at(fragment.data, "spec", "spec", "pools")]

    return SandboxSettings(
        pools=list(dict.fromkeys(filter(None, pools))),
        main=_with_defaults(main.data),
        drop_ins={_yaml_name(Path(layer.name)): dict(layer.data) for layer in (*drop_ins, *files.fragments)},
        # ``losses`` are the values of one file that a later file overrides.
        notes=[*files.warnings, *map(str, loaded.losses), *ignored],
    )


def without_reserved(settings: Mapping[str, object]) -> tuple[JsonObject, Sequence[str]]:
    """Return the settings without the keys that the sandbox sets, and those keys."""
    return {key: settings[key] for key in settings if key not in _RESERVED}, sorted(_RESERVED.intersection(settings))


def _yaml_name(path: Path) -> str:
    return path.name if path.suffix in {".yaml", ".yml"} else f"{path.name}.yaml"


def _with_defaults(settings: Mapping[str, object]) -> JsonObject:
    # The agent has no pod here, so only its heartbeat shows that it is alive.
    defaults: JsonObject = {"logging": {"level": "debug"}, "monitoring": {"heartbeat": 3}}
    if find_spec("dragoman_pool_status"):
        # The plugin normally lets kube-controller-manager answer first, but the sandbox has none.
        defaults["pluginConfigs"] = {"poolStatus": {"graceSeconds": 0}}
    plugin_layers = [Layer("sandbox", of_plugin) for of_plugin in _extensions.default_settings()]
    return merged(Stack([Layer("sandbox", defaults), *plugin_layers, Layer("main", dict(settings))]))
