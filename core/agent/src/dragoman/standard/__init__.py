"""All that the core knows about the plugins that ship with Dragoman. This package has data and no logic.

The core uses it for advice, such as the package that a missing plugin is in, and for the order of published devices. It
loads and calls a standard plugin exactly like any other. No other package of the core names one.
"""
