"""The training example, with the devices of an imitated GPU driver."""

import yaml

from tests.cluster.harness.programs import helm

ROOT, NUMA = "resource.kubernetes.io/pcieRoot", "resource.kubernetes.io/numaNode"


def example(kind, attribute=ROOT):
    text = (helm.DEPLOY / "examples" / "training.yaml").read_text().replace(ROOT, attribute)
    return next(each for each in yaml.safe_load_all(text) if each["kind"] == kind)


def gpu_objects(driver, node, gpus):
    devices = [
        {"name": f"gpu-{number}", "attributes": {ROOT: {"string": root}, NUMA: {"int": numa}}}
        for number, (root, numa) in enumerate(gpus)
    ]
    pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
    specs = {
        "DeviceClass": {"selectors": [{"cel": {"expression": f'device.driver == "{driver}"'}}]},
        "ResourceSlice": {"driver": driver, "nodeName": node, "pool": pool, "devices": devices},
    }
    head = {"apiVersion": "resource.k8s.io/v1", "metadata": {"name": "gpu.example.com"}}
    return [head | {"kind": kind, "spec": spec} for kind, spec in specs.items()]
