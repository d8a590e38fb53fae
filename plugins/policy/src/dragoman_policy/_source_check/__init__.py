"""The link plugin ``sourceCheck``: a pod sends only with its own MAC and addresses."""
