"""The controller, which keeps Dragoman's objects in step with definitions and converted pods.

A *converted* pod is one whose networks annotation the chart's admission policy has replaced with a claim. Start at
``loop``: ``watches`` has the caches, ``networks`` reconciles definitions, and ``templates`` reconciles claim templates.
"""
