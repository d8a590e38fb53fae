"""``dragoman-probe healthz|readyz``: the exec probe of the agent's pod.

During a surge update two agents share the host network, and an HTTP probe would reach whichever holds the port. So each
agent also listens on an abstract socket named after its pod. The kubelet runs this often: import nothing heavy here.
"""

import os
import socket
import sys

_TIMEOUT = 30.0


def address(pod_uid: str) -> str:
    """Return the abstract socket address of the agent in this pod."""
    return f"\0dragoman-probe-{pod_uid}"


def main() -> int:
    """Print the agent's answer; return 0 if it is healthy or ready, 1 if not, 2 for wrong usage."""
    pod_uid = os.environ.get("DRAGOMAN_POD_UID")
    if sys.argv[1:] not in (["healthz"], ["readyz"]) or not pod_uid:
        sys.stderr.write("usage: DRAGOMAN_POD_UID=UID dragoman-probe healthz|readyz\n")
        return 2
    try:
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as answer:
            connection.settimeout(_TIMEOUT)
            connection.connect(address(pod_uid))
            connection.sendall(f"GET /{sys.argv[1]} HTTP/1.0\r\n\r\n".encode())
            head, _, body = answer.read().partition(b"\r\n\r\n")
    except OSError as error:
        sys.stdout.write(f"the agent of this pod does not answer: {error}\n")
        return 1
    sys.stdout.buffer.write(body)
    return 0 if head.split()[1:2] == [b"200"] else 1
