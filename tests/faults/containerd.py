"""The call of containerd's CRI socket that reports its CDI settings. The sandbox's runtime has no CRI."""

import json

import grpc

from dragoman.status.preflight._proto import cri_pb2
from dragoman_hookspecs import JsonObject
from tests.faults.node import Node


async def serve_config(node: Node) -> JsonObject:
    """Restart the agent with ``paths.runtimeSocket``, and return the configuration that is reported there."""
    config = {"enableCDI": True, "cdiSpecDirs": [str(node.node.cdi_dir)]}

    async def status(_request, _context):
        return cri_pb2.StatusResponse(info={"config": json.dumps(config)})

    method = grpc.unary_unary_rpc_method_handler(status, response_serializer=cri_pb2.StatusResponse.SerializeToString)
    server = grpc.aio.server(
        handlers=[grpc.method_handlers_generic_handler("runtime.v1.RuntimeService", {"Status": method})]
    )
    path = node.node.folder / "containerd.sock"
    server.add_insecure_port(f"unix:{path}")
    await server.start()
    node.resources.push_async_callback(server.stop, None)
    await node.restart(paths=node.paths(runtimeSocket=path))
    await node.agent.ready()
    return config
