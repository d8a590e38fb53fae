"""Decides who loses where ConfigFragments ask for the same link, VLAN or addresses on this node.

``contest`` decides, ``reserved`` records what the winners use, and ``refusals`` words the losses for the NodeReport.
"""
