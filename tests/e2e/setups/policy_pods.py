"""The pods and the policy that tests of enforcement share."""

from dragoman_testkit.sandbox.pods import Hold
from tests.policy.sites import app, policy

OUTSIDE, DB, WEB, OTHER = 1, 10, 20, 30
STRANGER = 130
NEEDS_API = ["multus"]
"""It holds a pod of a definition's network back until its status annotation is written."""


def on_ports(*ports, protocol="TCP"):
    return policy("db", app("db") | {"ingress": [{"ports": [{"port": each, "protocol": protocol} for each in ports]}]})


async def prepare(site, held):
    """Create a pod, and return the function that lets it go on to its sandbox. A prepare needs the API server."""
    hold = site.harness.node.pods.components.before_sandbox = Hold()
    hold.hold(held.name)
    site.create(held)
    await hold.arrived(held.name)
    return lambda: hold.release(held.name)
