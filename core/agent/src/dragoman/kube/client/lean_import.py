"""Imports the official client without the libraries that only its other features use.

Any import of the package ``kubernetes`` also loads requests, oauthlib and websocket, which take 8 MB. With Python's
lazy imports (PEP 810), each is loaded at its first use instead, so every kind of kubeconfig still works.
"""

import importlib
import sys

_USED = ("kubernetes.client.api_client", "kubernetes.client.rest", "kubernetes.config.kube_config")


def import_official_client() -> None:
    """Import the modules that ``KubeClient`` uses, and treat the imports in them as lazy.

    Call it before any thread is started, because the mode of imports is that of the whole process meanwhile.
    """
    mode, previous_filter = sys.get_lazy_imports(), sys.get_lazy_imports_filter()
    sys.set_lazy_imports_filter(lambda importer, *_: str(importer).partition(".")[0] == "kubernetes")
    sys.set_lazy_imports("all")
    try:
        for name in _USED:
            importlib.import_module(name)
    finally:
        sys.set_lazy_imports(mode)
        sys.set_lazy_imports_filter(previous_filter)
