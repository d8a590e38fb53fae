"""Builds ``deploy/Dockerfile`` with buildah, without a daemon or an image registry.

The base is a minimal Debian from mmdebstrap, with conda-forge's Python from micromamba.
"""

import functools
import platform
import re
import shutil
import sys
import tempfile
import time
from pathlib import Path

from packaging.markers import Marker

from tests.cluster.harness.programs import cache, runtime
from tests.cluster.harness.tools import Failed, again, run
from tests.compat.commits import LAST

REPOSITORY = "dragoman.invalid/dragoman"
STANDARD, EXTENDED = "standard", "extended"
"""Tags: the image as shipped, and with the example plugin added as docs/operate/other-installs.md describes."""
RELEASED = LAST[:7]
"""Tag: the last release, built from git history."""

WORKSPACE = Path(__file__).parents[4]
_KEEP_SECONDS = 1800
_EXAMPLE = WORKSPACE / "docs" / "examples" / "dragoman-example"
_LOCKS = ("requirements.lock", "requirements-build.lock")
PYTHON = (WORKSPACE / ".python-version").read_text().strip()
_PYTHON_PREFIX = "/opt/python"
_SUITE = "bookworm"
_PACKAGES = "libstdc++6,nftables"
_PATH = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_GLIBC_MINOR = 36
"""Of that suite, which is the oldest base."""

ARCHITECTURES = {"amd64": "x86_64", "arm64": "aarch64"}
"""The names that images and Debian use, with those of the kernel and of wheels."""
NATIVE = {machine: name for name, machine in ARCHITECTURES.items()}.get(platform.machine(), platform.machine())


@functools.cache
def archives() -> Path:
    """Return the folder with ``<tag>.tar`` for both tags, rebuilt when a source file has changed."""
    digest = cache.digest(_documented_dockerfile(), *(path.read_bytes() for path in _sources()))
    folder = cache.kept(f"image-{digest}", _build)
    folder.touch()
    return folder


def standard_id() -> str:
    """Return the id of the standard image."""
    return (archives() / "id").read_text()


def build(name: str, archive: Path, *options: str, base: str | None = None, architecture: str = NATIVE) -> str:
    """Build the checkout's image into an archive, and return its id. ``base`` is pulled and replaces Debian's."""
    image = pull(base, architecture) if base else _base(architecture)
    wheels = _locked_wheels(WORKSPACE, architecture, python_version(image, architecture) if base else PYTHON)
    return _build_workspace(WORKSPACE, name, archive, wheels, image, f"--arch={architecture}", *options)


def pull(base: str, architecture: str) -> str:
    """Pull an image and return its id, because its name stands for one architecture at a time."""
    return again(lambda: _buildah("pull", f"--arch={architecture}", base)).strip()


def python_version(image: str, architecture: str) -> str:
    """Return the version of an image's Python, such as ``3.15``. Raises ``Failed``."""
    script = "import sysconfig; print(sysconfig.get_python_version())"
    return run_in(image, architecture, "python3", "-c", script).strip()


def build_plugin(project: Path, name: str, archive: Path, *, released: bool = False) -> None:
    """Build a plugin's own Dockerfile, with a local busybox and the standard image, or else the last release's."""
    dragoman = pull(f"docker-archive:{released_archive()}", NATIVE) if released else standard_id()
    wheels = _locked_wheels(_release() if released else WORKSPACE)
    bases = [f"--build-arg=DRAGOMAN={dragoman}", f"--build-arg=BASE={_busybox()}"]
    _build_image(project, name, archive, wheels, "--layers=false", *bases)


def run_in(image: str, architecture: str, *command: str) -> str:
    """Run a command in a new container of a built image, and return its output. Raises ``Failed``."""
    container = _buildah("from", "--pull-never", f"--arch={architecture}", image).strip()
    try:
        return _buildah("run", "--isolation=chroot", container, "--", *command)
    finally:
        _buildah("rm", container)


def released_archive() -> Path:
    """Return the archive of the last release's image."""
    return _release() / f"{RELEASED}.tar"


def released_chart() -> Path:
    """Return the folder of the last release's chart."""
    return _release() / "deploy" / "chart"


def _release() -> Path:
    def fill(folder: Path, _: Path) -> None:
        with tempfile.TemporaryDirectory() as scratch:
            source = Path(scratch)
            # Fails in a shallow clone, which lacks the commit.
            run(["git", "-C", WORKSPACE, "archive", f"--output={source / '.tar'}", LAST])
            run(["tar", "--extract", f"--file={source / '.tar'}", f"--directory={source}"])
            name, archive = f"{REPOSITORY}:{RELEASED}", folder / f"{RELEASED}.tar"
            _build_workspace(source, name, archive, _locked_wheels(source), _base(NATIVE))
            shutil.copytree(source / "deploy", folder / "deploy")
            for lock in _LOCKS:
                shutil.copy(source / lock, folder)

    return cache.kept(f"released-image-{RELEASED}-{cache.digest(_SUITE, _PACKAGES, PYTHON)}", fill)


def _documented_dockerfile() -> str:
    (text,) = re.findall(
        r"```dockerfile\n(.*?)```", (WORKSPACE / "docs" / "operate" / "other-installs.md").read_text(), re.DOTALL
    )
    return str(text)


def _sources() -> list[Path]:
    folders = [_EXAMPLE, WORKSPACE / "hookspecs", *WORKSPACE.glob("core/*"), *WORKSPACE.glob("plugins/*")]
    folders.remove(WORKSPACE / "core" / "testkit")
    names = ("*.toml", "Dockerfile", "src/**/*")
    found = [path for folder in folders for name in names for path in folder.glob(name)]
    found += [Path(__file__), WORKSPACE / "deploy" / "Dockerfile", WORKSPACE / "tools" / "distributions.py"]
    found += [WORKSPACE / name for name in ("pyproject.toml", *_LOCKS)]
    return sorted(path for path in found if path.is_file() and path.suffix != ".pyc")


def _build(folder: Path, _: Path) -> None:
    standard = build(f"{REPOSITORY}:{STANDARD}", folder / f"{STANDARD}.tar")
    (folder / "id").write_text(standard)
    (folder / "Dockerfile").write_text(_documented_dockerfile())
    options = [f"--from={standard}", f"--file={folder / 'Dockerfile'}"]
    _build_image(_EXAMPLE, f"{REPOSITORY}:{EXTENDED}", folder / f"{EXTENDED}.tar", _locked_wheels(), *options)
    # Each edit of a source file leads to new archives of several hundred megabytes. Another checkout may be using a
    # recent one.
    for path in cache.home().glob("image-*"):
        if path.is_dir() and time.time() - path.stat().st_mtime > _KEEP_SECONDS:
            shutil.rmtree(path, ignore_errors=True)


def _build_workspace(source: Path, name: str, archive: Path, wheels: Path, base: str, *options: str) -> str:
    own = [f"--build-arg=BASE={base}", f"--file={source / 'deploy' / 'Dockerfile'}"]
    return _build_image(source, name, archive, wheels, *own, *options)


def _build_image(context: Path, name: str, archive: Path, wheels: Path, *options: str) -> str:
    """Write the archive. Returns the image's id: another checkout may move the tag meanwhile."""
    with tempfile.TemporaryDirectory() as scratch:
        id_file, pip_config = Path(scratch, "id"), Path(scratch, "pip.conf")
        pip_config.write_text("[global]\nno-index = true\nfind-links = /locked\n")
        command = ["bud", "--isolation=chroot", "--layers", "--pull-never", f"--tag={name}", f"--iidfile={id_file}"]
        command += [f"--volume={wheels}:/locked:ro", f"--volume={pip_config}:/etc/pip.conf:ro"]
        _buildah(*command, *options, context)
        image = id_file.read_text().removeprefix("sha256:")
    _buildah("push", "--disable-compression", image, f"docker-archive:{archive}:{name}")
    return image


def _base(architecture: str) -> str:
    """Return the name of a minimal Debian image with the project's Python, which the first call creates."""
    tag = f"{_SUITE}-{cache.digest(_PACKAGES, PYTHON, _PYTHON_PREFIX)}{_suffix(architecture)}"
    name = f"localhost/dragoman-base:{tag}"

    def fill(_folder: Path, _final: Path) -> None:
        with tempfile.TemporaryDirectory() as scratch:
            _install_python(python := Path(scratch, "python"), architecture)
            container = _bootstrap(_PACKAGES, architecture)
            _buildah("add", container, python, _PYTHON_PREFIX)
        _buildah("config", f"--env=PATH={_PYTHON_PREFIX}/bin:{_PATH}", container)
        _buildah("commit", "--rm", container, name)

    cache.kept(f"base-{tag}", fill)
    return name


def _install_python(folder: Path, architecture: str) -> None:
    """Install Python and pip into a folder, to be run from ``_PYTHON_PREFIX``."""
    if not shutil.which("micromamba"):
        raise Failed(f"the image's base takes Python {PYTHON} from conda-forge: install micromamba")
    subdir = "linux-64" if architecture == "amd64" else f"linux-{ARCHITECTURES[architecture]}"
    options = [f"--prefix={folder}", f"--relocate-prefix={_PYTHON_PREFIX}", f"--platform={subdir}", "--no-pyc"]
    options += ["--yes", "--override-channels", "--channel=conda-forge"]
    again(lambda: run(["micromamba", "create", *options, f"python={PYTHON}", "pip"]))


@functools.cache
def _busybox() -> str:
    """Return the id of an image that has only busybox's cp."""
    container = _buildah("from", "scratch").strip()
    _buildah("add", container, (runtime.installed() / "bin" / "busybox").resolve(), "/bin/cp")
    _buildah("config", "--env=PATH=/bin", container)
    return _buildah("commit", "--quiet", "--rm", container).strip()


def _bootstrap(packages: str, architecture: str) -> str:
    """Return a new container with a minimal Debian and these packages."""
    options = ["--variant=essential", f"--include={packages}", '--aptopt=Acquire::Check-Valid-Until "false"']
    options += [f"--dpkgopt=path-exclude=/usr/share/{each}/*" for each in ("doc", "locale", "man")]
    with tempfile.TemporaryDirectory() as scratch:
        root = Path(scratch, "root.tar")
        again(lambda: run(["mmdebstrap", f"--architectures={architecture}", *options, _SUITE, root]))
        container = _buildah("from", "scratch").strip()
        _buildah("add", container, root, "/")
    _buildah("config", f"--arch={architecture}", f"--env=PATH={_PATH}", container)
    return container


def _locked_wheels(source: Path = WORKSPACE, architecture: str = NATIVE, python: str = PYTHON) -> Path:
    """Download the dependencies outside the build, where pip has this machine's index and certificates."""
    requirements = "".join(_for_python((source / name).read_text(), python) for name in _LOCKS)

    def download(folder: Path, _: Path) -> None:
        file = folder / "requirements.txt"
        file.write_text(requirements)
        options = ["--only-binary=:all:", f"--python-version={python}", f"--dest={folder}", f"--requirement={file}"]
        if architecture != NATIVE:
            # pip does not take a tag to include those of older C libraries.
            tags = ["manylinux2014", *(f"manylinux_2_{minor}" for minor in range(17, _GLIBC_MINOR + 1))]
            options += [f"--platform={tag}_{ARCHITECTURES[architecture]}" for tag in tags]
        again(lambda: run([sys.executable, "-m", "pip", "download", *options]))

    return cache.kept(f"wheels-{cache.digest(requirements, python)}{_suffix(architecture)}", download)


def _for_python(lock: str, python: str) -> str:
    """Return the entries of a lock file that apply to that Python. pip would evaluate their markers for its own."""
    environment = {"python_version": python, "python_full_version": f"{python}.0"}
    entries = []
    for line in lock.replace("\\\n", "").splitlines():
        requirement, _, hashes = line.partition(" --hash")
        pin, _, marker = requirement.partition(";")
        if hashes and (not marker or Marker(marker).evaluate(environment)):
            entries.append(f"{pin} --hash{hashes}\n")
    return "".join(entries)


def _suffix(architecture: str) -> str:
    return "" if architecture == NATIVE else f"-{architecture}"


def _buildah(*arguments: str | Path) -> str:
    store = cache.home() / "buildah"
    store.mkdir(parents=True, exist_ok=True)
    # overlayfs cannot be stacked on itself, as in a container. vfs works everywhere and copies every layer.
    driver = "vfs" if run(["stat", "--file-system", "--format=%T", cache.home()]).strip() == "overlayfs" else "overlay"
    return run(["buildah", f"--root={store}/root", f"--runroot={store}/run", f"--storage-driver={driver}", *arguments])
