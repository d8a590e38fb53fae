"""Building blocks for device managers: links, network namespaces, sysctls, files, CDI specs and base classes."""

from dragoman_kit import packages

packages.spare("pyroute2")  # its messages are all that is used, a seventh of its modules and of its 10 MB
