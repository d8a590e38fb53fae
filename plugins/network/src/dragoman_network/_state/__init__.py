"""What the controller and the commands both read from a cluster's objects. Nothing here sends a request."""
