"""The agent's side of NRI, through which the container runtime reports pod sandboxes and containers.

NRI is ttrpc, a small RPC protocol, in both directions over one Unix socket. From the bottom up: ``mux`` splits the
socket into two connections, ``ttrpc`` frames the calls, ``connection`` does the I/O, ``session`` answers the runtime's
calls, and ``plugin`` registers and reconnects.
"""
