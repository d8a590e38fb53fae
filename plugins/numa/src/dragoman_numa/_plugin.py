"""The hooks of the NUMA plugin: services in the agent that offer tokens and warn pods, and causes for ``explain``.

Every command imports this module, so the others are imported on use.
"""

from dragoman_hookspecs import ApplySettings, Context, NoSettings, RegisterExplainers, hookimpl
from dragoman_numa._alignment import read_cpu_nodes
from dragoman_numa._settings import NumaSettings
lazy from dragoman_numa._check import NumaCheck
lazy from dragoman_numa._explain import misalignment, missing_tokens
lazy from dragoman_numa._offers import Offers


class NumaService:
    """Offers the tokens of the listed resources. It has no thread, socket or watch until a resource is listed."""

    def __init__(self, context: Context, settings: NumaSettings) -> None:
        self._context = context
        self._settings = settings
        self._offers: Offers | None = None

    @hookimpl
    def start(self) -> None:
        """Offer the listed resources, and those that the previous run offered."""
        state_file = self._context.state_dir / "resources"
        if self._settings.resources or state_file.exists():
            self._offers = Offers(self._context, self._settings, state_file)
            self._offers.start()

    @hookimpl
    def apply_settings(self, request: ApplySettings) -> None:
        """Change the list without interrupting the resources that stay."""
        self._settings = request.new
        if self._offers:
            self._offers.configure(request.new)
        else:
            self.start()

    @hookimpl
    def stop(self) -> None:
        """Close the sockets. The kubelet remembers which pods have tokens."""
        offers, self._offers = self._offers, None
        if offers:
            offers.stop()


def create_check(context: Context, _settings: NoSettings) -> object:
    """Return the service that warns misaligned pods. On a machine with one NUMA node it observes no pod."""
    cpu_nodes = read_cpu_nodes(context.host.sys)
    if len(set(cpu_nodes.values())) < 2:
        return _NothingToCheck()
    return NumaCheck(context, cpu_nodes)


class _NothingToCheck:
    @hookimpl
    def start(self) -> None:
        """There is nothing to start."""

    @hookimpl
    def stop(self) -> None:
        """There is nothing to stop."""


class NumaCommands:
    """Extends ``dragoman explain``."""

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Register the causes of a pod that waits for tokens, or is not aligned."""
        request.add(missing_tokens)
        request.add(misalignment)
