"""Proxy selection, as documented for golang.org/x/net/http/httpproxy."""

import pytest

from dragoman.kube.client.proxy import from_environment


@pytest.mark.parametrize(
    ("no_proxy", "direct", "proxied"),
    [
        ("", "localhost:6443 127.0.0.1 127.3.2.1 [::1]:6443", "example.com example.com. 192.0.2.1"),
        ("*", "example.com 192.0.2.1", ""),
        ("example.com", "example.com api.example.com", "notexample.com"),
        ("*.example.com", "a.b.example.com", "example.com"),
        ("a.test, .EXAMPLE.com ,", "API.example.com a.test", "example.com"),
        ("example.com:443", "example.com", "example.com:6443"),
        ("192.0.2.7/24,2001:db8::/64", "192.0.2.1 [2001:db8::1]", "198.51.100.1 example.com"),
        ("192.0.2.1:6443,[2001:db8::1]:6443", "192.0.2.1:6443 [2001:db8::1]:6443", "192.0.2.1 [2001:db8::1]"),
    ],
)
def test_no_proxy(no_proxy, direct, proxied):
    environ = {"HTTPS_PROXY": "proxy:3128", "NO_PROXY": no_proxy}
    expected = dict.fromkeys(direct.split(), "") | dict.fromkeys(proxied.split(), "http://proxy:3128")
    assert {host: from_environment(f"https://{host}", environ) for host in expected} == expected


def test_the_scheme_chooses_the_variable_and_upper_case_wins():
    environ = {"HTTPS_PROXY": "http://upper", "https_proxy": "http://lower", "ALL_PROXY": "http://all"}
    assert from_environment("https://example.com", environ) == "http://upper"
    assert from_environment("http://example.com", environ) == ""
