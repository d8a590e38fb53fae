"""Measures how each command, each library and the agent grow: on a small input, a large one, and ten times that.

``rows`` lists what is measured. A new row is one line there, and for a new shape of input one function in ``inputs``.
The product is run only through its command line and documented functions, so another release can be measured too.
"""
