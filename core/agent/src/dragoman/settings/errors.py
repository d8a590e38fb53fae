"""Errors in settings, with the layer that each came from."""

from dataclasses import dataclass, field

from dragoman_hookspecs import Fault, InvalidConfig


@dataclass(frozen=True, slots=True)
class LayeredFault(Fault):
    """An error and its layer: a file, ``environment DRAGOMAN_X``, a NodeConfig, or the built-in defaults."""

    layer: str
    line: int | None = field(default=None, kw_only=True, compare=False)
    """The line of a syntax error, which the message names too."""

    def __str__(self) -> str:
        return f"{self.layer}: {Fault.__str__(self)}"


class SettingsError(InvalidConfig):
    """Settings that cannot be used. ``faults`` holds every ``LayeredFault`` that was found."""

    faults: tuple[LayeredFault, ...]

    @classmethod
    def of_layer(cls, layer: str, message: str, path: str = "") -> SettingsError:
        """Create a ``SettingsError`` for a single error in this layer."""
        return cls([LayeredFault(path, message, layer)])
