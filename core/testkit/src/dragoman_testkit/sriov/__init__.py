"""A simulated SR-IOV card, for tests of managers that take a ``dragoman_kit.hardware.SriovKernel``.

    with netns.private_host(), SimulatedCard(tmp_path, MLX5) as card:
        manager = Mine(context(tmp_path, HostPaths(sys=card.sys)), settings, kernel=card)

``IGB`` is checked against an emulated card in the lab. The other profiles follow the sources of Linux 6.12.
"""

from dragoman_testkit.sriov._card import SimulatedCard
from dragoman_testkit.sriov._profiles import BNXT, ICE, IGB, INFINIBAND, INFINIBAND_WITHOUT_IPOIB, MLX5, Profile

__all__ = ["BNXT", "ICE", "IGB", "INFINIBAND", "INFINIBAND_WITHOUT_IPOIB", "MLX5", "Profile", "SimulatedCard"]
