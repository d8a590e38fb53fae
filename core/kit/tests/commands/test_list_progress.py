"""The progress that is shown while a long list is read."""

import io
import sys
import time

from dragoman_hookspecs import ApiRefused
from dragoman_kit.commands.kinds import PODS
from dragoman_kit.commands.reader import CompactReader


class Terminal(io.StringIO):
    def isatty(self):
        return True


class ExpiringCluster:
    """Has three pods. Its first continue token expires, and it divides even a list without a limit into pages."""

    def __init__(self):
        self._answers = iter([page("a", "b", remaining=1), None, page("a", remaining=2), page("b", "c", remaining=0)])

    def get(self, _path):
        answer = next(self._answers)
        if answer is None:
            time.sleep(0.6)  # Progress is shown only after half a second.
            raise ApiRefused("the continue token is too old", status=410)
        return answer


def page(*names, remaining):
    metadata = {"continue": "token", "remainingItemCount": remaining} if remaining else {}
    return {"metadata": metadata, "items": [{"metadata": {"name": name}} for name in names]}


def test_progress_starts_again_after_a_continue_token_has_expired(monkeypatch):
    terminal = Terminal()
    monkeypatch.setattr(sys, "stderr", terminal)
    monkeypatch.setenv("COLUMNS", "80")

    pods = CompactReader(ExpiringCluster()).require(PODS)

    assert [pod["metadata"]["name"] for pod in pods] == ["a", "b", "c"]
    assert "reading pods: 1 of 3" in terminal.getvalue()
