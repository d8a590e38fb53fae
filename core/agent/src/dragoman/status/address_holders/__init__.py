"""Does the privileged part of a connectivity test, above all finding out who else has a probe pod's addresses."""
