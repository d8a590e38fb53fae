"""Netlink messages that pyroute2 lacks. Import this module lazily, because pyroute2 is slow to import."""

from pyroute2.netlink import NLA_F_NESTED, genlmsg, nla, nlmsg


class NetdevQueue(genlmsg):  # type: ignore[misc]  # pyroute2 has no types
    """A queue of the generic netlink family ``netdev``."""

    nla_map = (
        (1, "ID", "uint32"),
        (2, "IFINDEX", "uint32"),
        (3, "TYPE", "uint32"),
        (5, "DMABUF", "flag"),
        (6, "IO_URING", "flag"),
        (7, "XSK", "flag"),
        (8, "LEASE", "Lease"),
    )

    class Lease(nla):  # type: ignore[misc]  # as above
        """The other side of a lease."""

        nla_flags = NLA_F_NESTED
        nla_map = ((1, "IFINDEX", "uint32"), (2, "QUEUE", "Queue"), (3, "NETNS_ID", "int32"))

        class Queue(nla):  # type: ignore[misc]  # as above
            """Its queue."""

            nla_flags = NLA_F_NESTED
            nla_map = ((1, "ID", "uint32"), (3, "TYPE", "uint32"))


class NetnsId(nlmsg):  # type: ignore[misc]  # as above; its own class reads the id as unsigned
    """``RTM_NEWNSID`` and ``RTM_GETNSID``."""

    fields = (("family", "I"),)
    nla_map = ((1, "NSID", "int32"), (3, "FD", "uint32"))


class RdmaDevice(nlmsg):  # type: ignore[misc]  # pyroute2 has no types
    """The attributes of ``RDMA_NL_NLDEV`` for a move and for a port's state and link."""

    nla_map = (
        (1, "RDMA_INDEX", "uint32"),
        (2, "RDMA_NAME", "asciiz"),
        (12, "RDMA_PORT_STATE", "uint8"),
        (51, "RDMA_NDEV_NAME", "asciiz"),
        (68, "RDMA_NET_NS_FD", "uint32"),
    )
