"""The cluster controller: AddressPool status, and warnings about duplicate static addresses."""
