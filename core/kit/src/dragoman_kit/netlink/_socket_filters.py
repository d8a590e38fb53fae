"""Classic BPF programs, with which the kernel drops what a socket's reader would ignore."""

import ctypes
import socket
import struct
from collections.abc import Sequence

type Program = Sequence[tuple[int, int, int, int]]
"""Each instruction is a code, the instructions to skip if true and if false, and an operand."""

LOAD_SHORT, LOAD_BYTE, JUMP_IF_EQUAL = 0x28, 0x30, 0x15
ACCEPT = (0x06, 0, 0, 0xFFFFFFFF)
DROP = (0x06, 0, 0, 0)
_SO_ATTACH_FILTER = 26


def attach(receiver: socket.socket, program: Program) -> None:
    """Make the kernel run the program on each packet for the socket. Raises ``OSError``."""
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in program))
    receiver.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, struct.pack("HP", len(program), ctypes.addressof(code)))
