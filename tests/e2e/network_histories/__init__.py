"""Random histories of two Networks that compete for ranges and links. ``test_network_histories.py`` runs them.

``history`` edits the Networks. ``model`` says which version of each must then be in force, from the user's edits alone.
``checker`` starts ``pods``, and compares their links in the kernel with the model. It tests these rules:

1. A pod gets one version. One that was placed before an edit gets the old or the new, or is told to be recreated.
2. An edit applies whole, or not at all. No pod is placed on a Network that has never had a valid version.
3. A removed namespace starts no further pod, whatever becomes of the rest of the edit, and also through a named claim.
4. What is in force wins, in ranges and in links. Written versions without a conflict all apply.
5. An old fragment lasts as long as a pod has its device.
6. A renamed Network takes over its range at once, without the addresses of running pods.
7. A stable address stays while its pool contains it or is deleted, and is freed otherwise.
8. A pod gets one link, also if two containers have the limit. Its address is in the written part of the subnet.
9. No other new pod gets a fixed address. The pod that it is for waits while another has it, and then starts.

A label of a namespace or of the node changes a version as an edit does. The histories in ``moves`` test standbys.
"""
