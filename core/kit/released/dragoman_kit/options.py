"""A released path. New code uses ``dragoman_kit.commands.options``."""

from dragoman_kit.commands.options import MANIFESTS, context, files, kubeconfig, namespace, request_timeout

__all__ = ["MANIFESTS", "context", "files", "kubeconfig", "namespace", "request_timeout"]
