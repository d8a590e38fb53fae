"""The contract suite for writers."""

import contextlib
import itertools
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar

import pytest

from dragoman_hookspecs import Cluster, WriteMetadata, Writer
from dragoman_testkit.contract._file_crashes import crash_after
from dragoman_testkit.contract._writer_bench import ContainerView, WriterBench
from dragoman_testkit.contract._writer_claims import ADDRESS, REQUESTS, another, before_attach


@dataclass(frozen=True, slots=True)
class _NodeState:
    """All that a writer has stored."""

    files: dict[str, bytes]
    """By the path below the test's folder. A link, socket or pipe counts as an empty file."""
    external: object


class WriterContract:
    """Tests what the agent relies on in a writer. Subclass it and name the descriptor::

        class TestMine(WriterContract):
            descriptor = plugin

    Most tests run once for each kind of device. They need no privileges, and do not cover ``report_pod``.
    """

    descriptor: ClassVar[Writer]
    limit: ClassVar[float] = 30.0
    """Each hook's timeout, in seconds."""
    kept: ClassVar[Sequence[str]] = ()
    """Patterns for files that outlive their claims on purpose, such as ``audit.log``. The suite ignores them."""
    folder: Path
    """The test's temporary folder, which has the state and CDI folders. The suite watches all files below it."""

    def settings(self) -> object:
        """Return the writer's settings. A setting that names a folder of the host belongs below ``self.folder``."""
        return self.descriptor.settings()

    def adapt(self, request: WriteMetadata) -> WriteMetadata:
        """Return the request with whatever the writer needs before it acts, such as an attribute of its devices."""
        return request

    def external_state(self, cluster: Cluster | None) -> object:
        """Return what the writer keeps outside ``self.folder``, such as objects in the cluster, for ``==``."""
        return None

    @pytest.fixture
    def cluster(self) -> Cluster | None:
        """The API server, if the writer uses ``context.cluster``. Override it to yield from ``fake_cluster``."""
        return None

    @pytest.fixture
    def bench(self, tmp_path: Path, cluster: Cluster | None) -> Iterator[WriterBench]:
        """The started writer."""
        with self._started(tmp_path, cluster) as bench:
            yield bench

    @pytest.fixture(params=REQUESTS)
    def claim(self, request: pytest.FixtureRequest) -> WriteMetadata:
        """The argument of ``write_metadata`` for each kind of device in turn."""
        return self.claim_of(request.param)

    def claim_of(self, kind: str) -> WriteMetadata:
        """Return the argument of ``write_metadata`` for one kind in the tests' IDs, such as ``link`` or ``vfio``."""
        return self.adapt(REQUESTS[kind])

    def test_the_suite_sees_what_the_writer_does(self, bench: WriterBench) -> None:
        """Otherwise the other tests would pass without checking anything."""
        containers = [bench.write(another(self.claim_of(kind), name=kind)) for kind in REQUESTS]

        has_edits = any(container.env or container.device_nodes for container in containers)
        assert has_edits or self._state() != self._empty, (
            "the writer has no effect that the suite can see: override settings, adapt or external_state"
        )

    def test_a_repeated_write_changes_nothing(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """The agent writes again at each start, and whenever the kubelet asks for the claim."""
        for request in (before_attach(claim), claim):
            container = bench.write(request)
            state, content = self._state(), _content(container)

            assert _content(bench.write(request)) == content, "a second write gave containers something else"
            assert self._state() == state, "a second write changed what is stored"
            assert _content(container) == content, "a second write took files from a running container"

    def test_a_running_container_sees_an_update(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """Addresses can change while a pod runs, and the kubelet keeps the CDI IDs of the first call."""
        running = bench.write(before_attach(claim))

        new = bench.write(claim)

        assert new.cdi_devices == running.cdi_devices, "the CDI IDs changed, but the kubelet keeps the first ones"
        stale = [path for path in running.mounts.keys() & new.mounts.keys() if _is_stale(running, new, path)]
        assert not stale, (
            f"a running container keeps the old {stale}, because a mount stays with its inode: "
            "mount a folder that is never replaced, and replace the files in it"
        )

    def test_an_update_is_written(self, bench: WriterBench) -> None:
        """A writer that shows addresses must show those that arrive after its first call."""
        claim = self.claim_of("link")
        shows_addresses = ADDRESS in repr((_content(bench.write(claim)), self._state()))
        bench.remove(claim)
        bench.write(before_attach(claim))

        updated = repr((_content(bench.write(claim)), self._state()))

        assert (ADDRESS in updated) == shows_addresses, "the second write did not update what the first had written"

    def test_nothing_is_left_after_the_removal(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """A removal can come without a write, after a failed prepare, and is repeated after a crash."""
        bench.remove(claim)
        bench.write(claim)
        bench.remove(claim)
        self._assert_empty(claim, "after the removal")
        bench.remove(claim)

        # A folder for all claims may stay, but none for each claim.
        paths = self._paths()
        second = another(claim, name="second")
        bench.write(second)
        bench.remove(second)
        assert self._paths() == paths, "each claim leaves a folder behind"

    def test_a_claim_does_not_touch_another(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """Only the UID tells claims apart: a new claim can have the name of one that is still being freed."""
        container = bench.write(claim)
        state, content = self._state(), _content(container)

        for other in (another(claim), another(claim, namespace="other"), another(claim, name="other")):
            bench.write(other)
            assert _content(container) == content, "another claim changed the files of a running container"
            bench.remove(other)
            assert self._state() == state, "another claim changed or removed what is stored for this one"

    def test_a_crash_between_any_two_calls_does_no_harm(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """The next agent has a new writer object. It repeats the last write, or removes the claim at once."""
        writes = (before_attach(claim), claim)
        for count, writes_again in itertools.product((1, 2), (True, False)):
            for request in writes[:count]:
                container = bench.write(request)
            state, content = self._state(), _content(container)

            bench.restart()
            if writes_again:
                assert _content(bench.write(writes[count - 1])) == content, "a restart changed what containers get"
                assert self._state() == state, "a restart changed what is stored"
                assert _content(container) == content, "a restart took files from a running container"
            bench.remove(claim)
            self._assert_empty(claim, "after a restart and the removal")
            bench.restart()
            bench.remove(claim)

    def test_a_reboot_that_empties_the_cdi_folder_does_no_harm(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """That folder is usually on a tmpfs."""
        content = _content(bench.write(claim))
        for path in bench.context.cdi_dir.iterdir():
            path.unlink()

        bench.restart()

        assert _content(bench.write(claim)) == content

    @pytest.mark.parametrize("is_update", [False, True], ids=["first", "update"])
    def test_an_interrupted_write_is_finished_or_removed(
        self, bench: WriterBench, claim: WriteMetadata, *, is_update: bool
    ) -> None:
        """The agent is killed before each change to a file, and just after it has opened one for writing."""
        expected = _filled(bench.write(claim))
        bench.remove(claim)

        for writes_again in (True, False):
            for changes in itertools.count():
                running = bench.write(before_attach(claim)) if is_update else None
                needed = _filled(running) & expected if running else set()
                crashed = self._crash(bench, changes, bench.write, claim)

                if running:
                    assert needed <= _filled(running), (
                        "a crash leaves a running container with an empty or missing file: use files.write_atomic"
                    )
                if writes_again:
                    assert expected <= _filled(bench.write(claim)), "the next write leaves a file empty or missing"
                bench.remove(claim)
                self._assert_empty(claim, f"after a write that crashed at change {changes}, and the removal")
                if not crashed:
                    break

    def test_an_interrupted_removal_is_finished(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """The agent repeats the call until it succeeds."""
        for changes in itertools.count():
            bench.write(claim)
            crashed = self._crash(bench, changes, bench.remove, claim)
            bench.remove(claim)
            self._assert_empty(claim, f"after a removal that crashed at change {changes} and was repeated")
            if not crashed:
                break

    def test_pruning_removes_exactly_the_other_claims(self, bench: WriterBench, claim: WriteMetadata) -> None:
        """Claims can end while the writer is not loaded, or be lost with the ledger."""
        if not bench.has("prune_metadata"):
            pytest.skip("the writer has no prune_metadata")
        bench.prune()
        container = bench.write(claim)
        state, content = self._state(), _content(container)
        bench.write(another(claim, name="ended"))

        bench.restart()
        bench.prune(claim)

        assert (self._state(), _content(container)) == (state, content), "pruning changed too much or too little"
        bench.prune()
        self._assert_empty(claim, "after pruning")

    @contextlib.contextmanager
    def _started(self, folder: Path, cluster: Cluster | None) -> Iterator[WriterBench]:
        self.folder = folder
        self._cluster = cluster
        with contextlib.closing(WriterBench(self.descriptor, self.settings(), folder, self.limit, cluster)) as bench:
            self._empty = self._state()
            yield bench

    def _crash(
        self, bench: WriterBench, changes: int, call: Callable[[WriteMetadata], object], claim: WriteMetadata
    ) -> bool:
        """Crash a call after a number of changes, and restart the writer. Return False if the call finished first."""
        crashed = crash_after(changes, self.folder, call, claim)
        bench.restart()
        return crashed

    def _paths(self) -> set[Path]:
        return {path for path in self.folder.rglob("*") if not any(map(path.match, self.kept))}

    def _state(self) -> _NodeState:
        files = {
            str(path.relative_to(self.folder)): path.read_bytes() if path.is_file() else b""
            for path in self._paths()
            if path.is_symlink() or not path.is_dir()
        }
        return _NodeState(files, self.external_state(self._cluster))

    def _assert_empty(self, claim: WriteMetadata, when: str) -> None:
        state = self._state()
        assert state.files == self._empty.files, f"files are left {when}; list in `kept` those that are to stay"
        assert state.external == self._empty.external, f"external state is left {when}"
        folders = [path for path in self._paths() if claim.claim.uid in path.name]
        assert not folders, f"folders are left {when}"


def _content(container: ContainerView) -> object:
    return container.cdi_devices, container.env, container.device_nodes, container.files()


def _filled(container: ContainerView) -> set[str]:
    """Return the paths of the files that are not empty."""
    return {path for path, content in container.files().items() if content}


def _is_stale(running: ContainerView, new: ContainerView, mount: str) -> bool:
    """Return whether a running container reads something else below a mount than a new one."""
    old_files, new_files = (
        {path: content for path, content in container.files().items() if Path(path).is_relative_to(mount)}
        for container in (running, new)
    )
    return old_files != new_files
