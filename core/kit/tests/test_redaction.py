"""No usual spelling of a secret survives, ordinary text does, and no text takes quadratic time."""

import json
import random
import string
import time
from dataclasses import dataclass

import pytest
import yaml

from dragoman_hookspecs import DragomanError, InvalidConfig
from dragoman_kit import schema
from dragoman_kit.documents import DocumentError, parse
from dragoman_kit.redaction import redact, redact_text

KEYS = ["password", "DB_PASSWD", "clientSecret", "api-key", "X-Auth-Token", "psk", "tls.pwd", "client-key-data", "auth"]
MARK = "Zq9"
"""Stands between all other characters of a secret, so that any leaked part shows."""

SPELLINGS = [
    lambda key, value: json.dumps({"a": 1, key: value, "b": "c"}),
    lambda key, value: json.dumps({key: value}, separators=(",", ":")),
    lambda key, value: json.dumps({key: {"of": [value, value]}, "b": 1}, indent=2),
    lambda key, value: json.dumps([{"name": key, "value": value}]),
    lambda key, value: repr({key: value, "b": 1}),
    lambda key, value: repr({key.encode(): value.encode()}),
    lambda key, value: repr([(key, value)]),
    lambda key, value: repr(["login", f"--{key}", value]),
    lambda key, value: f"Settings(user='u', {key}={value!r}, port=1)",
    lambda key, value: yaml.safe_dump({"a": {key: value}, "z": 1}, width=20),
    lambda key, value: yaml.safe_dump({key: [value, value]}),
    lambda key, value: yaml.safe_dump({key: value}, default_style="|"),
    lambda key, value: yaml.safe_dump({key: value}, default_flow_style=True, width=1000),
    lambda key, value: yaml.safe_dump([{"name": key, "value": value}]),
    lambda key, value: f"{key}={' '.join(value.split())}",
    lambda key, value: f"{key} = {json.dumps(value)}",
    lambda key, value: f"login --{key} {' '.join(value.split())}",
    lambda key, value: f"GET /?a=1&{key}={''.join(value.split())}",
    lambda key, value: f"<{key}>{' '.join(value.split())}</{key}>",
    lambda _, value: f"https://admin:{''.join(value.split())}@host/path",
    lambda _, value: f"Host: a\r\nAuthorization: Digest {' '.join(value.split())}\r\n",
    lambda _, value: f"Set-Cookie: id={' '.join(value.split())}",
    lambda _, value: f"sent Bearer {''.join(value.split())}",
    lambda _, value: f"-----BEGIN EC PRIVATE KEY-----\n{value}\n-----END EC PRIVATE KEY-----",
    lambda _, value: f"-----BEGIN OPENSSH PRIVATE KEY-----\n{value}",
]
WRAPPERS = [str, json.dumps, repr, lambda text: json.dumps({"error": text}), lambda text: f"login failed: {text}"]


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(4))
def test_no_part_of_a_secret_survives_in_any_spelling(seed):
    rng = random.Random(seed)
    for _ in range(1500):
        secret = MARK + "".join(rng.choice(string.punctuation + " \né") + MARK for _ in range(rng.randrange(6)))
        text = rng.choice(SPELLINGS)(rng.choice(KEYS), secret)
        for wrap in rng.choices(WRAPPERS, k=rng.randrange(3)):
            text = wrap(text)
        assert MARK not in redact_text(text), text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ('refused {"password":"x","user":"u"} twice', 'refused {"password":"<redacted>","user":"u"} twice'),
        ("a:\n  token: |\n    x\n  user: u", "a:\n  token: <redacted>\n  user: u"),
        ("cannot reach https://u:x@host:8443/a", "cannot reach https://<redacted>@host:8443/a"),
        (r"https:\/\/u:x@host", r"https:\/\/<redacted>@host"),
        ("sent Basic dTp4eHh4 to it", "sent Basic <redacted> to it"),
        ("got eyJhbGciOi.eyJzdWIi.c2ln back", "got <redacted> back"),
        ("is 'u:x@host'", "is '<redacted>@host'"),
        ("line 2: alias *x has no anchor", "line 2: alias <redacted> has no anchor"),
        ("no constructor for the tag '!x' in it", "no constructor for the tag <redacted> in it"),
        ("[type=int_type, input_value='x', a=b]", "[type=int_type, input_value='<redacted>', a=b]"),
        ("token: must be text, not 12", "token: must be text, not <redacted>"),
    ],
)
def test_the_text_around_a_secret_stays(text, expected):
    assert redact_text(text) == redact_text(expected) == expected


@pytest.mark.parametrize(
    "text",
    [
        "claim shop/token-service: device eth1 is down",
        "/var/run/secrets/kubernetes.io/serviceaccount/token: No such file",
        "pluginConfigs.a.password: is missing; mtu: must be a whole number",
        '{"tokenFile": null, "settingsKey": "dummy", "capacityKey": "links"}',
        "docker://registry:5000/agent:1@sha256:0a",
        "mode passthru: Basic configuration is missing",
    ],
)
def test_ordinary_text_is_unchanged(text):
    assert redact_text(text) == text


def test_data_loses_secrets_by_key_by_name_and_after_a_flag():
    data = {"a": [{"apiKey": {"b": 1}}, {"name": "DB_PASSWORD", "value": MARK}], "args": ["--token", MARK, "-v"]}
    assert redact(data) == {
        "a": [{"apiKey": "<redacted>"}, {"name": "DB_PASSWORD", "value": "<redacted>"}],
        "args": ["--token", "<redacted>", "-v"],
    }


@pytest.mark.variation
def test_no_repeated_text_takes_quadratic_time():
    """Processor time, with a wide margin: 100 kB take hundredths of a second, or a minute if quadratic."""
    parts = [
        "token",
        "token=",
        'token":"',
        "token: is missing ",
        "://",
        "://a:",
        "@",
        "eyJ",
        "-",
        "\\",
        "\\n",
        '"',
        " ",
    ]
    parts += ["\n", ",", "Basic ", "-----BEGIN A-----", "a", ":", "token='' ", "token:null,", "a:", "alias *"]
    rng = random.Random(0)
    for unit in [*parts, *("".join(rng.choices(parts, k=rng.randrange(2, 4))) for _ in range(25))]:
        began = time.process_time()
        redact_text(f"token {unit * (100_000 // len(unit))}")
        assert time.process_time() - began < 3, unit


@pytest.mark.parametrize(
    "value", ["*Zq9", "!Zq9", "!!Zq9", "!Zq9!a b", "!Zq9 [a]", "!!int Zq9", "!!float Zq9", "&Zq9 [*Zq9]", "9e99999"]
)
def test_a_yaml_error_names_the_line_and_not_the_value(value):
    with pytest.raises(DocumentError, match="line 2") as raised:
        list(parse(f"user: u\npassword: {value}\n", json_scalars=True))
    assert MARK not in str(raised.value)
    assert "99" not in str(raised.value)


@dataclass(frozen=True)
class Login:
    password: str = ""
    token: int = 0
    port: int = 0

    def __post_init__(self):
        if self.port == 1:
            raise InvalidConfig.at("", f"{self.password!r} is too short")
        if self.port == 2:
            raise LookupError(self.password)


@pytest.mark.parametrize(
    "data",
    [
        {"password": 9999},
        {"token": MARK * 40},
        {"port": f"https://user:{MARK * 40}@host"},
        {"port": 1, "password": f"{MARK}\\'\"é"},
        {"port": 2, "password": MARK},
        {f"password:{MARK}": None},
    ],
)
def test_a_validator_does_not_quote_a_secret(data):
    with pytest.raises((DragomanError, schema.UnusableSchema)) as raised:
        schema.decode(Login, data)
    assert MARK not in str(raised.value)
    assert "9999" not in str(raised.value)
