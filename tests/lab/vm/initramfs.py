"""The guest's initramfs: busybox, ``init.sh``, and the modules that mount the host's files."""

import lzma
import stat
from collections.abc import Iterator
from pathlib import Path

_MODULES = ("virtio_pci", "virtio_console", "9pnet_virtio", "9p", "overlay")
"""Those that are built into a kernel are not in its index, and are left out."""


def create(tools: Path, kernel: Path) -> bytes:
    """Return it as a cpio archive in the "newc" format."""
    folder, program = stat.S_IFDIR | 0o755, stat.S_IFREG | 0o755
    entries = [
        _entry("bin", folder),
        _entry("bin/busybox", program, (tools / "bin/busybox").read_bytes()),
        _entry("init", program, Path(__file__).with_name("init.sh").read_bytes()),
        _entry("modules", folder),
    ]
    for position, module in enumerate(dict.fromkeys(_load_order(kernel))):
        entries.append(_entry(f"modules/{position:02}-{module.stem}", program, read_module(module)))
    return b"".join((*entries, _entry("TRAILER!!!", 0)))


def read_module(module: Path) -> bytes:
    """Return a kernel module, uncompressed."""
    return lzma.decompress(module.read_bytes()) if module.suffix == ".xz" else module.read_bytes()


def _load_order(kernel: Path) -> Iterator[Path]:
    [index] = kernel.glob("usr/lib/modules/*/modules.dep")
    for line in index.read_text().splitlines():
        module, *dependencies = line.replace(":", "").split()
        if Path(module).name.partition(".")[0] in _MODULES:
            yield from (index.parent / name for name in (*reversed(dependencies), module))


def _entry(name: str, mode: int, content: bytes = b"") -> bytes:
    fields = (0, mode, 0, 0, 1, 0, len(content), 0, 0, 0, 0, len(name) + 1, 0)
    header = f"070701{''.join(f'{field:08x}' for field in fields)}{name}\0".encode()
    return b"".join(part + bytes(-len(part) % 4) for part in (header, content))
