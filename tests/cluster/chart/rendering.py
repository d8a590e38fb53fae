"""Renders the chart with given values."""

import pytest

from tests.cluster.harness.programs import helm
from tests.cluster.harness.tools import Failed


def render(values, **options):
    return helm.objects(helm.template(values, **options))


def mistakes(values):
    with pytest.raises(Failed) as refused:
        helm.template(values)
    return str(refused.value).partition("exit code")[2]


def pod_of(objects, name):
    return objects[name]["spec"]["template"]["spec"]
