"""Building blocks for device managers: links, network namespaces, sysctls, files, CDI specs and base classes."""
