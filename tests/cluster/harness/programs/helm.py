"""The Helm program, and the chart rendered without a cluster."""

import json
import os
import re
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from tests.cluster.harness.programs import cache, toolchain
from tests.cluster.harness.tools import again, run

VERSION, VERSION_3 = "4.2.0", "3.19.0"
DEPLOY = Path(__file__).parents[4] / "deploy"
CHART = DEPLOY / "chart"
NAME = "dragoman"
"""Of the release and of its namespace."""

_NAMESPACE = f"""\
# Rendered from deploy/chart by `python -m tests.cluster manifests`. Do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: {NAME}
  labels:
    pod-security.kubernetes.io/enforce: privileged
"""
_MANIFESTS = {
    "agent-access.yaml": ["agent-access"],
    "controller-access.yaml": ["controller-access", "network-controller"],
    "install/dragoman.yaml": [
        "settings",
        "agent",
        "controller",
        "admission",
        "network-admission",
        "pool-protection",
        "vf-count-admission",
    ],
}
"""Files under deploy/manifests and their templates. Agents that run on the host need only those at the top."""
_OVERRIDES = re.compile(r'^ *- \{name: (DRAGOMAN_PATHS__\w+|AGENT_REQUIRED_IMPORTS), value: ".*"\}\n', re.MULTILINE)
"""Users of the plain manifests change these settings in the ConfigMap, which these variables would override."""
_CHECKSUMS = re.compile(r"^  annotations: \{checksum/values: .*\n", re.MULTILINE)


def program(version: str = VERSION) -> Path:
    """Return the path of ``helm``: conda-forge's package if micromamba is installed, or else built with Go.

    ``DRAGOMAN_HELM_3`` names a ready program to use as Helm 3, since conda-forge lacks the newest ones.
    """
    if version == VERSION_3 and (given := os.environ.get("DRAGOMAN_HELM_3")):
        return Path(given)

    def install(folder: Path, _: Path) -> None:
        if shutil.which("micromamba"):
            package = f"kubernetes-helm={version}"
            again(lambda: run(["micromamba", "create", "-y", "-p", folder / "env", "-c", "conda-forge", package]))
            (folder / "helm").symlink_to("env/bin/helm")
        else:
            env = toolchain.environment() | {"GOBIN": str(folder)}
            module = f"helm.sh/helm/v{version.partition('.')[0]}"
            # The chart recognises Helm's own program by the commit that its releases are built with.
            commit = f"-ldflags=-X {module}/internal/version.gitCommit=v{version}"
            again(lambda: run([toolchain.go(), "install", commit, f"{module}/cmd/helm@v{version}"], env=env))

    return cache.kept(f"helm-{version}", install) / "helm"


def options(values: Mapping[str, Any]) -> list[str]:
    """Return the options that set these values."""
    return [f"--set-json={key}={json.dumps(value)}" for key, value in values.items()]


def template(values: Mapping[str, Any], *more: str, chart: Path = CHART, release: str = NAME) -> str:
    """Render the chart. Raises ``Failed``."""
    return run([program(), "template", release, chart, f"--namespace={NAME}", *options(values), *more])


def without_checksums(text: str) -> str:
    """Remove the checksums of the values from rendered output. They change even for a value that has no effect."""
    return _CHECKSUMS.sub("", text)


def objects(text: str) -> dict[str, Any]:
    """Parse rendered output. The keys have the form ``Kind/name``."""
    found = [each for each in yaml.load_all(without_checksums(text), yaml.CSafeLoader) if each]
    by_name = {f"{each['kind']}/{each['metadata']['name']}": each for each in found}
    assert len(by_name) == len(found), "two objects have one name"
    return by_name


def manifests() -> dict[Path, str]:
    """Return what the files under deploy/manifests must contain."""
    texts = {
        DEPLOY / "manifests" / file: _NAMESPACE + template({}, *(f"--show-only=templates/{n}.yaml" for n in names))
        for file, names in _MANIFESTS.items()
    }
    return {path: without_checksums(_OVERRIDES.sub("", text)).rstrip() + "\n" for path, text in texts.items()}


def write_manifests() -> None:
    """Bring deploy/manifests up to date."""
    for path, text in manifests().items():
        path.write_text(text)
