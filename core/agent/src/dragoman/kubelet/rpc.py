"""Builds gRPC services and client calls from protobuf descriptors.

This replaces generated gRPC code, which would tie the agent to one version of gRPC.
"""

from collections.abc import Callable, Mapping
from typing import Any

import grpc
from google.protobuf.descriptor import FileDescriptor, MethodDescriptor
from google.protobuf.message import Message
from google.protobuf.message_factory import GetMessageClass

type Method = Callable[[Any, Any], Any]
"""Takes the request message and the gRPC context; a coroutine function, or an async generator for a stream."""

type Handler = grpc.GenericRpcHandler[Any, Any]


def service(file: FileDescriptor, name: str, methods: Mapping[str, Method]) -> Handler:
    """Create the server side of the service ``name``. ``methods`` must implement all of its methods."""
    descriptor = file.services_by_name[name]
    handlers = {method.name: _handler(method, methods[method.name]) for method in descriptor.methods}
    return grpc.method_handlers_generic_handler(descriptor.full_name, handlers)


def call(channel: grpc.aio.Channel, file: FileDescriptor, path: str) -> Any:
    """Create the client's side of a method; ``path`` is ``Service.Method``. It is called with a request message."""
    service_name, _, method_name = path.partition(".")
    descriptor = file.services_by_name[service_name]
    method = descriptor.methods_by_name[method_name]
    factory = channel.unary_stream if method.server_streaming else channel.unary_unary
    return factory(
        f"/{descriptor.full_name}/{method.name}",
        request_serializer=_serialize,
        response_deserializer=GetMessageClass(method.output_type).FromString,
    )


def _handler(method: MethodDescriptor, function: Method) -> grpc.RpcMethodHandler[Any, Any]:
    factory = grpc.unary_stream_rpc_method_handler if method.server_streaming else grpc.unary_unary_rpc_method_handler
    return factory(
        function,
        request_deserializer=GetMessageClass(method.input_type).FromString,
        response_serializer=_serialize,
    )


def _serialize(message: Message) -> bytes:
    return message.SerializeToString()
