"""Runs ``policy check`` on a few pods and policies."""

import json

from click.testing import CliRunner

from dragoman_policy._commands.plugin import command
from plugins.policy.tests.cluster import claim, pod, policy

WEB_ONLY = {"from": [{"podSelector": {"matchLabels": {"app": "web"}}}]}
SQL = [{"name": "sql", "containerPort": 5432}, {"name": "dns", "containerPort": 53, "protocol": "UDP"}]
DB = pod("db", "db", ports=SQL)
POLICIES = [policy("deny", podSelector={}), policy("sql", ingress=[WEB_ONLY | {"ports": [{"port": "sql"}]}])]


def linked(body, *addresses, **options):
    return [body, claim(body, *addresses, **options)]


PODS = [
    *linked(DB, "192.0.2.1/24", "2001:db8::1/64"),
    *linked(pod("web", "web"), "192.0.2.2/24", "2001:db8::2/64"),
    *linked(pod("batch", "batch"), "192.0.2.3/24"),
    *linked(pod("guest", "web", "other"), "192.0.2.4/24"),
    *linked(pod("far", "web"), "2001:db8:1::5/64", network="shop/wan"),
]


def run(arguments, *more, policies=POLICIES):
    """An object in ``more`` replaces the one of its name."""
    objects = {(each["kind"], each["metadata"]["name"]): each for each in (*PODS, *policies, *more)}
    words = ["check", "-f", "-", "-n", "shop", *arguments.split()]
    return CliRunner().invoke(command(None), words, input=json.dumps(list(objects.values())), catch_exceptions=False)
