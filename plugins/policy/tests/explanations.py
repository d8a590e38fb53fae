"""Runs the explainer for one pod."""

from dragoman_hookspecs import Cause, ExplainSubject
from dragoman_policy._commands.explainer import explain_policies
from plugins.policy.tests.cluster import DRIVER, claim, pod

DB = pod("db", "db", ports=[{"name": "sql", "containerPort": 5432}])


class Objects:
    def __init__(self, objects, unknown):
        self.objects, self.unknown = objects, unknown

    def list(self, kind, namespace=""):
        return None if kind.kind == self.unknown else [each for each in self.objects if each["kind"] == kind.kind]


def explained(*objects, unknown="", **options):
    claims = [claim(DB, "192.0.2.1/24", **options)]
    request = ExplainSubject(subject=DB, claims=claims, driver=DRIVER, objects=Objects(objects, unknown))
    found = list(explain_policies(request))
    return [[each.text for each in found if isinstance(each, Cause) is wanted] for wanted in (True, False)]
