"""The process of ``packets.streams``: sends until its input is closed, then prints the counts."""

import contextlib
import json
import os
import select
import sys
import time

_PAUSE_SECONDS = 0.0001


def drain(receivers):
    count = 0
    with contextlib.suppress(BlockingIOError):
        while receivers and os.read(receivers[0], 16):
            count += 1
    return count


def main():
    pairs = json.loads(sys.argv[1])
    sent, received = 0, [0] * len(pairs)
    os.write(1, b" ")
    while not select.select([0], [], [], _PAUSE_SECONDS)[0]:
        sent += 1
        for index, (sender, *receivers) in enumerate(pairs):
            with contextlib.suppress(OSError):  # such as the sender's own filter
                os.write(sender, b"?")
            received[index] += drain(receivers)
    time.sleep(0.2)
    json.dump([(sent, count + drain(pair[1:])) for pair, count in zip(pairs, received, strict=True)], sys.stdout)


if __name__ == "__main__":
    main()
