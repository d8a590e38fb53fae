"""Recognizes the runtimes whose pods do not see a link that arrives after the sandbox has started.

Only the name of the RuntimeClass's handler shows the runtime. Installers vary it, as in ``runsc-kvm`` or ``kata-qemu``.
"""

from typing import Final

KATA: Final = "Kata Containers"
_BY_HANDLER_PART: Final = {"runsc": "gVisor", "gvisor": "gVisor", "kata": KATA}


def ignoring_links(handler: str) -> str | None:
    """Return the name of the handler's runtime if that ignores such links."""
    return next((runtime for part, runtime in _BY_HANDLER_PART.items() if part in handler), None)


def refusal(handler: str) -> str:
    """Return why a pod under such a runtime gets no link, as the end of a sentence about the pod."""
    return (
        f"runs under {ignoring_links(handler)} (runtime handler {handler}), which ignores devices that arrive after "
        "its sandbox has started; use another RuntimeClass"
    )
