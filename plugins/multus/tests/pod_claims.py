"""Translates a pod's annotation into its claim."""

import json

from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.claims import claim_spec
from plugins.multus.tests.definitions import DRIVER


def claim(entries, *networks):
    text = entries if isinstance(entries, str) else json.dumps(entries)
    return claim_spec(parse_annotation(text, "apps"), {each.name: each for each in networks}, DRIVER)


def own_parameters(found):
    configs = [each["opaque"]["parameters"] for each in found.spec["devices"]["config"]]
    return [{key: value for key, value in each.items() if key != "podIfName"} for each in configs]
