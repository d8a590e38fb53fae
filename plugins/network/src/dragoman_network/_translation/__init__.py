"""The steps of ``translate``. Each reads only a Network's ``spec``, and none reads a cluster."""
