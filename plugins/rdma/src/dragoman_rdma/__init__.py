"""Link plugin for RDMA jobs: device lists, GID indexes, the traffic class and counters."""

from dragoman_hookspecs import LinkPlugin
from dragoman_kit.hardware import rdma
from dragoman_rdma._parameters import TYPE, RdmaParameters, RdmaSettings
from dragoman_rdma._plugin import Rdma

__all__ = ["plugin"]

plugin = LinkPlugin(
    type=TYPE,
    settings_key=TYPE,
    settings=RdmaSettings,
    parameters=RdmaParameters,
    create=Rdma,
    concurrent=4,
    locked=True,
    needs_link=False,
    describes=rdma.has_access,
)
