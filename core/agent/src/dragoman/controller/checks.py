"""The checks that a controller plugin can ask for: what every node would refuse, by the plugins installed here."""

from collections.abc import Sequence

from dragoman.model.claims import parameters
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.reload.fragments import composition, fragment
from dragoman.settings import Settings
from dragoman.settings.documents import check_document
from dragoman.settings.installed import Installed
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, LinkPlugin


def check_settings(installed: Installed, body: JsonObject) -> Sequence[Fault]:
    """Return the errors of a NodeConfig, ClusterConfig or ConfigFragment."""
    if body.get("kind") != fragment.KIND:
        return check_document(body, installed).faults
    parsed = fragment.parse(fragment.essentials(body), installed)
    return composition.compose(Settings(), [parsed]).left_out.get(parsed, ())


def check_class(installed: Installed, settings_key: str, written: JsonObject) -> Sequence[Fault]:
    """Return the errors in a class's parameters for one manager's devices, whatever a claim adds."""
    managers = installed.managers
    if settings_key not in managers:
        return ()
    kinds = {key: parameters.Kind.of_manager(manager) for key, manager in managers.items()}
    link_plugins = [each for each in installed.descriptors if isinstance(each, LinkPlugin)]

    config = OpaqueConfig(source="FromClass", driver="", parameters=written)
    try:
        _, decoded = parameters.effective(
            [config], "", "", kinds[settings_key], class_known=False, installed=[*kinds.values(), *link_plugins]
        )
        check = managers[settings_key].check_parameters
        return [fault for fault in (check(decoded) if check else ()) if not isinstance(fault, ConfigWarning)]
    except InvalidConfig as error:
        return error.faults
