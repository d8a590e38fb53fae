"""Installs the plugins that the chart names by image. It runs as an init container of the agent and the controller.

Before it runs, one init container for each image copies that image's wheels to an emptyDir. Image volumes are not used,
because they need a newer Kubernetes and runtime than Dragoman does. ``selection`` chooses among the wheels, and pip
unpacks the chosen ones into another emptyDir. The main container mounts that folder read-only. A ``.pth`` file of our
image puts it last on ``sys.path``, so commands that are run with ``kubectl exec`` find the plugins too.

A plugin that does not fit is left out and listed with the cause (``plugins.from_images``), and the container succeeds.
The agent then reports it like any plugin that fails to load. During an upgrade, such an agent refuses to take over from
the old one. If there is no old agent, as on a new node, it serves the other devices.
"""
