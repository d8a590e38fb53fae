"""Runtimes besides those of ``runtime.py``, each fetched or built when a test first needs it."""

from pathlib import Path

from tests.cluster.harness.programs import cache, debian, runtime, toolchain
from tests.cluster.harness.tools import Failed, again, run

DEFAULT_CONTAINERD = "2.1"
_SUITE_WITH_1_7 = "trixie"
_MODULE, _VERSION = "github.com/containerd/containerd/v2", "2.4.2"
_GO_MOD = f"""module dragoman.invalid/containerd
go {toolchain.VERSION}.0
godebug default=go1.26
require {_MODULE} v{_VERSION}
"""
_TAGS = "no_btrfs,no_devmapper,no_zfs,no_tracing"
_CRUN = ("crun", "libc6", "libseccomp2", "libblake3-0", "libjson-c5", "libcap2", "libsystemd0")


def containerd(release: str) -> Path:
    """Return the folder with the daemon and the shim of a release. Raises ``Failed``."""
    if release == DEFAULT_CONTAINERD:
        return runtime.installed() / "bin"
    if release == "1.7":
        return cache.kept(f"runtime-containerd-{_SUITE_WITH_1_7}", _fetch_containerd) / "usr" / "bin"
    if release == "2.4":
        return cache.kept(f"runtime-containerd-{_VERSION}-{cache.digest(_GO_MOD, _TAGS)}", _build_containerd)
    raise Failed(f"the tests have no containerd {release}: choose 1.7, {DEFAULT_CONTAINERD} or 2.4")


def oci_runtime(name: str) -> Path:
    """Return the program that starts containers. Raises ``Failed``."""
    if name == "runc":
        return runtime.installed() / "bin" / name
    if name == "crun":
        return cache.kept(f"runtime-crun-{debian.SUITE}-{cache.digest(*_CRUN)}", _fetch_crun) / "bin" / name
    raise Failed(f"the tests have no OCI runtime {name}: choose runc or crun")


def _fetch_crun(folder: Path, final: Path) -> None:
    debian.unpack(folder / "root", *_CRUN)
    (folder / "bin").mkdir()
    runtime.place(folder, final, Path("root/usr/bin/crun"))


def _fetch_containerd(folder: Path, _: Path) -> None:
    debian.unpack(folder, "containerd", suite=_SUITE_WITH_1_7)


def _build_containerd(folder: Path, _: Path) -> None:
    def go(verb: str, *options: str) -> None:
        commands = [f"{_MODULE}/cmd/containerd", f"{_MODULE}/cmd/containerd-shim-runc-v2"]
        words = [toolchain.go(), verb, "-mod=mod", f"-tags={_TAGS}", *options, *commands]
        run(words, cwd=folder, env=toolchain.environment())

    (folder / "go.mod").write_text(_GO_MOD)
    again(lambda: go("list", "-deps"))
    go("build", "-o", ".", "-ldflags", "-s -w")
