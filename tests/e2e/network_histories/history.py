"""One history: two Networks on three links, and the random steps that edit them."""

import itertools
import random
from dataclasses import replace

from dragoman_testkit.objects import DRIVER
from tests.e2e.network_histories import model
from tests.e2e.network_histories.model import OtherNodes, Version

_LABEL = "network.dragoman.dev/driver"
_NAMESPACE_LISTS = (None, *map(frozenset, (["default"], ["default"], ["default", "guest"], ["guest"], [])))
_FIXED_POSITIONS = (0, 1, 2, 4)
"""None, the usual gateway, and the first address that pods get from a whole and from a partial range."""


class History:
    """The steps depend on the seed alone. ``log`` has those that were taken.

    They come in *episodes*, such as a slip and its undoing. An episode is a generator that yields after each step. All
    names and subnets contain the seed, so several histories can share a node.
    """

    def __init__(self, api, seed):
        self.seed = seed
        self.log = []
        self.prefix = f"h{seed}-"
        self.links = [self.prefix + name for name in "abc"]
        self.written = {}
        self.outcomes = [{}]
        """The versions in force. If the step's edit meets an obstacle, there are two outcomes: it waits, or applies."""
        self.loser = None
        """The Network that has asked last for a link that only one can have."""
        self.unlabelled = None
        """The name of the generated object that lacks its label."""
        self._api = api
        self._dice = random.Random(seed)
        self._names = (f"{self.prefix}{number}n" for number in itertools.count())
        # The sandbox's Services begin at 10.96.0.0, and a Network in their range is invalid.
        self._subnets = [f"10.{seed % 96}.{number}.0" for number in range(3)]
        self._namespace_label = f"example.com/{self.prefix}team"
        self._node_labels = (f"example.com/{self.prefix}model{number}" for number in itertools.count())
        self._stuck = None
        self._may_refuse_halfway = False
        self._steps = self._episodes()

    def step(self, *, may_refuse_halfway):
        """Take the next step. The caller has cleared the API server's faults."""
        self.log.append("step")
        self._stuck, self._may_refuse_halfway = None, may_refuse_halfway
        next(self._steps)
        before = self.outcomes[0]
        self.outcomes = [model.in_force(self.written, before)]
        if self._stuck:
            self.outcomes.insert(0, model.in_force(self.written, before, stuck=[self._stuck]))

    @property
    def is_in_conflict(self):
        """Whether a written version may not be what its new pods get."""
        return self.outcomes != [self.written] or self.loser is not None

    def versions(self, name):
        """Return the versions of a Network that may be in force."""
        return [outcome[name] for outcome in self.outcomes if name in outcome]

    def _episodes(self):
        for namespace in sorted(model.NAMESPACES):
            self._set_label("namespaces", namespace, self._namespace_label, namespace)
        for subnet, is_stable in zip(self._subnets, (True, False), strict=False):
            version = Version(
                parent=self._dice.choice(self.links[:2]),
                subnet=subnet,
                gateway=self._dice.choice((0, 1, 1)),
                is_partial=self._dice.random() < 0.3,
                fixed=self._dice.choice((0, 0, 0, *_FIXED_POSITIONS)),
                namespace_label=self._dice.choice(("", self._namespace_label)),
                is_stable=is_stable,
            )
            self._write(next(self._names), version)
        yield

        episodes = [
            *(self._slip_in_range, self._refused_write, self._take_used_link, self._rename, self._swap),
            *(self._lost_label, self._invalid_edit, self._ask_for_taken_link, self._recreate, self._move),
        ]
        sequels = {
            self._rename: self._relabel_node,
            self._swap: self._relabel_node,
            self._take_used_link: self._relabel_namespace,
            self._ask_for_taken_link: self._fix_address,
        }
        # Any ten seeds in a row begin with all episodes.
        opening = episodes[self.seed % len(episodes)]
        yield from opening(*self.written)
        if opening in sequels:
            yield from sequels[opening](*self.written)
        while True:
            names = self._dice.sample(sorted(self.written), 2)
            if self.is_in_conflict:
                episode = self._dice.choice([self._any_edit, self._swap, self._give_up])
            else:
                edits = [self._any_edit, self._fix_address, self._relabel_namespace, self._relabel_node]
                episode = self._dice.choice([*episodes, *edits * 3])
            yield from episode(*names)

    def _any_edit(self, name, _other):
        self._edit(name, **self._random_change(self.written[name]))
        yield

    def _fix_address(self, name, _other):
        """Fix an address that a running pod or a replica's reservation is likely to have."""
        self._edit(name, fixed=4 if self.written[name].is_partial else 2)
        yield

    def _relabel_namespace(self, name, _other):
        self._edit(name, namespaces=model.NAMESPACES, namespace_label=self._namespace_label)
        namespace = self._dice.choice(sorted(model.NAMESPACES))
        for value, without_label in ((None, frozenset({namespace})), (namespace, frozenset())):
            self._set_label("namespaces", namespace, self._namespace_label, value)
            for each, version in self.written.items():
                if version.namespace_label:
                    self.written[each] = replace(version, without_label=without_label)
            yield

    def _relabel_node(self, name, _other):
        """Move the node into a new group. A group without its own range stays for the later episodes."""
        version, other = self.written[name], self._other_link_and_range(name)
        subnet = None if version.is_stable else other["subnet"]
        group = OtherNodes(next(self._node_labels), other["parent"], subnet)
        self._edit(name, other_nodes=group, fixed=0 if subnet else version.fixed)
        yield
        (node,) = self._api.stored("nodes")
        self._set_label("nodes", node["metadata"]["name"], group.label, model.GROUP_VALUE)
        self.written[name] = self.written[name].relabelled()
        yield
        if subnet:
            self._edit(name, other_nodes=None)
            yield

    def _give_up(self, *names):
        """Return to what is in force, or to a free range."""
        serving = self.outcomes[0]
        for name in names:
            free = [each for each in self._subnets if all(each != version.subnet for version in serving.values())]
            version = serving.get(name) or replace(self.written[name], subnet=free[0], has_error=False)
            self._write(name, replace(version, namespaces=None))
        yield

    def _move(self, name, _other):
        self._edit(name, **self._other_link_and_range(name))
        yield
        self._edit(name, prefix=27)
        yield

    def _slip_in_range(self, name, other):
        before = self.written[name]
        self._edit(name, subnet=self.written[other].subnet, **self._random_change(before, but="subnet"))
        yield
        if self._dice.random() < 0.5:
            self._write(name, before)
        else:  # It was the first half of a swap.
            self._edit(other, subnet=before.subnet)
        yield

    def _swap(self, name, other):
        first, second = self.written[name], self.written[other]
        self._edit(name, subnet=second.subnet, parent=second.parent)
        self._edit(other, subnet=first.subnet, parent=first.parent)
        yield

    def _invalid_edit(self, name, _other):
        self._edit(name, has_error=True, namespaces=frozenset({"default"}), **self._other_link_and_range(name))
        yield
        self._edit(name, has_error=False)
        yield

    def _rename(self, name, _other):
        self._write(next(self._names), self.written[name])
        self._delete(name)
        yield

    def _recreate(self, name, _other):
        version = self.written[name]
        self._delete(name)
        yield
        self._write(name, replace(version, **self._random_change(version)))
        yield

    def _take_used_link(self, name, other):
        before, self.loser = self.written[name], name
        self._edit(name, is_whole_nic=True, parent=self.written[other].parent)
        yield
        self.loser = None
        self._write(name, before)
        yield

    def _ask_for_taken_link(self, name, other):
        before, spare = dict(self.written), self.links[2]
        self._edit(name, is_whole_nic=True, parent=spare)
        yield
        self.loser = other
        self._edit(other, parent=spare)
        yield
        self.loser = None
        for each, version in before.items():
            self._write(each, version)
        yield

    def _refused_write(self, name, other):
        path = f"{self._dice.choice(['deviceclasses', 'deviceclasses', 'addresspools'])}/{name}"
        # A refusal that begins after some writes gets past a dry run.
        accepted = self._dice.choice((0, 1, 2)) * self._may_refuse_halfway
        self.log.append(f"refuse writes to {path} after {accepted}")
        self._api.faults.spare(verb="update", path=path, count=accepted)
        self._api.faults.forbid(path, verb="update")
        yield from self._edit_against_obstacle(name, other)
        yield

    def _lost_label(self, name, other):
        plural = self._dice.choice(["deviceclasses", "addresspools", "configfragments"])
        self.unlabelled = name
        if plural == "configfragments":
            specs = {body["metadata"]["name"]: str(body["spec"]) for body in self._api.stored(plural)}
            own = (each for each in specs if each.startswith(f"network.{name}."))
            self.unlabelled = next(each for each in own if self.written[name].parent in specs[each])
        self._set_labels(plural, {})
        yield from self._edit_against_obstacle(name, other)
        self._set_labels(plural, {_LABEL: DRIVER})
        self.unlabelled = None
        yield

    def _edit_against_obstacle(self, name, other):
        """Take one step. The next one, in which the obstacle is gone, may undo it."""
        before, self._stuck = dict(self.written), name
        change = self._other_link_and_range(name) | {"namespaces": frozenset({self._dice.choice(["default", "guest"])})}
        if self._dice.random() < 0.3:
            change["subnet"] = before[other].subnet
            self._edit(other, subnet=before[name].subnet)
        self._edit(name, **change)
        yield
        if self._dice.random() < 0.4:
            for each, version in before.items():
                self._write(each, version)

    def _other_link_and_range(self, name):
        used = {version.subnet for version in self.written.values()}
        return {
            "parent": next(link for link in self.links if link != self.written[name].parent),
            "subnet": next(subnet for subnet in self._subnets if subnet not in used),
        }

    def _random_change(self, version, *, but=""):
        """Return new values for up to three fields. An error is corrected by the next edit."""
        choices = {
            "parent": self.links[:2],
            "subnet": self._subnets,
            "prefix": (28, 27),
            "gateway": (0, 1, 14),
            "is_partial": (False, True),
            "fixed": _FIXED_POSITIONS,
            "mtu": (0, 1400),
            "namespace_label": ("", self._namespace_label),
            "namespaces": _NAMESPACE_LISTS,
            "has_error": (False, True),
        }
        keys = self._dice.sample([key for key in choices if key != but], self._dice.randint(1, 3))
        return {"has_error": False} | {
            key: self._dice.choice([value for value in choices[key] if value != getattr(version, key)]) for key in keys
        }

    def _edit(self, name, **change):
        self._write(name, replace(self.written[name], **change))

    def _write(self, name, version):
        self.log.append(f"write {name}: {version.spec()}")
        if name in self.written:
            self._api.update(self._api.get("networks", name) | {"spec": version.spec()})
        else:
            head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}}
            self._api.create(head | {"spec": version.spec()})
        self.written[name] = version

    def _delete(self, name):
        self.log.append(f"delete {name}")
        self._api.delete("networks", name)
        del self.written[name]

    def _set_label(self, plural, name, key, value):
        """Set one label of an object that all histories share, or remove it if the value is None."""
        self.log.append(f"set the label {key} of {plural}/{name} to {value}")
        body = self._api.get(plural, name)
        labels = {each: text for each, text in (body["metadata"].get("labels", {}) | {key: value}).items() if text}
        self._api.update(body | {"metadata": body["metadata"] | {"labels": labels}})

    def _set_labels(self, plural, labels):
        self.log.append(f"set the labels of {plural}/{self.unlabelled} to {labels}")
        body = self._api.get(plural, self.unlabelled)
        self._api.update(body | {"metadata": body["metadata"] | {"labels": labels}})
