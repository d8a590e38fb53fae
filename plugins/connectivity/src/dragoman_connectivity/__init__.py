"""The command ``dragoman connectivity``, which tests a network between the nodes and names what is wrong with it.

It starts a probe pod on each node that offers the network. The probes measure paths to each other and to the gateways,
and the command infers from the results where the faults are. Start reading at ``_run``:

- ``_network`` and ``_offers`` find the network and its nodes. ``_absences`` says why other nodes lack a Network.
- ``_objects`` and ``_probes`` create the pods and talk to them; ``_probe`` is the program that runs in them.
- ``_plan`` and ``_rounds`` choose the paths and have them measured.
- ``_diagnosis`` turns the results into findings, through ``_evidence``, ``_places``, ``_inference`` and ``_findings``.
- ``_output`` and ``_html`` render the report.
- ``_address_holders`` and ``_kernel`` run in the agent, and do for a probe what takes privileges.
"""
