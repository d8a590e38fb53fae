"""All Kubernetes commands as one program, and CoreDNS, built from their published Go modules.

The first build takes a quarter of an hour of two cores and leaves 4 GB in Go's own build cache; a further one half a
minute. ``DRAGOMAN_KUBE_VERSION`` names the release; ``DRAGOMAN_KUBE_BIN`` a folder of ready programs, and
``DRAGOMAN_COREDNS`` a ready CoreDNS, which are then not built.
"""

import functools
import json
import os
import re
from pathlib import Path

from tests.cluster.harness.programs import cache, toolchain
from tests.cluster.harness.tools import Failed, again, run

PROGRAMS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl")
_SOURCE = Path(__file__).parent / "kube" / "main.go"
_DEFAULT = "1.37.2"
_COREDNS_SOURCE = _SOURCE.parent / "coredns" / "main.go"
_COREDNS = "1.14.3"
"""It must need no library in a newer version than the default release has."""


def version() -> str:
    """Give the release, without ``v``: the one that is named, or that of the ready programs. Raises ``Failed``."""
    release = os.environ.get("DRAGOMAN_KUBE_VERSION")
    if release is None and (given := os.environ.get("DRAGOMAN_KUBE_BIN")):
        release = _told_by(given)
    if not re.fullmatch(r"1\.\d+\.\d+\S*", release or _DEFAULT):
        raise Failed(f"{release!r} is no release of Kubernetes: name one such as {_DEFAULT}")
    return release or _DEFAULT


@functools.cache
def _told_by(folder: str) -> str:
    return run([Path(folder) / PROGRAMS[0], "--version"]).strip().removeprefix("Kubernetes v")


def minor() -> int:
    """Give the 37 of 1.37.2."""
    return int(version().split(".")[1])


def programs() -> Path:
    """Give the folder with the programs, built if need be."""
    if given := os.environ.get("DRAGOMAN_KUBE_BIN"):
        return Path(given)
    release = version()
    name = f"kube-{release}-{cache.digest(_SOURCE.read_bytes(), Path(__file__).read_bytes())}"
    return cache.kept(name, lambda folder, _: _build(folder, release))


def coredns() -> Path:
    """Return the program, built if need be."""
    if given := os.environ.get("DRAGOMAN_COREDNS"):
        return Path(given)
    name = f"coredns-{_COREDNS}-{cache.digest(_COREDNS_SOURCE.read_bytes(), Path(__file__).read_bytes())}"
    return cache.kept(name, lambda folder, _: _build_coredns(folder)) / "coredns"


def _build(folder: Path, release: str) -> None:
    stamp = "k8s.io/component-base/version.git"
    flags = f"-X {stamp}Version=v{release} -X {stamp}Major=1 -X {stamp}Minor={release.split('.')[1]}"
    _compile(folder / "kube", _SOURCE, _module(release), flags)
    for name in PROGRAMS:
        (folder / name).symlink_to("kube")


def _build_coredns(folder: Path) -> None:
    # With Kubernetes' versions of the libraries that both use, most of it is already in Go's cache.
    module = _module(_DEFAULT)
    module += f"require k8s.io/client-go {_staging_version(_DEFAULT)}\n"
    module += f"require github.com/coredns/coredns v{_COREDNS}\n"
    _compile(folder / "coredns", _COREDNS_SOURCE, module)


def _compile(program: Path, main: Path, module: str, linker_flags: str = "") -> None:
    source = program.parent / "source"
    source.mkdir()
    (source / "main.go").write_bytes(main.read_bytes())
    (source / "go.mod").write_text(module)
    go, env = toolchain.go(), toolchain.environment()
    again(lambda: run([go, "mod", "tidy"], cwd=source, env=env))
    run([go, "build", "-o", program, "-ldflags", f"-s -w {linker_flags}", "."], cwd=source, env=env)


def _staging_version(release: str) -> str:
    return f"v0.{release.split('.', 1)[1]}"


def _module(release: str) -> str:
    """Write the module file: the staging modules that the release replaces by folders, by their published versions."""
    download = [toolchain.go(), "mod", "download", "-json", f"k8s.io/kubernetes@v{release}"]
    found = json.loads(again(lambda: run(download, env=toolchain.environment())))
    text = Path(found["GoMod"]).read_text()
    godebug = re.findall(r"^godebug .*$", text, re.MULTILINE)  # the runtime behaves as in the release's own build
    staged = re.findall(r"^\s*(k8s\.io/[a-z-]+) => \./staging/", text, re.MULTILINE)
    lines = [
        "module dragoman.invalid/kube",
        f"go {toolchain.VERSION}.0",
        *godebug,
        f"require k8s.io/kubernetes v{release}",
        *(f"replace {name} => {name} {_staging_version(release)}" for name in staged),
    ]
    return "\n".join(lines) + "\n"
