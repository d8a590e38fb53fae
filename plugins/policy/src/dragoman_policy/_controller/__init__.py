"""The controller: answers the queries of policies in PeerSets, and reports what is not enforced."""
