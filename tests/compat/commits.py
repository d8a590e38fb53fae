"""The commits of the releases. The release build imports this module, and has no pytest."""

FIRST, SECOND = "4f65ea9a379985ce8bfae77da5ea26c1cfe21af1", "14ee1fc4c994bae3991938d48b713a6ad16801ea"
V0_1_1, V0_1_2 = "cd14149860b19ba0fc075188f303b81882ed5c87", "f5d1af59bba879a36abe54d26b01f6e901acb47e"
V0_1_3 = "0a05fd9149668f8a0c3ab3402f54f0f3d27db553"
V0_1_4 = "1fecc2aea3666613b8c97e062a74fb63ffb6c985"
V0_1_5 = "b2809ea5fbd0e43ec232e6236579b2d43953d2d0"
V0_1_6 = "53786968d1c3b0bbeff6e58c1b2c3a332be6db37"
V0_1_7 = "50aeabf22b6acca33b9cee37d7715b6b14db2ecc"
V0_1_8 = "f3837b56e910f14d3e3ca4f0d239e9e5ba794e7e"
V0_1_9 = "1614702f1dcac28616727cdc76e749b4de75de3c"
V0_1_10 = "390dc1641c8d5bc3d29055dfcab6870873e39c20"
LAST = V0_1_10
"""The previous release: the only one that runs beside today's, and to which a rollback leads."""
ALL = (FIRST, SECOND, V0_1_1, V0_1_2, V0_1_3, V0_1_4, V0_1_5, V0_1_6, V0_1_7, V0_1_8, V0_1_9, V0_1_10)


def since(first: str) -> tuple[str, ...]:
    """Return a release and all later ones."""
    return ALL[ALL.index(first) :]
