"""Objects for the tests of address pools, and their benchmark."""
