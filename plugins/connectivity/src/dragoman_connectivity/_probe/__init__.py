"""The probe: the program that ``dragoman connectivity`` runs in a pod on each node. It needs no capability."""
