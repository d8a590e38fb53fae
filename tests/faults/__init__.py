"""Causes the faults that operators meet, and checks that all signals name each and clear after the fix."""
