"""``dragoman config check``: finds errors in settings and manifests without a cluster.

``command`` has the options and output. Start at ``files``, which sorts the input.
``settings`` checks settings, ``charts`` the chart's values, ``objects`` classes, claims and pods, and
``plugin_kinds`` the plugins' own objects, and ``generated`` what controllers make of those.
All of them report to one ``Results``.

A *place* is where a finding is reported: a ``Manifest``, or the name of a file. An *entry* of a class or claim is one
item of its list ``config``, which holds parameters for one driver.
"""
