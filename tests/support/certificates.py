"""Throw-away certificates, made with ``openssl``."""

import subprocess
from pathlib import Path

AUTHORITY = "basicConstraints = critical, CA:TRUE\nkeyUsage = critical, keyCertSign, digitalSignature"

_CONFIG = """
[ca]
default_ca = own
[own]
database = index
serial = serial
new_certs_dir = .
default_md = sha256
policy = names
x509_extensions = extensions
[names]
commonName = supplied
[extensions]
"""


def issue(
    folder: Path, name: str, issuer: str, extensions: str, *, subject: str = "", years: tuple[int, int] = (2000, 2099)
) -> None:
    """Write ``name.crt`` and ``name.key``. ``issuer`` is the name of an earlier one, or the same for a root."""
    (folder / "index").write_text("")
    (folder / "config").write_text(f"{_CONFIG}{extensions}\n")
    key = f"-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key"
    signer = f"-keyfile {issuer}.key " + ("-selfsign" if issuer == name else f"-cert {issuer}.crt")
    dates = f"-startdate {years[0]}0101000000Z -enddate {years[1]}0101000000Z"
    for command in (
        f"req -new {key} -subj /CN={subject or name} -out request",
        f"ca -batch -notext -rand_serial -config config {signer} {dates} -in request -out {name}.crt",
    ):
        subprocess.run(["openssl", *command.split()], cwd=folder, check=True, capture_output=True)
