"""Remembers the links that may return to a running pod, although a new pod like it would be refused.

A refusal applies from a pod's next sandbox. But a lost link is detached and attached again within the same sandbox, and
to a link plugin that looks like the pod's start.
"""

from pathlib import Path

from dragoman_hookspecs import Attachment, Context, DetachLink
from dragoman_kit import files


class ReturningLinks:
    """One plugin's set of such links. Each is a file with the path of the pod's network namespace.

    No sandbox survives a power loss, so no file is synced. A failure is only logged.
    """

    def __init__(self, context: Context, plugin_type: str) -> None:
        self._folder = context.state_dir
        self._prefix = f"returning-{plugin_type}-"
        self._logger = context.logger

    def __contains__(self, link: Attachment) -> bool:
        return self._path(link).exists()

    def add(self, request: DetachLink) -> None:
        """Remember a link that has left its pod, unless it never worked there or the pod has ended."""
        if request.netns and request.link.record.attached:
            try:
                files.write_atomic(self._path(request.link), request.netns.path.encode(), durable=False)
            except OSError as error:
                self._logger.warning("cannot write %s: %s", self._path(request.link), error)

    def prune(self) -> None:
        """Forget the links whose sandboxes have ended."""
        for path in self._folder.glob(f"{self._prefix}*"):
            try:
                if not Path(path.read_text()).exists():
                    files.remove(path, durable=False)
            except OSError as error:
                self._logger.warning("cannot prune %s: %s", path, error)

    def _path(self, link: Attachment) -> Path:
        return self._folder / f"{self._prefix}{link.id}"  # the id differs for each sandbox
