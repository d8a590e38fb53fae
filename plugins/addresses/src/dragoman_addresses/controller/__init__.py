"""The cluster controller: the status and metrics of AddressPools, and duplicate addresses."""
