"""Builds a release into dist/, and runs the demo from its wheels. docs/development/releasing.md lists the files."""

import argparse
import functools
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import distributions
import lock
from distributions import WORKSPACE

from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.tools import Failed

VERSION = distributions.version()
DIST = WORKSPACE / "dist"
PACKAGES = DIST / "packages"
_UV = (sys.executable, "-m", "uv", "--quiet", "--no-config")
_IMPORT_EVERYTHING = """
import importlib, pkgutil, sys
for name in sys.argv[1:]:
    for module in pkgutil.walk_packages(importlib.import_module(name).__path__, f"{name}."):
        if not module.name.endswith(".__main__"):
            imported = importlib.import_module(module.name)
            for attribute in list(vars(imported)):
                getattr(imported, attribute)  # resolves a lazy import
"""


def main() -> None:
    """Run the command."""
    parser = argparse.ArgumentParser(prog="tox run -e release --", description=__doc__)
    parser.add_argument("--repository", default="dragoman", help="the image's name, and the chart's default for it")
    parser.add_argument(
        "--base",
        help=f"the image to build on, with Python {agent_image.PYTHON} or newer "
        "(default: a minimal Debian 12 with conda-forge's Python, which needs micromamba)",
    )
    images = parser.add_mutually_exclusive_group()
    images.add_argument("--no-image", action="store_true", help="leave out the image, which needs root and buildah")
    images.add_argument(
        "--arch",
        action="append",
        choices=agent_image.ARCHITECTURES,
        help="build and check the image for it; may be repeated (default: build this machine's, without the check)",
    )
    parser.add_argument("--tag", help="fail unless this git tag names the version")

    options = parser.parse_args()
    if options.tag not in (None, f"v{VERSION}"):
        parser.error(f"the tag is {options.tag}, but pyproject.toml has version {VERSION}")
    if not re.fullmatch(r"([\w.-]+(:\d+)?/)?[a-z0-9][a-z0-9._/-]*", options.repository):
        parser.error(f"--repository {options.repository}: expected an image name in lower case, without a tag")
    for architecture in options.arch or ():
        require_emulator(architecture)

    python_version = agent_image.PYTHON
    if options.base and not options.no_image:
        architecture = options.arch[0] if options.arch else agent_image.NATIVE
        python_version = agent_image.python_version(agent_image.pull(options.base, architecture), architecture)

    shutil.rmtree(DIST, ignore_errors=True)
    with tempfile.TemporaryDirectory() as scratch:
        build_packages()
        run_demo(Path(scratch, "demo"))
        write_sbom(Path(scratch, "sbom"), options.repository, python_version)
        package_chart(Path(scratch, "chart"), options.repository)
    for architecture in dict.fromkeys(options.arch or ()):
        archive = DIST / f"dragoman-{VERSION}-image-{architecture}.tar"
        check_image(build_image(archive, options.repository, options.base, architecture), architecture)
    if not options.arch and not options.no_image:
        # Not checked, because the cluster tests run this one.
        build_image(DIST / f"dragoman-{VERSION}-image.tar", options.repository, options.base, agent_image.NATIVE)
    write_checksums()
    _log(f"Release {VERSION} is in {DIST}")


def require_emulator(architecture: str) -> None:
    """Fail unless the kernel can run programs of this architecture, also inside an image that has no emulator."""
    if architecture == agent_image.NATIVE:
        return
    handler = Path(f"/proc/sys/fs/binfmt_misc/qemu-{agent_image.ARCHITECTURES[architecture]}")
    # With the flag F, the kernel opens the emulator when it is registered, so the image need not contain it.
    if not handler.exists() or not re.search(r"\Aenabled$.*^flags: \w*F", handler.read_text("ascii"), re.M | re.S):
        raise Failed(
            f"--arch {architecture} needs {handler}, enabled and with the flag F; install qemu-user-static, "
            "and without systemd register it as docs/development/releasing.md describes"
        )


def build_packages() -> None:
    """Build each sdist, and its wheel from that sdist."""
    _log("Building sdists and wheels")
    locked = (f"--build-constraints={lock.BUILD}", "--require-hashes")
    output = (f"--out-dir={PACKAGES}", "--no-create-gitignore")
    _run(*_UV, "build", "--all-packages", "--no-sources", *locked, *output, DRAGOMAN_RELEASE="1")
    _run(sys.executable, "-m", "twine", "check", "--strict", *sorted(PACKAGES.iterdir()))


def run_demo(folder: Path) -> None:
    """Install the wheels as a user would, and run the demo where it cannot import from the checkout."""
    _log("Running the demo from the wheels")
    python = _create_environment(folder)
    _run(*_UV, "pip", "install", f"--python={python}", *PACKAGES.glob("*.whl"), cwd=folder)
    _run(python, "-m", "dragoman_testkit.sandbox.demo", cwd=folder, PYTHONPATH="")


def write_sbom(folder: Path, repository: str, python_version: str) -> None:
    """Describe the image's Python packages, with licenses and dependencies, in CycloneDX."""
    _log("Writing the SBOM")
    python, path = _create_environment(folder), DIST / f"dragoman-{VERSION}.cdx.json"
    # The locked versions depend on the image's Python. This environment is only read, so it may have another.
    install = (*_UV, "pip", "install", f"--python={python}", f"--python-version={python_version}")
    _run(*install, "--require-hashes", f"--requirements={lock.RUNTIME}")
    # By name, because the SBOM would record the path of a wheel.
    _run(*install, "--no-index", f"--find-links={PACKAGES}", *(member.name for member in distributions.in_image()))

    describe = (sys.executable, "-m", "cyclonedx_py", "environment", "--output-reproducible")
    _run(*describe, f"--output-file={path}", python, PYTHONPATH="")
    sbom = json.loads(path.read_text("utf-8"))
    sbom["metadata"]["component"] = {"type": "container", "name": repository, "version": VERSION}
    path.write_text(json.dumps(sbom, indent=2) + "\n", "utf-8")


def package_chart(folder: Path, repository: str) -> None:
    """Package a copy of the chart that uses this release's image by default."""
    _log("Packaging the chart")
    values = shutil.copytree(helm.CHART, folder) / "values.yaml"
    values.write_text(values.read_text("utf-8").replace(" repository: dragoman\n", f" repository: {repository}\n"))
    _run(helm.program(), "package", folder, f"--destination={DIST}")
    if f'"{repository}:{VERSION}"' not in helm.template({}, chart=DIST / f"dragoman-{VERSION}.tgz"):
        raise Failed(f"the packaged chart does not use the image {repository}:{VERSION}")


def build_image(archive: Path, repository: str, base: str | None, architecture: str) -> str:
    """Write the image's archive, and return its id."""
    _log(f"Building the image for {architecture}")
    label = f"--label=org.opencontainers.image.version={VERSION}"
    return agent_image.build(f"{repository}:{VERSION}", archive, label, base=base, architecture=architecture)


def check_image(image: str, architecture: str) -> None:
    """Run the command in the image, and import every module. Raises ``Failed``."""
    _log(f"Checking the image for {architecture}")
    run = functools.partial(agent_image.run_in, image, architecture)
    machine = run("uname", "--machine").strip()
    if machine != agent_image.ARCHITECTURES[architecture]:
        raise Failed(f"the image for {architecture} has programs for {machine}; --base must exist for {architecture}")
    run("sh", "-c", "command -v nft")  # Only looked for: nft cannot start under QEMU, which lacks its netlink family.
    run("python", "-c", _IMPORT_EVERYTHING, *(member.package for member in distributions.in_image()))

    plugins = json.loads(run("dragoman", "plugins", "--output=json"))
    failed = {plugin["distribution"] for plugin in plugins if plugin["state"] != "loaded"}
    loaded = {plugin["distribution"] for plugin in plugins} - failed
    if missing := sorted({member.name for member in distributions.plugins().values()} - loaded):
        raise Failed(f"the image for {architecture} does not load {', '.join(missing)}")


def write_checksums() -> None:
    """Write SHA256SUMS. It has names without folders, as a page of downloads does."""
    lines = []
    for path in sorted(path for path in DIST.rglob("*") if path.is_file()):
        with path.open("rb") as file:
            lines.append(f"{hashlib.file_digest(file, 'sha256').hexdigest()}  {path.name}\n")
    (DIST / "SHA256SUMS").write_text("".join(lines))


def _create_environment(folder: Path) -> Path:
    _run(*_UV, "venv", f"--python={sys.executable}", folder)
    return folder / "bin" / "python"


def _run(*command: str | Path, cwd: Path = WORKSPACE, **variables: str) -> None:
    subprocess.run(command, cwd=cwd, env=os.environ | variables, check=True)  # noqa: S603 - the tools of the release


def _log(text: str) -> None:
    sys.stderr.write(f"== {text}\n")


if __name__ == "__main__":
    try:
        main()
    except (Failed, subprocess.CalledProcessError) as error:
        sys.exit(f"The release failed: {error}")
