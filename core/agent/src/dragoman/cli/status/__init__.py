"""``dragoman status`` for a cluster, from the objects that ``cli.cluster_objects`` reads for several commands.

``cluster_overview`` finds the counts and problems, ``down_nodes`` replaces the symptoms of a node that is down, and
``plugins`` adds what the plugins know.
"""
