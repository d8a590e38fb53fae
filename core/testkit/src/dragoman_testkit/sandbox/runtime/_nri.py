"""The fake runtime's NRI server, which registers plugins such as the agent and sends them pod and container events.

It uses the agent's own codecs, with the roles reversed. A plugin here is an NRI plugin, not a Dragoman plugin. It
connects, registers with a name and a two-digit index, answers ``Configure`` with the events that it wants, and gets the
existing pods in ``Synchronize``. Only then does it receive events. Its *failure policy* says what happens if it does
not answer: whether it stays connected, and whether the runtime's operation fails.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from dragoman.aio.clock import Clock, finished
from dragoman.aio.connections import ServerConnections, stop_listening
from dragoman.nri._proto import nri_pb2 as pb
from dragoman.nri.connection import Connection
from dragoman.nri.mux import PLUGIN_ID, RUNTIME_ID, MuxError
from dragoman.nri.plugin import RUNTIME_SERVICE
from dragoman.nri.session import PLUGIN_SERVICE
from dragoman.nri.ttrpc import Call, CallError, Code
from dragoman_testkit.sandbox.runtime._adjust import variables
from dragoman_testkit.sandbox.runtime._frames import BufferLimitReader

CALLS: dict[int, tuple[str, Callable[[pb.PodSandbox], bytes]]] = {
    pb.RUN_POD_SANDBOX: ("RunPodSandbox", lambda pod: pb.RunPodSandboxRequest(pod=pod).SerializeToString()),
    pb.STOP_POD_SANDBOX: ("StopPodSandbox", lambda pod: pb.StopPodSandboxRequest(pod=pod).SerializeToString()),
    pb.REMOVE_POD_SANDBOX: ("RemovePodSandbox", lambda pod: pb.RemovePodSandboxRequest(pod=pod).SerializeToString()),
}
"""Sandbox events that are calls of their own since NRI 0.12."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NriOptions:
    """The NRI version and settings of a runtime. The defaults are NRI 0.12.5, as in containerd 2.3."""

    dedicated_calls: bool = True
    """False for NRI up to 0.11, which sends sandbox events as StateChange."""
    knows_failure_policy: bool = True
    """True since NRI 0.12.4."""
    request_timeout: float = 2.0
    """In seconds."""
    registration_timeout: float = 5.0
    """In seconds."""
    chunk: int = 0
    """How many pods one Synchronize message has. With 0, one message has all."""
    runtime_name: str = "dragoman-sandbox"
    runtime_version: str = "v2.3.0"

    @property
    def nri_version(self) -> str:
        """Return the version sent in Configure; older runtimes send none."""
        return "v0.12.5" if self.dedicated_calls else ""

    @property
    def valid_events(self) -> int:
        """Return the bit mask of the events that this NRI version knows: 14 or 11. Event N has bit N - 1."""
        return 0x3FFF if self.dedicated_calls else 0x07FF


class InvalidPluginName(CallError):
    """A plugin registered with an invalid name or index."""


class RemotePlugin:
    """The runtime's end of one plugin's connection."""

    def __init__(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, options: NriOptions, clock: Clock
    ) -> None:
        self.name = ""
        self.forgotten = False
        """Whether to imitate a runtime that has lost track of the plugin, but has left its connection open."""
        limited: Any = BufferLimitReader(reader)  # a connection only calls read
        self.connection = Connection(limited, writer, self._serve, serves=RUNTIME_ID, calls=PLUGIN_ID, clock=clock)
        self._options = options
        self._events = 0
        """The bit mask of the events that the plugin has subscribed to."""
        self._policy = pb.FailurePolicy()
        self._dedicated = options.dedicated_calls
        """Whether sandbox events are sent as calls of their own, and not as ``StateChange``."""
        self._clock = clock
        self._registered: asyncio.Future[None] = asyncio.get_running_loop().create_future()

    async def read(self) -> None:
        """Serve the connection until the plugin disconnects. Raises ``MuxError``."""
        try:
            await self.connection.run()
        finally:
            self._registered.cancel()

    async def register(self) -> None:
        """Wait until the plugin registers, and configure it. Raises ``CallError`` or ``InvalidPluginName``."""
        options = self._options
        await finished(self._clock, options.registration_timeout, self._registered)
        if not self._registered.done() or self._registered.cancelled():
            raise CallError(Code.DEADLINE_EXCEEDED, "the plugin did not register")
        self._registered.result()  # Raises the InvalidPluginName that `_serve` may have stored.

        request = pb.ConfigureRequest(
            runtime_name=options.runtime_name,
            runtime_version=options.runtime_version,
            registration_timeout=int(options.registration_timeout * 1000),
            request_timeout=int(options.request_timeout * 1000),
            nri_version=options.nri_version,
        )
        answer = pb.ConfigureResponse.FromString(await self._call("Configure", request.SerializeToString()))
        if answer.events & ~options.valid_events:
            raise CallError(Code.INVALID_ARGUMENT, f"plugin {self.name} wants unknown events {answer.events:#x}")
        self._events = answer.events or options.valid_events  # An empty mask subscribes to all events.
        self._policy = answer.failure_policy if options.knows_failure_policy else pb.FailurePolicy()

    async def synchronize(self, pods: Sequence[pb.PodSandbox], containers: Sequence[pb.Container]) -> None:
        """Send pods and containers, in parts if so configured. Raises ``CallError``."""
        total = max(len(pods), len(containers), 1)
        size = self._options.chunk or total
        for start in range(0, total, size):
            end = start + size
            request = pb.SynchronizeRequest(pods=pods[start:end], containers=containers[start:end], more=end < total)
            answer = pb.SynchronizeResponse.FromString(await self._call("Synchronize", request.SerializeToString()))
            if answer.more != request.more:
                raise CallError(Code.INTERNAL, f"plugin {self.name} does not handle split sync requests")

    async def happen(self, event: int, pod: pb.PodSandbox) -> None:
        """Send a sandbox event, if the plugin subscribed to it. Raises ``CallError``."""
        if not self._wants(event):
            return

        if self._dedicated:
            method, payload = CALLS[event]
            try:
                await self._call(method, payload(pod))
            except CallError as error:
                if error.code != Code.UNIMPLEMENTED:
                    raise
                # The plugin is too old for these calls. Send this event, and all later ones, as StateChange.
                self._dedicated = False
            else:
                return

        await self._call("StateChange", pb.StateChangeEvent(event=event, pod=pod).SerializeToString())  # type: ignore[arg-type]  # the number of an Event

    async def create_container(self, pod: pb.PodSandbox, container: pb.Container) -> dict[str, str]:
        """Send CreateContainer and return the variables to add. Raises ``CallError``."""
        if not self._wants(pb.CREATE_CONTAINER):
            return {}
        request = pb.CreateContainerRequest(pod=pod, container=container)
        return variables(await self._call("CreateContainer", request.SerializeToString()))

    def survives(self, error: CallError) -> bool:
        """Return whether the plugin stays connected after a fatal error: only after a timeout, if it asked for that."""
        return error.code == Code.DEADLINE_EXCEEDED and self._policy.keep_connected

    @property
    def fails_requests(self) -> bool:
        """Whether the plugin asked that an operation fails if it does not answer."""
        return self._policy.fail_request

    def _wants(self, event: int) -> bool:
        bit = 1 << (event - 1)
        return bool(self._events & bit)

    async def _call(self, method: str, payload: bytes) -> bytes:
        return await self.connection.call(PLUGIN_SERVICE, method, payload, self._options.request_timeout)

    async def _serve(self, call: Call) -> bytes:
        """Answer a call from the plugin. ``UpdateContainers`` is accepted and ignored."""
        if self.forgotten:
            # A plugin that the runtime has forgotten never gets an answer.
            await asyncio.Event().wait()
        if (call.service, call.method) == (RUNTIME_SERVICE, "UpdateContainers"):
            return b""
        if (call.service, call.method) != (RUNTIME_SERVICE, "RegisterPlugin"):
            raise CallError(Code.UNIMPLEMENTED, f"method {call.method}")

        request = pb.RegisterPluginRequest.FromString(call.payload)
        has_two_digit_index = len(request.plugin_idx) == 2 and request.plugin_idx.isdigit()
        if not request.plugin_name or not has_two_digit_index:
            error = InvalidPluginName(Code.UNKNOWN, f"invalid plugin {request.plugin_idx}-{request.plugin_name}")
            self._registered.set_exception(error)
            raise error

        self.name = f"{request.plugin_idx}-{request.plugin_name}"
        if not self._registered.done():
            self._registered.set_result(None)
        return b""


FATAL = frozenset({Code.DEADLINE_EXCEEDED, Code.UNAVAILABLE})
"""Errors for which the plugin's failure policy applies. By default it is dropped, and the operation goes on."""


class NriServer:
    """Listens on the runtime's NRI socket, and calls the connected plugins in the order of their index."""

    def __init__(
        self,
        socket: Path,
        options: NriOptions,
        clock: Clock,
        pods: Callable[[], Sequence[pb.PodSandbox]],
        containers: Callable[[], Sequence[pb.Container]] = tuple,
    ) -> None:
        self.dropped: list[str] = []
        """Why plugins were dropped, and which of their errors were ignored."""
        self._socket = socket
        self._options = options
        self._clock = clock
        self._pods = pods
        self._containers = containers
        self._plugins: list[RemotePlugin] = []
        self._changed = asyncio.Condition()
        """Notified when the list of plugins changes."""
        self._registration = asyncio.Lock()
        # A real runtime holds one lock for a whole request to all plugins, and for adding a plugin.
        self._request = asyncio.Lock()
        self._accepted = ServerConnections(self._serve_plugin)
        self._server: asyncio.Server | None = None

    @property
    def plugins(self) -> list[str]:
        """The names of the plugins that receive events."""
        return [plugin.name for plugin in self._plugins]

    @property
    def waits(self) -> bool:
        """Whether a request to a plugin is still unanswered."""
        return self._request.locked()

    async def wait_for_plugins(self, count: int = 1) -> None:
        """Wait until that many plugins receive events."""
        async with self._changed:
            await self._changed.wait_for(lambda: len(self._plugins) == count)

    async def start(self) -> None:
        """Listen. A socket file that was left behind is replaced."""
        self._socket.parent.mkdir(parents=True, exist_ok=True)
        self._socket.unlink(missing_ok=True)
        self._accepted = ServerConnections(self._serve_plugin)
        self._server = await asyncio.start_unix_server(self._accepted.accept, str(self._socket))

    async def stop(self) -> None:
        """Stop as a runtime does when it exits: close the connections and remove the socket file."""
        if self._server:
            await stop_listening(self._server)
            self._socket.unlink(missing_ok=True)
        await self._accepted.end()

    async def drop_plugins(self) -> None:
        """Cut the connections of all plugins, as some runtimes do with a plugin that answers late."""
        for plugin in tuple(self._plugins):
            await self._drop(plugin, "dropped on request")

    async def forget_plugins(self) -> None:
        """Forget all plugins and leave their connections open: they get no more events or answers."""
        for plugin in self._plugins:
            plugin.forgotten = True
        self._plugins.clear()
        await self._notify()

    async def happen(self, event: int, pod: pb.PodSandbox) -> None:
        """Notify all plugins. Raises ``CallError`` with the text of one that refuses."""
        await self._each(lambda plugin: plugin.happen(event, pod))

    async def create_container(self, pod: pb.PodSandbox, container: pb.Container) -> dict[str, str]:
        """Ask all plugins, and return the variables that they add. Raises ``CallError`` with a refusal's text."""
        added: dict[str, str] = {}

        async def ask(plugin: RemotePlugin) -> None:
            added.update(await plugin.create_container(pod, container))

        await self._each(ask)
        return added

    async def _each(self, ask: Callable[[RemotePlugin], Awaitable[None]]) -> None:
        """Call each plugin in turn, and apply its failure policy if the call times out or its connection is lost."""
        async with self._request:
            for plugin in tuple(self._plugins):
                try:
                    await ask(plugin)
                except CallError as error:
                    if error.code not in FATAL:
                        raise
                    if not plugin.survives(error):
                        await self._drop(plugin, str(error))
                    if plugin.fails_requests:
                        raise

    async def _serve_plugin(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Serve one connection: register and synchronize the plugin, and keep it until it disconnects."""
        plugin = RemotePlugin(reader, writer, self._options, self._clock)
        reading = asyncio.ensure_future(plugin.read())
        try:
            async with self._registration:
                await plugin.register()
            async with self._request:
                await plugin.synchronize(self._pods(), self._containers())
                self._plugins.append(plugin)
                self._plugins.sort(key=lambda other: other.name)
            await self._notify()
            await reading
        except InvalidPluginName as error:
            self.dropped.append(f"unregistered plugin: {error}")
            await reading  # such a plugin gets no events, but its connection stays open
        except (CallError, MuxError) as error:
            self.dropped.append(f"{plugin.name or 'unregistered plugin'}: {error}")
        finally:
            reading.cancel()
            await asyncio.gather(reading, return_exceptions=True)
            await self._drop(plugin, reason="")

    async def _drop(self, plugin: RemotePlugin, reason: str) -> None:
        if reason:
            self.dropped.append(f"{plugin.name}: {reason}")
        if plugin in self._plugins:
            self._plugins.remove(plugin)
        plugin.connection.close()
        await self._notify()

    async def _notify(self) -> None:
        async with self._changed:
            self._changed.notify_all()
