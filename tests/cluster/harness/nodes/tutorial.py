"""A shell in which the commands of docs/start/tutorial.md and docs/workloads/networks.md work on these nodes."""

import os
import shutil
import sys
from pathlib import Path

import yaml

from tests.cluster.harness.nodes.cluster import CHART_VALUES
from tests.cluster.harness.objects import FOREVER
from tests.cluster.harness.programs import agent_image, build, helm, image

_FILES = Path("docs/examples/tutorial")
_IMAGE = f"{agent_image.REPOSITORY}:{agent_image.STANDARD}"
"""There is no registry, and this image has Python too."""
_LINK = "uplink0"
INSTRUCTIONS = f"""The nodes share a network on their link {_LINK}. There is no registry, but they have {_IMAGE}.
The copies of the tutorial's files use that link and that image.
Next: python -m tests.cluster shell, and there step 6 of docs/start/tutorial.md with --values local.yaml"""


def write(disk: Path) -> None:
    """Write the chart, its values as ``local.yaml``, and the pages' files with these nodes' link and image."""
    folder = disk / "tutorial"
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(helm.DEPLOY, folder / "deploy")
    for file in (folder / "deploy" / "examples").glob("network*.yaml"):
        text = file.read_text().replace("eth1", _LINK).replace("busybox:1.37", image.BUSYBOX)
        # As the first process, sleep ignores SIGTERM, so each deletion would take the whole grace period.
        file.write_text(text.replace("[sleep, infinity]", f'[sh, -c, "{FOREVER}"]'))
    (folder / _FILES).mkdir(parents=True)
    for file in (agent_image.WORKSPACE / _FILES).iterdir():
        text = file.read_text().replace("eth1", _LINK).replace("python:3.15-slim", _IMAGE)
        (folder / _FILES / file.name).write_text(text)
    values: dict[str, dict[str, str]] = {}
    for key, value in CHART_VALUES.items():
        section, name = key.split(".")
        values.setdefault(section, {})[name] = value
    (folder / "local.yaml").write_text(yaml.safe_dump(values))


def shell(disk: Path) -> list[str]:
    """Return the command for a shell among the files that ``write`` wrote, with kubectl, helm and dragoman."""
    path = f"{Path(sys.executable).parent}:{build.programs()}:{helm.program().parent}:{os.environ['PATH']}"
    variables = [f"PATH={path}", f"KUBECONFIG={disk / 'admin.kubeconfig'}", "PS1=(cluster) $ "]
    # Commands would otherwise mention the sandboxes that run on this machine.
    variables.append(f"XDG_STATE_HOME={disk / 'tutorial'}")
    return ["env", f"--chdir={disk / 'tutorial'}", *variables, "bash", "--norc"]
