"""The CDI specs and the metadata file of a claim."""

import json

from dragoman_metadata.model import BASE, SUFFIX
from dragoman_testkit.objects import DRIVER


def spec_classes(harness, pod):
    paths = harness.node.cdi_dir.glob(f"*{harness.claim_of(pod)['metadata']['uid']}*.json")
    return sorted(json.loads(path.read_text())["kind"].partition("/")[2] for path in paths)


def metadata_file(request="net"):
    return f"{BASE}/resourceclaimtemplates/nic/{request}/{DRIVER}{SUFFIX}"
