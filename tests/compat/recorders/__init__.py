"""Record what a release stores. They run in that release's checkout; ``tests/compat/README.md`` has the commands."""

from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS

KINDS = (
    *EXTRA_KINDS,
    Resource(group="apps", plural="statefulsets", kind="StatefulSet"),
    Resource(group="", plural="services", kind="Service"),
    Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice"),
)
"""What the controllers watch, and the embedded API server does not serve by default."""
PLURALS = (
    *("nodes", "clusterconfigs", "nodeconfigs", "nodereports", "network-attachment-definitions", "configfragments"),
    *("deviceclasses", "resourceclaimtemplates", "pods", "resourceclaims", "services", "endpointslices"),
    *("addresspools", "addressreservations", "addressblocks"),
)
"""What is recorded. An object comes after those whose UIDs it names."""
