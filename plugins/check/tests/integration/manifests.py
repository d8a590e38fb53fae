"""Classes, templates and pods as input for ``config check``."""

DRIVER = "net.dragoman.dev"


def entry(*requests, **parameters):
    return {"opaque": {"driver": DRIVER, "parameters": parameters}} | ({"requests": list(requests)} if requests else {})


def request(name="r", of="net", **fields):
    return {"name": name, "exactly": {"deviceClassName": of, **fields}}


def dra(kind, name, spec):
    return {"apiVersion": "resource.k8s.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def template(*config, requests=None, name="a"):
    return dra(
        "ResourceClaimTemplate",
        name,
        {"spec": {"devices": {"requests": requests or [request()], "config": list(config)}}},
    )


def device_class(*config, test='pool == "p"'):
    expression = f'device.driver == "{DRIVER}" && device.attributes["{DRIVER}"].{test}'
    return dra("DeviceClass", "net", {"selectors": [{"cel": {"expression": expression}}], "config": list(config)})


def pod(*templates, use=None, **spec):
    claims = [{"name": f"c{n}", "resourceClaimTemplateName": name} for n, name in enumerate(templates)]
    containers = [{"name": "app", "image": "i", "resources": {"claims": [use or {"name": "c0"}]}}]
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "p"},
        "spec": {"containers": containers, "resourceClaims": claims, **spec},
    }
