"""The default of ``Context.cluster``, for plugins that run outside the agent: every call raises an error."""

from __future__ import annotations

from typing import NoReturn

from dragoman_hookspecs.errors import DragomanError


class NoCluster:
    """A ``Cluster`` whose API server never answers. A plugin has to handle that error anyway."""

    def _fail(self, *_arguments: object, **_keywords: object) -> NoReturn:
        raise DragomanError(
            "Context.cluster has no API server here: only a node plugin in the agent has one. "
            "A controller or command uses the request of its hook, and a test passes a cluster to its Context"
        )

    get = list = watch = apply = create = update = delete = _fail
