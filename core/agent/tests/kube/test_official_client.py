"""Where the package ``kubernetes`` departs from client-go. When one of these fails, remove our correction."""

import json
import os
import socket
import threading
from types import SimpleNamespace

import pytest
from kubernetes import client, config
from kubernetes.client.rest import should_bypass_proxies
from kubernetes.informer import SharedInformer
from kubernetes.utils.keepalive import tcp_keepalive_socket_options

SERVER = "https://127.0.0.1:1"


def write(folder, user, name="x", **cluster):
    entries = {"context": {"cluster": name, "user": name}, "cluster": {"server": SERVER, **cluster}, "user": user}
    document = {f"{section}s": [{"name": name, section: entry}] for section, entry in entries.items()}
    (folder / name).write_text(json.dumps({"current-context": name, **document}))
    return folder / name


def load(*files):
    configuration = client.Configuration(proxy="", no_proxy="")
    config.load_kube_config(os.pathsep.join(map(str, files)), client_configuration=configuration)
    return configuration


def headers(configuration):
    return client.ApiClient(configuration).param_serialize("GET", "/", auth_settings=["BearerToken"])[2]


def test_the_last_file_chooses_the_context_and_an_empty_one_is_an_error(tmp_path):
    files = [write(tmp_path, {"token": name}, name) for name in "ab"]
    assert headers(load(*files))["authorization"] == "Bearer b"
    with pytest.raises(config.ConfigException, match="is empty"):
        load(os.devnull, *files)


def test_a_token_file_is_read_once_and_untrimmed_and_loses_to_an_inline_token(tmp_path):
    (tmp_path / "token").write_text("first\n")
    configuration = load(write(tmp_path, {"tokenFile": "token"}))
    (tmp_path / "token").write_text("second")
    assert headers(configuration)["authorization"] == "Bearer first\n"
    assert headers(load(write(tmp_path, {"tokenFile": "token", "token": "t"})))["authorization"] == "Bearer t"


def test_impersonation_is_ignored(tmp_path):
    assert "viewer" not in headers(load(write(tmp_path, {"token": "admin", "as": "viewer"}))).values()


def test_a_failed_exec_plugin_means_anonymous_access(tmp_path):
    user = {"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "false"}}
    assert "authorization" not in headers(load(write(tmp_path, user)))


def test_an_error_quotes_the_credentials(tmp_path):
    with pytest.raises(config.ConfigException, match="s3cr3t"):
        load(write(tmp_path, {"username": None, "password": "s3cr3t"}))


def test_a_quoted_false_turns_verification_off_and_an_inline_authority_needs_a_temporary_file(tmp_path):
    cluster = {"insecure-skip-tls-verify": "false", "certificate-authority-data": "eA=="}
    configuration = load(write(tmp_path, {}, **cluster))
    assert (configuration.verify_ssl, configuration.ca_cert_data) == (False, None)
    assert configuration.ssl_ca_cert


def test_proxy_rules_differ_from_those_of_go(tmp_path):
    assert not should_bypass_proxies("https://127.0.0.1", "")
    assert not should_bypass_proxies("https://api.example.com", "*.example.com,api.example.com:443")
    assert should_bypass_proxies("https://example.com", ".example.com")
    configuration = load(write(tmp_path, {}, **{"proxy-url": "http://me:password@127.0.0.1:1"}))
    assert not client.ApiClient(configuration).rest_client.pool_manager.proxy_headers


def test_the_informer_lists_in_one_piece_keeps_whole_objects_and_ignores_retry_after():
    node, calls, retried = {"metadata": {"name": "n1"}, "status": {}}, [], threading.Event()

    def list_nodes(**query):
        calls.append(query)
        if not query.get("watch"):
            return SimpleNamespace(items=[node])
        if len(calls) > 2:
            retried.set()
        busy = client.ApiException(status=429)
        busy.headers = {"Retry-After": "3600"}
        raise busy

    informer = SharedInformer(list_nodes)
    informer.start()
    assert retried.wait(60)
    informer.stop()
    assert (calls[0], informer.cache.list()) == ({}, [node])


def test_keep_alive_takes_over_a_minute_to_find_a_dead_peer():
    options = {name: value for level, name, value in tcp_keepalive_socket_options() if level == socket.IPPROTO_TCP}
    assert options[socket.TCP_KEEPIDLE] + options[socket.TCP_KEEPINTVL] * options[socket.TCP_KEEPCNT] > 60
    assert socket.TCP_USER_TIMEOUT not in options
