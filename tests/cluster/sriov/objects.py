"""Templates and pools for the emulated cards."""

from tests.cluster.harness import objects


def template(name, pool, **parameters):
    return objects.template(name, objects.request("net", pool), config=[objects.config(parameters)])


def pool_of(manager):
    return {"name": manager, "filter": {"deviceManagers": [manager]}}
