"""Checks the parameters of classes and claims as a node would, but without a device.

Start at ``for_plugins``, which is the service ``check_parameters`` of plugins' commands. ``candidates`` finds the
managers that could serve a request, ``parameters`` checks by their rules, and ``requests`` does so for a whole claim.
The plugin ``check`` uses the last three too.
"""
