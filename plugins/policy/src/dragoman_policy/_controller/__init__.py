"""The policy controller: publishes the addresses of policies' peers in PeerSets, and reports what is not enforced."""
