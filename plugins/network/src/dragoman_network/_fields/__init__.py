"""The parts of a Network's ``spec`` that have a syntax of their own."""
