"""Encodes and decodes what an NRI plugin changes in a container. The fake runtime supports only its variables."""

from collections.abc import Mapping
from typing import Any, Final

from dragoman_testkit.sandbox.messages import make

_MESSAGES: Final[dict[str, Any]] = make(
    "nri.adjustments",
    {
        "CreateContainerResponse": {"adjust": (1, "ContainerAdjustment")},
        "ContainerAdjustment": {"env": (4, "[KeyValue]")},
        "KeyValue": {"key": (1, "string"), "value": (2, "string")},
    },
)


def variables(answer: bytes) -> dict[str, str]:
    """Return the environment variables that a response to CreateContainer adds."""
    message = _MESSAGES["CreateContainerResponse"].FromString(answer)
    return {item.key: item.value for item in message.adjust.env}


def env_adjustment(variables: Mapping[str, str]) -> bytes:
    """Return a response to CreateContainer that adds these environment variables."""
    adjust = {"env": [{"key": key, "value": value} for key, value in variables.items()]}
    message = _MESSAGES["CreateContainerResponse"](adjust=adjust)
    data: bytes = message.SerializeToString()
    return data
