"""The kinds that the fake API server serves, their URL paths, and the discovery documents that list them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from dragoman_hookspecs import JsonObject

RESOURCE_GROUP = "resource.k8s.io"
"""The API group of dynamic resource allocation."""
OWN_GROUP, OWN_VERSION = "dragoman.dev", "v1alpha1"


@dataclass(frozen=True, slots=True, kw_only=True)
class Resource:
    """A kind of object that the server serves. Its objects are stored in the shape of ``v1``."""

    group: str
    plural: str
    kind: str
    namespaced: bool = True
    status: bool = False
    """Whether it has the status subresource."""
    selectors: tuple[str, ...] = ()
    """The fields that field selectors may name, besides ``metadata.*``."""
    graceful: bool = False
    """Whether a deletion waits for the node, as for pods."""
    version: str = ""
    """Its only API version, if that differs from its group's."""

    @property
    def full_name(self) -> str:
        """Plural and group, as failures name it."""
        return f"{self.plural}.{self.group}" if self.group else self.plural

    def in_version(self, obj: JsonObject, version: str) -> JsonObject:
        """Return an object with the header of a version. All versions that are served have the same shape."""
        return {**obj, "apiVersion": self.api_version(version), "kind": self.kind}

    def api_version(self, version: str = "v1") -> str:
        """Return the ``apiVersion`` of its objects."""
        version = self.version or (OWN_VERSION if self.group == OWN_GROUP else version)
        return f"{self.group}/{version}" if self.group else version


CORE = (
    Resource(group="", plural="namespaces", kind="Namespace", namespaced=False, status=True),
    Resource(group="", plural="nodes", kind="Node", namespaced=False, status=True),
    Resource(
        group="",
        plural="pods",
        kind="Pod",
        status=True,
        selectors=("spec.nodeName", "status.phase"),
        graceful=True,
    ),
    Resource(
        group="",
        plural="events",
        kind="Event",
        selectors=("involvedObject.kind", "involvedObject.name", "involvedObject.uid", "reason", "source"),
    ),
)
SLICES = Resource(
    group=RESOURCE_GROUP,
    plural="resourceslices",
    kind="ResourceSlice",
    namespaced=False,
    selectors=("spec.nodeName", "spec.driver", "spec.pool.name"),
)
CLAIMS = Resource(group=RESOURCE_GROUP, plural="resourceclaims", kind="ResourceClaim", status=True)
RESOURCES = (
    *CORE,
    SLICES,
    CLAIMS,
    Resource(group=RESOURCE_GROUP, plural="resourceclaimtemplates", kind="ResourceClaimTemplate"),
    Resource(group=RESOURCE_GROUP, plural="deviceclasses", kind="DeviceClass", namespaced=False),
    Resource(group="networking.k8s.io", plural="servicecidrs", kind="ServiceCIDR", namespaced=False),
    Resource(group="coordination.k8s.io", plural="leases", kind="Lease"),
    Resource(group="k8s.cni.cncf.io", plural="ipamclaims", kind="IPAMClaim", version="v1alpha1", status=True),
    Resource(group=OWN_GROUP, plural="nodeconfigs", kind="NodeConfig", namespaced=False, status=True),
    Resource(group=OWN_GROUP, plural="nodereports", kind="NodeReport", namespaced=False),
    Resource(group=OWN_GROUP, plural="clusterconfigs", kind="ClusterConfig", namespaced=False, status=True),
    Resource(group=OWN_GROUP, plural="configfragments", kind="ConfigFragment", namespaced=False),
    Resource(group=OWN_GROUP, plural="addresspools", kind="AddressPool", namespaced=False, status=True),
    Resource(group=OWN_GROUP, plural="addressblocks", kind="AddressBlock", namespaced=False),
    Resource(
        group=OWN_GROUP,
        plural="addressreservations",
        kind="AddressReservation",
        namespaced=False,
        selectors=("spec.pool", "spec.namespace", "spec.owner.name", "spec.owner.ordinal", "spec.owner.node"),
    ),
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """What a path names: a collection (``name`` None) or an object, in one API version, perhaps a subresource."""

    resource: Resource
    version: str
    namespace: str | None = None
    name: str | None = None
    subresource: str | None = None


@dataclass(slots=True)
class Catalogue:
    """All kinds, and the versions in which each group is served (best first)."""

    resources: tuple[Resource, ...]
    versions: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def of_kind(self, obj: Mapping[str, object]) -> Resource:
        """Find the kind of an object by ``apiVersion`` and ``kind``. Raises ``LookupError``."""
        group = str(obj.get("apiVersion", "")).rpartition("/")[0]
        for resource in self.resources:
            if (resource.group, resource.kind) == (group, obj.get("kind")):
                return resource
        raise LookupError(f"no kind {obj.get('kind')} in {obj.get('apiVersion')}")

    def of_plural(self, plural: str) -> Resource:
        """Find a kind by ``plural`` or ``plural.group``. Raises ``LookupError``."""
        matches = [resource for resource in self.resources if plural in (resource.plural, resource.full_name)]
        if not matches:
            raise LookupError(f"no kind {plural}")
        return matches[0]

    def served(self, group: str) -> tuple[str, ...]:
        """Return the versions of a group, best first."""
        versions: list[str] = []
        for resource in self.resources:
            if resource.group == group:
                versions += self._versions_of(resource)
        return tuple(dict.fromkeys(versions))

    def _versions_of(self, resource: Resource) -> tuple[str, ...]:
        if resource.version:
            return (resource.version,)
        return self.versions.get(resource.group, (OWN_VERSION if resource.group == OWN_GROUP else "v1",))

    def groups(self) -> Iterable[str]:
        """Return the named groups that are served."""
        all_groups = dict.fromkeys(resource.group for resource in self.resources)
        return [group for group in all_groups if group and self.served(group)]

    def resolve(self, path: str) -> Target | None:
        """Parse a path such as ``/apis/resource.k8s.io/v1/namespaces/x/resourceclaims/y/status``.

        Return None if it names no kind that is served.
        """
        root, *parts = path.strip("/").split("/")
        if root == "api" and parts:  # the core group, which has no name
            group = ""
            version, *rest = parts
        elif root == "apis" and len(parts) > 1:
            group, version, *rest = parts
        else:
            return None
        if version not in self.served(group):
            return None
        return self._resolve(group, version, rest)

    def _resolve(self, group: str, version: str, rest: list[str]) -> Target | None:
        """Parse the ``rest`` of a path after its version: ``[namespaces/NAMESPACE/]PLURAL[/NAME[/SUBRESOURCE]]``."""
        namespace = None
        # `namespaces/NAME` and `namespaces/NAME/status` name a Namespace itself, and not something in it.
        if len(rest) > 2 and rest[0] == "namespaces" and rest[2] != "status":
            namespace, rest = rest[1], rest[2:]

        if not 1 <= len(rest) <= 3:
            return None
        plural = rest[0]
        name = rest[1] if len(rest) > 1 else None
        subresource = rest[2] if len(rest) > 2 else None

        for resource in self.resources:
            is_named = (resource.group, resource.plural) == (group, plural)
            fits_scope = namespace is None or resource.namespaced
            if is_named and fits_scope and version in self._versions_of(resource):
                return Target(
                    resource=resource, version=version, namespace=namespace, name=name, subresource=subresource
                )
        return None

    def knows_group(self, path: str) -> bool:
        """Return whether a path is in a group that is served, whatever follows."""
        root, _, rest = path.strip("/").partition("/")
        group_or_version = rest.partition("/")[0]
        if root == "api":  # the core group, whose paths have only a version
            return group_or_version == "v1"
        return root == "apis" and group_or_version in self.groups()

    def document(self, path: str, version: tuple[int, int]) -> JsonObject | None:
        """Return the answer to a discovery path, or None where there is none. ``version`` is that of Kubernetes."""
        parts = path.strip("/").split("/")
        if parts == ["version"]:
            major, minor = version
            return {"major": str(major), "minor": str(minor), "gitVersion": f"v{major}.{minor}.0"}
        if parts == ["api"]:
            return {"kind": "APIVersions", "versions": ["v1"]}
        if parts == ["api", "v1"]:
            return self._resource_list("", "v1")
        return self._group_document(parts[1:]) if parts[0] == "apis" else None

    def _group_document(self, parts: list[str]) -> JsonObject | None:
        """Return the document for the ``parts`` of a path after ``/apis``: none, a group, or a group and a version."""
        if not parts:
            return {
                "kind": "APIGroupList",
                "apiVersion": "v1",
                "groups": [self._group(group) for group in self.groups()],
            }
        if parts[0] not in self.groups():
            return None
        if len(parts) == 1:
            return self._group(parts[0])
        known = len(parts) == 2 and parts[1] in self.served(parts[0])
        return self._resource_list(parts[0], parts[1]) if known else None

    def _group(self, name: str) -> JsonObject:
        versions = [{"groupVersion": f"{name}/{version}", "version": version} for version in self.served(name)]
        return {
            "kind": "APIGroup",
            "apiVersion": "v1",
            "name": name,
            "versions": versions,
            "preferredVersion": versions[0],
        }

    def _resource_list(self, group: str, version: str) -> JsonObject:
        served = [
            resource
            for resource in self.resources
            if resource.group == group and version in self._versions_of(resource)
        ]
        statuses = [
            {**_describe(resource), "name": f"{resource.plural}/status"} for resource in served if resource.status
        ]
        return {
            "kind": "APIResourceList",
            "apiVersion": "v1",
            "groupVersion": f"{group}/{version}" if group else version,
            "resources": [_describe(resource) for resource in served] + statuses,
        }


def _describe(resource: Resource) -> JsonObject:
    verbs = ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"]
    return {"name": resource.plural, "kind": resource.kind, "namespaced": resource.namespaced, "verbs": verbs}
