"""The AddressPool provider: a node takes blocks from the API server and assigns their addresses locally."""
