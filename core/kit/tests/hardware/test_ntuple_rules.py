"""ntuple rules against a model of a driver, because no virtual or emulated NIC has them."""

import errno
import struct

import pytest

from dragoman_kit.hardware import _steering
from dragoman_kit.hardware._ethtool_ioctl import Ioctl, to_bytes, to_words

# offsetof() and sizeof() of struct ethtool_rxnfc on 64-bit machines.
COOKIE, LOCATION, COUNT, LOCATIONS, SIZE = 168, 176, 184, 188, 192
ANY = 0xFFFFFFFF


class Driver(Ioctl):
    """Has rules that lead to a queue, by location."""

    def __init__(self, queues: dict[int, int], *, chooses_locations: bool) -> None:
        self.queues = queues
        self._chooses_locations = chooses_locations

    def call(self, _request, words):
        data = bytearray(to_bytes(words))
        assert len(data) >= SIZE
        command, location, room = (struct.unpack_from("=I", data, offset)[0] for offset in (0, LOCATION, COUNT))
        if command == 0x2E:
            struct.pack_into("=I", data, COUNT, len(self.queues))
        elif command == 0x30:
            struct.pack_into(f"={room}I", data, LOCATIONS, *self.queues)
        elif command == 0x2F:
            struct.pack_into("=Q", data, COOKIE, self.queues[location])
        elif command == 0x31:
            del self.queues[location]
        elif self._chooses_locations != (location == ANY):
            raise OSError(errno.EINVAL, "Invalid argument")
        else:
            self.queues[99 if location == ANY else location] = struct.unpack_from("=Q", data, COOKIE)[0]
        return to_words(bytes(data))


@pytest.mark.parametrize("chooses_locations", [False, True])
def test_the_pods_rules_are_deleted_and_the_hosts_inserted_again(chooses_locations: bool) -> None:
    driver = Driver({1: 5, 2: 6}, chooses_locations=chooses_locations)
    before = _steering.read_rules(driver)
    driver.queues |= {2: 0, 3: 7}
    _steering.write_rules(driver, before)
    assert driver.queues == {1: 5, 99 if chooses_locations else 2: 6}
