"""An empty value in the chart's values grants no more, is refused, or has that meaning by the book.

``tests/workspace/test_empty_values.py`` covers what is inside a class's parameters, a Multus rule and the settings.
"""

import os
import random

import pytest
import yaml

from tests.cluster.harness.programs import helm
from tests.cluster.harness.tools import Failed
from tests.support.empty_values import escalations, is_refused

POLICIES = ("parameters", "known-keys", "driver-name", "pools-in-use", "vf-count")


def granted_by(objects, pool):
    """Yield what the rendered chart leaves open to tenants."""
    for name in POLICIES:
        binding = objects.get(f"ValidatingAdmissionPolicyBinding/dragoman-{name}", {})
        if "Deny" not in (binding.get("spec", {}).get("validationActions") or ()):
            yield f"what {name} would deny"

    if device_class := objects.get("DeviceClass/red"):
        yield "the class"
        spec = str(device_class["spec"])
        yield from (f"the class without {word}" for word in (pool, "rdma", "locked") if word not in spec)

    sections = yaml.safe_load(objects["ConfigMap/dragoman-settings"]["data"]["settings.yaml"]).get("pluginConfigs", {})
    policy, multus = sections.get("policy", {}), sections.get("multus", {})
    if policy.get("enabled") is False:
        yield "traffic without policies"
    elif policy.get("unenforceable") == "report":
        yield "pods that bypass policies"
    if multus.get("namespaces"):
        rule = (multus.get("rules") or {}).get("default")
        if rule is None:
            yield "the built-in rule"
        elif rule.get("parents") and rule.get("subnets") is None:
            yield "any subnet"
    else:
        yield "networks of Multus without rules"


@pytest.mark.extended
@pytest.mark.parametrize("seed", range(int(os.environ.get("DRAGOMAN_EMPTY_SEEDS", "1"))))
def test_the_values_that_restrict_tenants(seed, tmp_path):
    rng = random.Random(seed)
    pool, selector = f"pool{rng.randint(0, 99)}", 'has(device.attributes["net.dragoman.dev"].rdma)'
    rule = {"parents": ["eth1"], "subnets": [f"10.{rng.randint(0, 255)}.0.0/16"]}
    admission = {"enabled": True, "actions": ["Deny"], "protectPools": True}
    keys = {
        "deviceClasses": {"red": {"pool": pool, "selectors": [selector], "parameters": {"locked": ["*"]}}},
        "admission": admission | {"unknownParameters": "Deny"},
        "multus": {"namespaces": ["default"], "rules": {"default": rule}},
        "plugins": {"policy": {"enabled": True, "enforce": True, "unenforceable": "refuse"}},
    }

    file = tmp_path / "values.yaml"

    def document(values):
        return values | {"image": {"repository": "dragoman"}}

    def grants(values):
        if is_refused(document(values), file):  # writes the file, and is much quicker than Helm
            return set()
        try:
            rendered = helm.template({}, f"--values={file}", "--kube-version=1.36.0")
        except Failed:
            return set()
        return set(granted_by(helm.objects(rendered), pool))

    assert escalations(keys, document, grants, file) == {
        # values.yaml: a section without keys has the defaults that are listed there.
        "admission={}",
        "multus={}",
        "plugins={}",
        # values.yaml and multus.md: null turns Multus support off, and [] serves no namespace.
        "multus=null",
        "multus.namespaces=null",
        "multus.namespaces=[]",
        # multus.md: null removes a rule, and without one the namespace default has its built-in rule.
        "multus.rules=null",
        "multus.rules={}",
        "multus.rules.default=null",
    }
