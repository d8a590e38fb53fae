"""The process of ``packets.streams``: sends until its input is closed, then prints the counts."""

import contextlib
import json
import os
import select
import sys
import time

_PAUSE_SECONDS = 0.0001


def drain(descriptor):
    count = 0
    with contextlib.suppress(BlockingIOError):
        while os.read(descriptor, 16):
            count += 1
    return count


def send(descriptor):
    with contextlib.suppress(OSError):  # such as the sender's own filter
        os.write(descriptor, b"?")


def receive(echoed, sender, receiver=None):
    count = 0 if receiver is None else drain(receiver)
    if not echoed:
        return count
    for _ in range(count):
        send(receiver)
    return drain(sender)


def main():
    streams = json.loads(sys.argv[1])
    sent, received = 0, [0] * len(streams)
    os.write(1, b" ")
    while not select.select([0], [], [], _PAUSE_SECONDS)[0]:
        sent += 1
        for index, stream in enumerate(streams):
            send(stream[1])
            received[index] += receive(*stream)
    for _ in range(2):  # for the last packets, and then for their replies
        time.sleep(0.1)
        received = [count + receive(*stream) for stream, count in zip(streams, received, strict=True)]
    json.dump([(sent, count) for count in received], sys.stdout)


if __name__ == "__main__":
    main()
