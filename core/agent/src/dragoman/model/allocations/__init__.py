"""What this node does for a claim: the plan, and the rows of the ledger with their states and stored forms."""
