"""Random histories of a network that is edited under its running pods.

``network`` is what the user has written, and the edits of it. ``history`` applies those to a node, and starts and ends
pods. Some histories begin with one of the ``openings``. ``observed`` reads the kernel and the reports, and ``checker``
compares them. ``test_histories.py`` runs them all.
"""
