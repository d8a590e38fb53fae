"""Prometheus' test runner for rules and queries, and the kinds of its operator."""

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import cache, debian
from tests.cluster.harness.tools import run


def program() -> Path:
    """Return the path of ``promtool``, unpacked from Debian's package."""
    root = cache.kept(f"promtool-{debian.SUITE}", lambda folder, _: debian.unpack(folder, "promtool"))
    return root / "usr" / "bin" / "promtool"


def run_tests(folder: Path, groups: Sequence[Any], tests: Sequence[Any]) -> None:
    """Run tests in the format of ``promtool test rules`` on these rule groups. Raises ``Failed``."""
    (folder / "rules.json").write_text(json.dumps({"groups": groups}))
    (folder / "tests.json").write_text(json.dumps({"rule_files": ["rules.json"], "tests": tests}))
    run([program(), "test", "rules", folder / "tests.json"])


def install_kinds(node: Node) -> None:
    """Create the Prometheus Operator's two kinds, without their schemas."""
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    for kind in ("ServiceMonitor", "PrometheusRule"):
        group, plural = "monitoring.coreos.com", f"{kind.lower()}s"
        spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}}
        spec["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
        crd = {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}
        node.api.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd)
    node.kubectl("wait", "--for=condition=Established", "--timeout=100s", "crds", "--all")
