"""The earlier name of ``sandbox.pods._claims``."""

from dragoman_testkit.sandbox.pods._claims import POD_CLAIM_NAME, ClaimMissing, PodClaims

__all__ = ["POD_CLAIM_NAME", "ClaimMissing", "PodClaims"]
