# Written by tools/docs.py. Do not edit.
variables:
- name: name
  expression: string(dyn(object).metadata.name)
- name: specs
  expression: 'oldObject == null ? [dyn(object).spec] : [dyn(object).spec, dyn(oldObject).spec]'
- name: added0
  expression: '[variables.specs.map(s, [["type", "parent", "selectors", "vlan", "mtu", "vfCount", "ranges", "gateways",
    "exclude", "stable", "fixed", "failoverSeconds", "dhcp", "routes", "podIfName", "namespaces", "namespaceSelector",
    "nodeSelector", "groupBy", "groups", "allowed", "parameters", "entry", "entryList", "addressPool"]].map(known,
    s.map(key, !(key in known), "spec.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0].split("\n"))].map(m, m[0].filter(line, line != "" &&
    !(size(m) > 1 && line in m[1])))[0]'
- name: added1
  expression: '[variables.specs.map(s, [("selectors" in s && s["selectors"] == null ? "spec.selectors: has no value
    (null), which would lift a restriction; give it a value, or remove the key if none is meant\n" : ""), ("selectors"
    in s && s["selectors"] == [] ? "spec.selectors: is empty, which would lift a restriction; give it a value, or
    remove the key if none is meant\n" : ""), ("vlan" in s && s["vlan"] == null ? "spec.vlan: has no value (null),
    which would lift a restriction; give it a value, or remove the key if none is meant\n" : ""), ("exclude" in
    s && s["exclude"] == null ? "spec.exclude: has no value (null), which would lift a restriction; give it a value,
    or remove the key if none is meant\n" : ""), ("exclude" in s && s["exclude"] == [] ? "spec.exclude: is empty,
    which would lift a restriction; give it a value, or remove the key if none is meant\n" : ""), ("namespaces"
    in s && s["namespaces"] == null && oldObject == null ? "spec.namespaces: has no value (null), which would lift
    a restriction; give it a value, or remove the key if none is meant\n" : ""), ("namespaces" in s && s["namespaces"]
    == [] && oldObject == null ? "spec.namespaces: is empty, which would lift a restriction; give it a value, or
    remove the key if none is meant\n" : ""), ("namespaceSelector" in s && s["namespaceSelector"] == null && oldObject
    == null ? "spec.namespaceSelector: has no value (null), which would lift a restriction; give it a value, or
    remove the key if none is meant\n" : ""), ("nodeSelector" in s && s["nodeSelector"] == null ? "spec.nodeSelector:
    has no value (null), which would lift a restriction; give it a value, or remove the key if none is meant\n"
    : "")].join("").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added2
  expression: '[variables.specs.map(s, ("type" in s ? [s["type"]].map(x0, ((type(x0) == string ? "" : "spec.type:
    must be a string, not %s\n".format([x0]))))[0] : "spec.type: is missing\n").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added3
  expression: '[variables.specs.map(s, ("parent" in s && s["parent"] != "" ? [s["parent"]].map(x0, ((type(x0) ==
    string ? "" : "spec.parent: must be a string, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added4
  expression: '[variables.specs.map(s, ("selectors" in s ? [s["selectors"]].map(x0, (type(x0) == list ? x0.map(v1,
    (type(v1) == map ? "" : "spec.selectors: must be an object, not %s\n".format([v1]))).join("") : "spec.selectors:
    must be a list, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added5
  expression: '[variables.specs.map(s, ("vlan" in s ? [s["vlan"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
    == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
    int(x0) >= 0 && int(x0) <= 4094 ? "" : "spec.vlan: must be an integer from 0 to 4094, not %s\n".format([x0]))))[0]
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added6
  expression: '[variables.specs.map(s, ("mtu" in s ? [s["mtu"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
    == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
    int(x0) >= 68 && int(x0) <= 65536 ? "" : "spec.mtu: must be an integer from 68 to 65536, not %s\n".format([x0]))))[0]
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added7
  expression: '[variables.specs.map(s, ("vfCount" in s ? [s["vfCount"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ?
    "" : "spec.vfCount: must be a whole number, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added8
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("ranges" in t && t["ranges"] != null ? size(t["ranges"])
    : 0) <= 64) ? ("ranges" in s ? [s["ranges"]].map(x0, (type(x0) == list ? x0.map(v1, ((type(v1) == string &&
    (isCIDR(v1) && cidr(v1) == cidr(v1).masked() || v1.matches("^(([0-9a-fA-F:.]+ ?- ?)?[0-9a-fA-F:.]+/[0-9]+)$")
    && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]") || [v1.findAll("[^ /-]+")].all(e, v1.contains("-")
    && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family() && (size(e) == 2 || isCIDR(e[1] + "/"
    + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b,
    [[0, 1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : type(v1)
    == string && isCIDR(v1) ? "spec.ranges: %s has host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))])
    : "spec.ranges: must be a subnet such as 192.0.2.0/24, or a part of one such as 192.0.2.200-192.0.2.250/24,
    not %s\n".format([v1])))).join("") : "spec.ranges: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added9
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("gateways" in t && t["gateways"] != null ? size(t["gateways"])
    : 0) <= 64) ? ("gateways" in s ? [s["gateways"]].map(x0, (type(x0) == list ? x0.map(v1, ((type(v1) == string
    && (isIP(v1) || v1.matches("^([0-9a-fA-F:.]+)$") && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")))
    ? "" : "spec.gateways: must be an IP address, not %s\n".format([v1])))).join("") : "spec.gateways: must be a
    list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added10
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("exclude" in t && t["exclude"] != null ? size(t["exclude"])
    : 0) <= 16384) ? ("exclude" in s ? [s["exclude"]].map(x0, (type(x0) == list ? x0.map(v1, ((type(v1) == string
    && (isIP(v1) || isCIDR(v1) && cidr(v1) == cidr(v1).masked() || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+| ?- ?[0-9a-fA-F:.]+)?)$")
    && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]") || [v1.findAll("[^ /-]+")].all(e, v1.contains("-")
    && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family() && (size(e) == 2 || isCIDR(e[1] + "/"
    + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b,
    [[0, 1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : type(v1)
    == string && isCIDR(v1) ? "spec.exclude: %s has host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))])
    : "spec.exclude: must be an address, a network, or a range in ascending order such as 192.0.2.1-192.0.2.9, not
    %s\n".format([v1])))).join("") : "spec.exclude: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added11
  expression: '[variables.specs.map(s, ("stable" in s ? [s["stable"]].map(x0, (((type(x0) == bool || (type(x0) ==
    string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.stable: must be true or false, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added12
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("fixed" in t && t["fixed"] != null ? size(t["fixed"])
    : 0) <= 256) ? ("fixed" in s ? [s["fixed"]].map(x0, (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["namespace",
    "podLabels", "statefulSet", "addresses", "mac", "forwarding", "failoverSeconds"]].map(known, v1.map(key, !(key
    in known), "spec.fixed.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0], ("namespace" in v1 ? [v1["namespace"]].map(x2, ((type(x2)
    == string ? "" : "spec.fixed.namespace: must be a string, not %s\n".format([x2]))))[0] : "spec.fixed.namespace:
    is missing\n"), ("podLabels" in v1 ? [v1["podLabels"]].map(x2, (type(x2) == null_type ? "" : type(x2) == map
    ? x2.map(k3, [x2[k3]].map(x4, ((type(x4) == string ? "" : "spec.fixed.podLabels.%s: must be a string, not %s\n".format([k3,
    x4]))))[0]).join("") : "spec.fixed.podLabels: must be an object, not %s\n".format([x2])))[0] : ""), ("statefulSet"
    in v1 ? [v1["statefulSet"]].map(x2, (type(x2) == null_type ? "" : (type(x2) == string ? "" : "spec.fixed.statefulSet:
    must be a string, not %s\n".format([x2]))))[0] : ""), ("addresses" in v1 ? [v1["addresses"]].map(x2, (type(x2)
    == list ? x2.map(v3, ((type(v3) == string && (isIP(v3) || v3.matches("^([0-9a-fA-F:.]+( ?- ?[0-9a-fA-F:.]+)?)$")
    && (v3.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]") || [v3.findAll("[^ /-]+")].all(e, v3.contains("-")
    && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family() && (size(e) == 2 || isCIDR(e[1] + "/"
    + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b,
    [[0, 1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : "spec.fixed.addresses:
    must be an address, or a range in ascending order such as 192.0.2.10-192.0.2.12, not %s\n".format([v3])))).join("")
    : "spec.fixed.addresses: must be a list, not %s\n".format([x2])))[0] : "spec.fixed.addresses: is missing\n"),
    ("mac" in v1 ? [v1["mac"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == string) && string(x2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.fixed.mac: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([x2]))))[0] : ""),
    ("forwarding" in v1 ? [v1["forwarding"]].map(x2, (((type(x2) == bool || (type(x2) == string || type(x2) == int)
    && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.fixed.forwarding: must be true or false, not %s\n".format([x2]))))[0] : ""), ("failoverSeconds"
    in v1 ? [v1["failoverSeconds"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int || (type(x2) == string
    || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.fixed.failoverSeconds:
    must be a whole number, not %s\n".format([x2]))))[0] : "")].join("") : "spec.fixed: must be an object, not %s\n".format([v1]))).join("")
    : "spec.fixed: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added13
  expression: '[variables.specs.map(s, ("failoverSeconds" in s ? [s["failoverSeconds"]].map(x0, (type(x0) == null_type
    ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.failoverSeconds: must be a whole number, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added14
  expression: '[variables.specs.map(s, ("dhcp" in s ? [s["dhcp"]].map(x0, (((type(x0) == bool || (type(x0) == string
    || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.dhcp: must be true or false, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added15
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("routes" in t && t["routes"] != null ? size(t["routes"])
    : 0) <= 256) ? ("routes" in s ? [s["routes"]].map(x0, (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["destination",
    "gateway", "metric", "table"]].map(known, v1.map(key, !(key in known), "spec.routes.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("destination" in v1 ? [v1["destination"]].map(x2, ((type(x2) == string && (isIP(x2) && !ip(x2).isUnspecified()
    || isCIDR(x2) && cidr(x2) == cidr(x2).masked() || x2.matches("^([dD][eE][fF][aA][uU][lL][tT]|[0-9a-fA-F:.]+(/[0-9]+)?)$")
    && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(x2) == string && isCIDR(x2) ? "spec.routes.destination:
    %s has host bits; its whole subnet is %s\n".format([x2, dyn(string(cidr(x2).masked()))]) : "spec.routes.destination:
    must be default or a network such as 192.0.2.0/24, not %s\n".format([x2]))))[0] : "spec.routes.destination:
    is missing\n"), ("gateway" in v1 ? [v1["gateway"]].map(x2, (type(x2) == null_type ? "" : (type(x2) == string
    && (isIP(x2) || x2.matches("^([0-9a-fA-F:.]+)$") && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")))
    ? "" : "spec.routes.gateway: must be an IP address, not %s\n".format([x2]))))[0] : ""), ("metric" in v1 ? [v1["metric"]].map(x2,
    (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x2) >= 0 && int(x2) <= 4294967295 ? "" : "spec.routes.metric: must be an integer from 0 to 4294967295,
    not %s\n".format([x2]))))[0] : ""), ("table" in v1 ? [v1["table"]].map(x2, (type(x2) == null_type ? "" : (((type(x2)
    == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
    int(x2) >= 0 && int(x2) <= 4294967295 ? "" : "spec.routes.table: must be an integer from 0 to 4294967295, not
    %s\n".format([x2]))))[0] : "")].join("") : "spec.routes: must be an object, not %s\n".format([v1]))).join("")
    : "spec.routes: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added16
  expression: '[variables.specs.map(s, ("podIfName" in s && s["podIfName"] != "" ? [s["podIfName"]].map(x0, (((type(x0)
    == string) && x0.matches("^[!-~]{1,15}$") && !x0.matches("[/:%]|^(lo|all|default|[.][.]?)$") ? "" : "spec.podIfName:
    must be an interface name of at most 15 characters, without /, : and %%, and not lo, not %s\n".format([x0]))))[0]
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added17
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("namespaces" in t && t["namespaces"] != null ? size(t["namespaces"])
    : 0) <= 1024) ? ("namespaces" in s ? [s["namespaces"]].map(x0, (type(x0) == list ? x0.map(v1, (((type(v1) ==
    string) && v1.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$") ? "" : "spec.namespaces: must be the name of a
    namespace, not %s\n".format([v1])))).join("") : "spec.namespaces: must be a list, not %s\n".format([x0])))[0]
    : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added18
  expression: '[variables.specs.map(s, ("namespaceSelector" in s ? [s["namespaceSelector"]].map(x0, (type(x0) ==
    null_type ? "" : type(x0) == map ? [[["matchLabels", "matchExpressions"]].map(known, x0.map(key, !(key in known),
    "spec.namespaceSelector.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0], ("matchLabels" in x0 ? [x0["matchLabels"]].map(x1,
    (type(x1) == map ? x1.map(k2, [x1[k2]].map(x3, ((type(x3) == string ? "" : "spec.namespaceSelector.matchLabels.%s:
    must be a string, not %s\n".format([k2, x3]))))[0]).join("") : "spec.namespaceSelector.matchLabels: must be
    an object, not %s\n".format([x1])))[0] : ""), ("matchExpressions" in x0 ? [x0["matchExpressions"]].map(x1, (type(x1)
    == list ? x1.map(v2, (type(v2) == map ? [[["key", "operator", "values"]].map(known, v2.map(key, !(key in known),
    "spec.namespaceSelector.matchExpressions.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0], ("key" in v2 ? [v2["key"]].map(x3, ((type(x3) == string
    ? "" : "spec.namespaceSelector.matchExpressions.key: must be a string, not %s\n".format([x3]))))[0] : "spec.namespaceSelector.matchExpressions.key:
    is missing\n"), ("operator" in v2 ? [v2["operator"]].map(x3, ((type(x3) == string && ["In", "NotIn", "Exists",
    "DoesNotExist"].exists(c, c.lowerAscii() == x3.lowerAscii()) ? "" : "spec.namespaceSelector.matchExpressions.operator:
    must be In or NotIn or Exists or DoesNotExist, not %s\n".format([x3]))))[0] : "spec.namespaceSelector.matchExpressions.operator:
    is missing\n"), ("values" in v2 ? [v2["values"]].map(x3, (type(x3) == list ? x3.map(v4, ((type(v4) == string
    ? "" : "spec.namespaceSelector.matchExpressions.values: must be a string, not %s\n".format([v4])))).join("")
    : "spec.namespaceSelector.matchExpressions.values: must be a list, not %s\n".format([x3])))[0] : "")].join("")
    : "spec.namespaceSelector.matchExpressions: must be an object, not %s\n".format([v2]))).join("") : "spec.namespaceSelector.matchExpressions:
    must be a list, not %s\n".format([x1])))[0] : "")].join("") : "spec.namespaceSelector: must be an object, not
    %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in
    m[1])))[0]'
- name: added19
  expression: '[variables.specs.map(s, ("nodeSelector" in s ? [s["nodeSelector"]].map(x0, (type(x0) == null_type
    ? "" : type(x0) == map ? [[["matchLabels", "matchExpressions"]].map(known, x0.map(key, !(key in known), "spec.nodeSelector.%s:
    is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("matchLabels" in x0 ? [x0["matchLabels"]].map(x1, (type(x1) == map ? x1.map(k2, [x1[k2]].map(x3, ((type(x3)
    == string ? "" : "spec.nodeSelector.matchLabels.%s: must be a string, not %s\n".format([k2, x3]))))[0]).join("")
    : "spec.nodeSelector.matchLabels: must be an object, not %s\n".format([x1])))[0] : ""), ("matchExpressions"
    in x0 ? [x0["matchExpressions"]].map(x1, (type(x1) == list ? x1.map(v2, (type(v2) == map ? [[["key", "operator",
    "values"]].map(known, v2.map(key, !(key in known), "spec.nodeSelector.matchExpressions.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("key" in v2 ? [v2["key"]].map(x3, ((type(x3) == string ? "" : "spec.nodeSelector.matchExpressions.key: must
    be a string, not %s\n".format([x3]))))[0] : "spec.nodeSelector.matchExpressions.key: is missing\n"), ("operator"
    in v2 ? [v2["operator"]].map(x3, ((type(x3) == string && ["In", "NotIn", "Exists", "DoesNotExist"].exists(c,
    c.lowerAscii() == x3.lowerAscii()) ? "" : "spec.nodeSelector.matchExpressions.operator: must be In or NotIn
    or Exists or DoesNotExist, not %s\n".format([x3]))))[0] : "spec.nodeSelector.matchExpressions.operator: is missing\n"),
    ("values" in v2 ? [v2["values"]].map(x3, (type(x3) == list ? x3.map(v4, ((type(v4) == string ? "" : "spec.nodeSelector.matchExpressions.values:
    must be a string, not %s\n".format([v4])))).join("") : "spec.nodeSelector.matchExpressions.values: must be a
    list, not %s\n".format([x3])))[0] : "")].join("") : "spec.nodeSelector.matchExpressions: must be an object,
    not %s\n".format([v2]))).join("") : "spec.nodeSelector.matchExpressions: must be a list, not %s\n".format([x1])))[0]
    : "")].join("") : "spec.nodeSelector: must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added20
  expression: '[variables.specs.map(s, ("groupBy" in s && s["groupBy"] != "" ? [s["groupBy"]].map(x0, ((type(x0)
    == string ? "" : "spec.groupBy: must be a string, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added21
  expression: '[variables.specs.map(s, (variables.specs.all(t, ("groups" in t && t["groups"] != null ? size(t["groups"])
    : 0) <= 64) ? ("groups" in s ? [s["groups"]].map(x0, (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["values",
    "parent", "ranges", "gateways"]].map(known, v1.map(key, !(key in known), "spec.groups.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("values" in v1 ? [v1["values"]].map(x2, (type(x2) == list ? x2.map(v3, ((type(v3) == string ? "" : "spec.groups.values:
    must be a string, not %s\n".format([v3])))).join("") : "spec.groups.values: must be a list, not %s\n".format([x2])))[0]
    : "spec.groups.values: is missing\n"), ("parent" in v1 && v1["parent"] != "" ? [v1["parent"]].map(x2, ((type(x2)
    == string ? "" : "spec.groups.parent: must be a string, not %s\n".format([x2]))))[0] : ""), ("ranges" in v1
    ? [v1["ranges"]].map(x2, (type(x2) == list ? x2.map(v3, ((type(v3) == string && (isCIDR(v3) && cidr(v3) == cidr(v3).masked()
    || v3.matches("^(([0-9a-fA-F:.]+ ?- ?)?[0-9a-fA-F:.]+/[0-9]+)$") && (v3.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")
    || [v3.findAll("[^ /-]+")].all(e, v3.contains("-") && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family()
    && (size(e) == 2 || isCIDR(e[1] + "/" + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":")
    || [e[0].split(".")].all(a, [e[1].split(".")].all(b, [[0, 1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) ==
    0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : type(v3) == string && isCIDR(v3) ? "spec.groups.ranges: %s has
    host bits; its whole subnet is %s\n".format([v3, dyn(string(cidr(v3).masked()))]) : "spec.groups.ranges: must
    be a subnet such as 192.0.2.0/24, or a part of one such as 192.0.2.200-192.0.2.250/24, not %s\n".format([v3])))).join("")
    : "spec.groups.ranges: must be a list, not %s\n".format([x2])))[0] : ""), ("gateways" in v1 ? [v1["gateways"]].map(x2,
    (type(x2) == list ? x2.map(v3, ((type(v3) == string && (isIP(v3) || v3.matches("^([0-9a-fA-F:.]+)$") && (v3.matches("(?i)[^0-9a-f:./
    -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.groups.gateways: must be an IP address, not %s\n".format([v3])))).join("")
    : "spec.groups.gateways: must be a list, not %s\n".format([x2])))[0] : "")].join("") : "spec.groups: must be
    an object, not %s\n".format([v1]))).join("") : "spec.groups: must be a list, not %s\n".format([x0])))[0] : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added22
  expression: '[variables.specs.map(s, ("allowed" in s ? [s["allowed"]].map(x0, (type(x0) == map ? "" : "spec.allowed:
    must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added23
  expression: '[variables.specs.map(s, ("parameters" in s ? [s["parameters"]].map(x0, (type(x0) == map ? "" : "spec.parameters:
    must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added24
  expression: '[variables.specs.map(s, ("entry" in s ? [s["entry"]].map(x0, (type(x0) == map ? "" : "spec.entry:
    must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added25
  expression: '[variables.specs.map(s, ("entryList" in s && s["entryList"] != "" ? [s["entryList"]].map(x0, ((type(x0)
    == string ? "" : "spec.entryList: must be a string, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added26
  expression: '[variables.specs.map(s, ("addressPool" in s ? [s["addressPool"]].map(x0, (type(x0) == map ? "" :
    "spec.addressPool: must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added27
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["macvlan", "ipvlan", "vlan"]
    ? ("parentIfName" in s["entry"] ? "spec.entry.parentIfName: write spec.parent instead\n" : "") : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added28
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["bridge"] ? [("name" in
    s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name:
    must be a string, not %s\n".format([x0]))))[0] : ""), ("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent
    instead\n" : ""), ("create" in s["entry"] ? [s["entry"]["create"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.create: must be true or false, not %s\n".format([x0]))))[0] : ""), ("count" in s["entry"]
    ? [s["entry"]["count"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0)
    == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.entry.count: must be a whole number,
    not %s\n".format([x0]))))[0] : ""), ("vlans" in s["entry"] ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type
    ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == int || (type(v1) == string
    || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$")) || type(v1) == string ? "" : "spec.entry.vlans:
    must be a whole number or a string, not %s\n".format([v1])))).join("") : "spec.entry.vlans: must be a list,
    not %s\n".format([x0])))[0] : ""), ("parentIfName" in s["entry"] ? "spec.entry.parentIfName: write spec.parent
    instead\n" : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors instead\n" : ""), ("vfCount"
    in s["entry"] ? "spec.entry.vfCount: write spec.vfCount instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu:
    write spec.mtu instead\n" : ""), [["name", "ifName", "create", "count", "vlans", "optional"]].map(known, s["entry"].map(key,
    !(key in known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added29
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["sriov"] ? [("name" in
    s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name:
    must be a string, not %s\n".format([x0]))))[0] : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors
    instead\n" : ""), ("indexes" in s["entry"] ? [s["entry"]["indexes"]].map(x0, (type(x0) == null_type ? "" : type(x0)
    == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == int || (type(v1) == string || type(v1) == double)
    && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$")) || type(v1) == string ? "" : "spec.entry.indexes: must
    be a whole number or a string, not %s\n".format([v1])))).join("") : "spec.entry.indexes: must be a list, not
    %s\n".format([x0])))[0] : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added30
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["netdev"] ? [("ifNames"
    in s["entry"] ? [s["entry"]["ifNames"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1,
    (type(v1) == null_type ? "" : (type(v1) == string ? "" : "spec.entry.ifNames: must be a string, not %s\n".format([v1])))).join("")
    : "spec.entry.ifNames: must be a list, not %s\n".format([x0])))[0] : ""), ("drivers" in s["entry"] ? [s["entry"]["drivers"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string
    ? "" : "spec.entry.drivers: must be a string, not %s\n".format([v1])))).join("") : "spec.entry.drivers: must
    be a list, not %s\n".format([x0])))[0] : ""), ("vendorIDs" in s["entry"] ? [s["entry"]["vendorIDs"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string)
    && string(v1).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.entry.vendorIDs: must be a PCI ID of four hex
    digits such as \"0x15b3\", not %s\n".format([v1])))).join("") : "spec.entry.vendorIDs: must be a list, not %s\n".format([x0])))[0]
    : ""), ("deviceIDs" in s["entry"] ? [s["entry"]["deviceIDs"]].map(x0, (type(x0) == null_type ? "" : type(x0)
    == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string) && string(v1).matches("^((0[xX])?[0-9a-fA-F]{4})$")
    ? "" : "spec.entry.deviceIDs: must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v1])))).join("")
    : "spec.entry.deviceIDs: must be a list, not %s\n".format([x0])))[0] : ""), ("pciAddrs" in s["entry"] ? [s["entry"]["pciAddrs"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string)
    && string(v1).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$") ? "" : "spec.entry.pciAddrs:
    must be a PCI address such as 0000:3b:00.1, not %s\n".format([v1])))).join("") : "spec.entry.pciAddrs: must
    be a list, not %s\n".format([x0])))[0] : ""), ("macs" in s["entry"] ? [s["entry"]["macs"]].map(x0, (type(x0)
    == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string) && string(v1).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.entry.macs: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([v1])))).join("")
    : "spec.entry.macs: must be a list, not %s\n".format([x0])))[0] : "")].join("") : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added31
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["macvlan", "ipvlan", "vlan",
    "sriov"] ? ("selectors" in s["entry"] ? [s["entry"]["selectors"]].map(x0, (type(x0) == null_type ? "" : type(x0)
    == list ? x0.map(v1, (type(v1) == null_type ? "" : type(v1) == map ? [[["ifNames", "drivers", "vendorIDs", "deviceIDs",
    "pciAddrs", "macs", "defaultRoute"]].map(known, v1.map(key, !(key in known) && v1[key] != null, "spec.entry.selectors.%s:
    is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("ifNames" in v1 ? [v1["ifNames"]].map(x2, (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3)
    == null_type ? "" : (type(v3) == string ? "" : "spec.entry.selectors.ifNames: must be a string, not %s\n".format([v3])))).join("")
    : "spec.entry.selectors.ifNames: must be a list, not %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string
    ? "" : "spec.entry.selectors.drivers: must be a string, not %s\n".format([v3])))).join("") : "spec.entry.selectors.drivers:
    must be a list, not %s\n".format([x2])))[0] : ""), ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2, (type(x2)
    == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
    ? "" : "spec.entry.selectors.vendorIDs: must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("")
    : "spec.entry.selectors.vendorIDs: must be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.entry.selectors.deviceIDs: must be a PCI ID
    of four hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.entry.selectors.deviceIDs:
    must be a list, not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2, (type(x2) ==
    null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
    ? "" : "spec.entry.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1, not %s\n".format([v3])))).join("")
    : "spec.entry.selectors.pciAddrs: must be a list, not %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.entry.selectors.macs: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([v3])))).join("")
    : "spec.entry.selectors.macs: must be a list, not %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
    (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0] : "")].join("")
    : "spec.entry.selectors: must be an object, not %s\n".format([v1]))).join("") : "spec.entry.selectors: must
    be a list, not %s\n".format([x0])))[0] : "") : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" &&
    !(size(m) > 1 && line in m[1])))[0]'
- name: added32
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["netdev"] ? [("defaultRoute"
    in s["entry"] ? [s["entry"]["defaultRoute"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0)
    == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.defaultRoute: must be true or false, not %s\n".format([x0]))))[0] : ""), ("name" in s["entry"]
    ? [s["entry"]["name"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must
    be a string, not %s\n".format([x0]))))[0] : ""), ("standalone" in s["entry"] ? [s["entry"]["standalone"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.standalone: must be true or false, not %s\n".format([x0]))))[0] : ""), ("rdma" in s["entry"]
    ? [s["entry"]["rdma"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
    == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.rdma: must be true or false, not %s\n".format([x0]))))[0] : ""), ("linkLayer" in s["entry"]
    ? [s["entry"]["linkLayer"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string && ["Ethernet", "InfiniBand"].exists(c,
    c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.linkLayer: must be Ethernet or InfiniBand, not %s\n".format([x0]))))[0]
    : ""), ("parentIfName" in s["entry"] ? "spec.entry.parentIfName: write spec.parent instead\n" : ""), ("ifName"
    in s["entry"] ? "spec.entry.ifName: write spec.parent instead\n" : ""), ("pfs" in s["entry"] ? "spec.entry.pfs:
    write spec.selectors instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount instead\n"
    : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : ""), [["ifNames", "drivers", "vendorIDs",
    "deviceIDs", "pciAddrs", "macs", "defaultRoute", "name", "standalone", "rdma", "linkLayer"]].map(known, s["entry"].map(key,
    !(key in known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added33
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["macvlan"] ? [("shared"
    in s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0)
    == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0] : ""), ("vlans" in s["entry"]
    ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
    ? "" : ((type(v1) == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string, not %s\n".format([v1])))).join("")
    : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0] : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth: must be bits per second
    such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth: must be bits
    per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
    : ""), ("count" in s["entry"] ? [s["entry"]["count"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int
    || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.entry.count:
    must be a whole number, not %s\n".format([x0]))))[0] : ""), ("mode" in s["entry"] ? [s["entry"]["mode"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string && ["bridge", "private", "vepa", "passthru", "source"].exists(c,
    c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.mode: must be bridge or private or vepa or passthru or
    source, not %s\n".format([x0]))))[0] : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line
    != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added34
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["ipvlan"] ? [("shared"
    in s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0)
    == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0] : ""), ("vlans" in s["entry"]
    ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
    ? "" : ((type(v1) == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string, not %s\n".format([v1])))).join("")
    : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0] : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth: must be bits per second
    such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth: must be bits
    per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
    : ""), ("count" in s["entry"] ? [s["entry"]["count"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int
    || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.entry.count:
    must be a whole number, not %s\n".format([x0]))))[0] : ""), ("mode" in s["entry"] ? [s["entry"]["mode"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string && ["l2", "l3", "l3s"].exists(c, c.lowerAscii() == x0.lowerAscii())
    ? "" : "spec.entry.mode: must be l2 or l3 or l3s, not %s\n".format([x0]))))[0] : ""), ("ifName" in s["entry"]
    ? "spec.entry.ifName: write spec.parent instead\n" : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added35
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["vlan"] ? [("shared" in
    s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) ==
    string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0] : ""), ("vlans" in s["entry"]
    ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
    ? "" : ((type(v1) == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string, not %s\n".format([v1])))).join("")
    : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0] : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth: must be bits per second
    such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth: must be bits
    per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
    : ""), ("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent instead\n" : ""), ("pfs" in s["entry"]
    ? "spec.entry.pfs: write spec.selectors instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write
    spec.vfCount instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : "")].join("")
    : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added36
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["sriov"] ? [("linkLayer"
    in s["entry"] ? [s["entry"]["linkLayer"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string && ["Ethernet",
    "InfiniBand"].exists(c, c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.linkLayer: must be Ethernet or
    InfiniBand, not %s\n".format([x0]))))[0] : ""), ("rdma" in s["entry"] ? [s["entry"]["rdma"]].map(x0, (type(x0)
    == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.rdma: must be true or false, not %s\n".format([x0]))))[0] : ""), ("priority" in s["entry"]
    ? [s["entry"]["priority"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string ||
    type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.entry.priority: must be
    a whole number, not %s\n".format([x0]))))[0] : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount
    instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : ""), ("driver" in s["entry"]
    ? [s["entry"]["driver"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string && ["kernel", "vfio-pci"].exists(c,
    c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0]
    : ""), ("needVhostNet" in s["entry"] ? [s["entry"]["needVhostNet"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.entry.needVhostNet: must be true or false, not %s\n".format([x0]))))[0] : ""), ("parentIfName"
    in s["entry"] ? "spec.entry.parentIfName: write spec.parent instead\n" : ""), ("ifName" in s["entry"] ? "spec.entry.ifName:
    write spec.parent instead\n" : ""), [["name", "pfs", "indexes", "selectors", "linkLayer", "rdma", "priority",
    "vfCount", "mtu", "driver", "needVhostNet", "optional"]].map(known, s["entry"].map(key, !(key in known) && s["entry"][key]
    != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added37
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["macvlan"] ? [("ifName"
    in s["entry"] ? "spec.entry.ifName: write spec.parent instead\n" : ""), ("pfs" in s["entry"] ? "spec.entry.pfs:
    write spec.selectors instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount instead\n"
    : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : ""), [["parentIfName", "selectors",
    "shared", "vlans", "bandwidth", "defaultBandwidth", "name", "optional", "count", "mode"]].map(known, s["entry"].map(key,
    !(key in known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added38
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["ipvlan"] ? [("pfs" in
    s["entry"] ? "spec.entry.pfs: write spec.selectors instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount:
    write spec.vfCount instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : ""),
    [["parentIfName", "selectors", "shared", "vlans", "bandwidth", "defaultBandwidth", "name", "optional", "count",
    "mode"]].map(known, s["entry"].map(key, !(key in known) && s["entry"][key] != null, "spec.entry.%s: is not a
    known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("")
    : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added39
  expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type in ["vlan"] ? [["parentIfName",
    "selectors", "shared", "vlans", "bandwidth", "defaultBandwidth", "name", "optional"]].map(known, s["entry"].map(key,
    !(key in known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0] : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added40
  expression: '[variables.specs.map(s, ("selectors" in s && s["selectors"] != null ? (s.type in ["macvlan", "ipvlan",
    "vlan", "sriov"] ? [s["selectors"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1)
    == null_type ? "" : type(v1) == map ? [[["ifNames", "drivers", "vendorIDs", "deviceIDs", "pciAddrs", "macs",
    "defaultRoute"]].map(known, v1.map(key, !(key in known) && v1[key] != null, "spec.selectors.%s: is not a known
    key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("ifNames" in v1 ? [v1["ifNames"]].map(x2, (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3)
    == null_type ? "" : (type(v3) == string ? "" : "spec.selectors.ifNames: must be a string, not %s\n".format([v3])))).join("")
    : "spec.selectors.ifNames: must be a list, not %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string
    ? "" : "spec.selectors.drivers: must be a string, not %s\n".format([v3])))).join("") : "spec.selectors.drivers:
    must be a list, not %s\n".format([x2])))[0] : ""), ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2, (type(x2)
    == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
    ? "" : "spec.selectors.vendorIDs: must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("")
    : "spec.selectors.vendorIDs: must be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.selectors.deviceIDs: must be a PCI ID of four
    hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.deviceIDs: must be a list,
    not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2, (type(x2) == null_type ? ""
    : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
    ? "" : "spec.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1, not %s\n".format([v3])))).join("")
    : "spec.selectors.pciAddrs: must be a list, not %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.selectors.macs: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([v3])))).join("")
    : "spec.selectors.macs: must be a list, not %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
    (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0] : "")].join("") : "spec.selectors:
    must be an object, not %s\n".format([v1]))).join("") : "spec.selectors: must be a list, not %s\n".format([x0])))[0]
    : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added41
  expression: '[variables.specs.map(s, ("selectors" in s && s["selectors"] != null ? (s.type in ["netdev"] ? [s["selectors"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : type(v1) == map ?
    [[["ifNames", "drivers", "vendorIDs", "deviceIDs", "pciAddrs", "macs", "defaultRoute", "name", "standalone",
    "rdma", "linkLayer"]].map(known, v1.map(key, !(key in known) && v1[key] != null, "spec.selectors.%s: is not
    a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("ifNames" in v1 ? [v1["ifNames"]].map(x2, (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3)
    == null_type ? "" : (type(v3) == string ? "" : "spec.selectors.ifNames: must be a string, not %s\n".format([v3])))).join("")
    : "spec.selectors.ifNames: must be a list, not %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string
    ? "" : "spec.selectors.drivers: must be a string, not %s\n".format([v3])))).join("") : "spec.selectors.drivers:
    must be a list, not %s\n".format([x2])))[0] : ""), ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2, (type(x2)
    == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
    ? "" : "spec.selectors.vendorIDs: must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("")
    : "spec.selectors.vendorIDs: must be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.selectors.deviceIDs: must be a PCI ID of four
    hex digits such as \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.deviceIDs: must be a list,
    not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2, (type(x2) == null_type ? ""
    : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
    ? "" : "spec.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1, not %s\n".format([v3])))).join("")
    : "spec.selectors.pciAddrs: must be a list, not %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2,
    (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string)
    && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.selectors.macs: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([v3])))).join("")
    : "spec.selectors.macs: must be a list, not %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
    (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0] : ""), ("name" in v1
    && v1["name"] != "" ? [v1["name"]].map(x2, (type(x2) == null_type ? "" : (type(x2) == string ? "" : "spec.selectors.name:
    must be a string, not %s\n".format([x2]))))[0] : ""), ("standalone" in v1 ? [v1["standalone"]].map(x2, (type(x2)
    == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.selectors.standalone: must be true or false, not %s\n".format([x2]))))[0] : ""), ("rdma" in v1
    ? [v1["rdma"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2) ==
    int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.selectors.rdma: must be true or false, not %s\n".format([x2]))))[0] : ""), ("linkLayer" in v1 ?
    [v1["linkLayer"]].map(x2, (type(x2) == null_type ? "" : (type(x2) == string && ["Ethernet", "InfiniBand"].exists(c,
    c.lowerAscii() == x2.lowerAscii()) ? "" : "spec.selectors.linkLayer: must be Ethernet or InfiniBand, not %s\n".format([x2]))))[0]
    : "")].join("") : "spec.selectors: must be an object, not %s\n".format([v1]))).join("") : "spec.selectors: must
    be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added42
  expression: '[variables.specs.map(s, ("addressPool" in s && s["addressPool"] != null ? [("ranges" in s["addressPool"]
    ? "spec.addressPool.ranges: write spec.ranges instead\n" : ""), ("groupBy" in s["addressPool"] ? "spec.addressPool.groupBy:
    write spec.groupBy instead\n" : ""), ("routes" in s["addressPool"] ? "spec.addressPool.routes: write spec.routes
    instead\n" : ""), ("namespaces" in s["addressPool"] ? "spec.addressPool.namespaces: write spec.namespaces instead\n"
    : ""), ("namespaceSelector" in s["addressPool"] ? "spec.addressPool.namespaceSelector: write spec.namespaceSelector
    instead\n" : ""), ("detectConflicts" in s["addressPool"] ? [s["addressPool"]["detectConflicts"]].map(x0, (type(x0)
    == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.addressPool.detectConflicts: must be true or false, not %s\n".format([x0]))))[0] : ""), ("network"
    in s["addressPool"] ? [s["addressPool"]["network"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string
    ? "" : "spec.addressPool.network: must be a string, not %s\n".format([x0]))))[0] : ""), ("allowOverlap" in s["addressPool"]
    ? [s["addressPool"]["allowOverlap"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) ==
    string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.addressPool.allowOverlap: must be true or false, not %s\n".format([x0]))))[0] : ""), ("stable"
    in s["addressPool"] ? "spec.addressPool.stable: write spec.stable instead\n" : ""), ("fixed" in s["addressPool"]
    ? "spec.addressPool.fixed: write spec.fixed instead\n" : "")].join("") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added43
  expression: '[variables.specs.map(s, ("addressPool" in s && s["addressPool"] != null ? [("whereabouts" in s["addressPool"]
    ? [s["addressPool"]["whereabouts"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? [[["networkName",
    "namespace"]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.addressPool.whereabouts.%s: is
    not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("networkName" in x0 && x0["networkName"] != "" ? [x0["networkName"]].map(x1, (type(x1) == null_type ? "" :
    (type(x1) == string ? "" : "spec.addressPool.whereabouts.networkName: must be a string, not %s\n".format([x1]))))[0]
    : ""), ("namespace" in x0 && x0["namespace"] != "" ? [x0["namespace"]].map(x1, (type(x1) == null_type ? "" :
    (type(x1) == string ? "" : "spec.addressPool.whereabouts.namespace: must be a string, not %s\n".format([x1]))))[0]
    : "")].join("") : "spec.addressPool.whereabouts: must be an object, not %s\n".format([x0])))[0] : ""), [["ranges",
    "groupBy", "routes", "namespaces", "namespaceSelector", "detectConflicts", "network", "allowOverlap", "stable",
    "fixed", "whereabouts"]].map(known, s["addressPool"].map(key, !(key in known) && s["addressPool"][key] != null,
    "spec.addressPool.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0]].join("") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added44
  expression: '[variables.specs.map(s, ("allowed" in s && s["allowed"] != null ? [s["allowed"]].map(x0, (type(x0)
    == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2) == null_type ? "" : type(x2) ==
    map ? [[["values", "min", "max", "within", "required"]].map(known, x2.map(key, !(key in known) && x2[key] !=
    null, "spec.allowed.%s.%s: is not a known key%s\n".format([k1, key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0], ("values" in x2 ? [x2["values"]].map(x3, (type(x3)
    == null_type ? "" : type(x3) == list ? "" : "spec.allowed.%s.values: must be a list, not %s\n".format([k1, x3])))[0]
    : ""), ("min" in x2 ? [x2["min"]].map(x3, (type(x3) == null_type ? "" : ((type(x3) == int || (type(x3) == string
    || type(x3) == double) && string(x3).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})? ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
    ? "" : "spec.allowed.%s.min: must be an integer or a rate, not %s\n".format([k1, x3]))))[0] : ""), ("max" in
    x2 ? [x2["max"]].map(x3, (type(x3) == null_type ? "" : ((type(x3) == int || (type(x3) == string || type(x3)
    == double) && string(x3).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})? ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
    ? "" : "spec.allowed.%s.max: must be an integer or a rate, not %s\n".format([k1, x3]))))[0] : ""), ("within"
    in x2 ? [x2["within"]].map(x3, (type(x3) == null_type ? "" : type(x3) == list ? x3.map(v4, (type(v4) == null_type
    ? "" : (type(v4) == string && (isIP(v4) && !ip(v4).isUnspecified() || isCIDR(v4) && cidr(v4) == cidr(v4).masked()
    || v4.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (v4.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? ""
    : type(v4) == string && isCIDR(v4) ? "spec.allowed.%s.within: %s has host bits; its whole subnet is %s\n".format([k1,
    v4, dyn(string(cidr(v4).masked()))]) : "spec.allowed.%s.within: must be a network such as 192.0.2.0/24, not
    %s\n".format([k1, v4])))).join("") : "spec.allowed.%s.within: must be a list, not %s\n".format([k1, x3])))[0]
    : ""), ("required" in x2 ? [x2["required"]].map(x3, (type(x3) == null_type ? "" : ((type(x3) == bool || (type(x3)
    == string || type(x3) == int) && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.allowed.%s.required: must be true or false, not %s\n".format([k1, x3]))))[0] : "")].join("") :
    "spec.allowed.%s: must be an object, not %s\n".format([k1, x2])))[0]).join("") : "spec.allowed: must be an object,
    not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
    in m[1])))[0]'
- name: added45
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("podIfName" in s["parameters"]
    ? "spec.parameters.podIfName: write spec.podIfName instead\n" : ""), ("vlan" in s["parameters"] ? "spec.parameters.vlan:
    write spec.vlan instead\n" : ""), ("mtu" in s["parameters"] ? "spec.parameters.mtu: write spec.mtu instead\n"
    : ""), ("mac" in s["parameters"] ? [s["parameters"]["mac"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
    == string) && string(x0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$"))
    && x0.findAll("[0-9a-fA-F]{2}").join(":").matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$") && !x0.findAll("[0-9a-fA-F]{2}").join(":").matches("^[0:]+$")
    ? "" : "spec.parameters.mac: must be a unicast MAC address such as 02:00:00:00:00:01, not %s\n".format([x0]))))[0]
    : ""), ("addresses" in s["parameters"] ? [s["parameters"]["addresses"]].map(x0, (type(x0) == null_type ? ""
    : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string && (isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+/[0-9]+)$")
    && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) == string && isCIDR(v1) ? "spec.parameters.addresses:
    %s has host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.addresses:
    must be an address with a prefix length, not %s\n".format([v1])))).join("") : "spec.parameters.addresses: must
    be a list, not %s\n".format([x0])))[0] : ""), ("routes" in s["parameters"] ? "spec.parameters.routes: write
    spec.routes instead\n" : ""), ("interfaceSysctlIPv4" in s["parameters"] ? [s["parameters"]["interfaceSysctlIPv4"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2) == null_type ? "" : ((type(x2)
    == string || type(x2) == bool || type(x2) == int) && string(x2).matches("^([\\s\\S]*)$") ? "" : "spec.parameters.interfaceSysctlIPv4.%s:
    must be a whole number, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.interfaceSysctlIPv4: must
    be an object, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m, m[0].filter(line, line
    != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added46
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("interfaceSysctlIPv6" in
    s["parameters"] ? [s["parameters"]["interfaceSysctlIPv6"]].map(x0, (type(x0) == null_type ? "" : type(x0) ==
    map ? x0.map(k1, [x0[k1]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == string || type(x2) == bool ||
    type(x2) == int) && string(x2).matches("^([\\s\\S]*)$") ? "" : "spec.parameters.interfaceSysctlIPv6.%s: must
    be a whole number, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.interfaceSysctlIPv6: must be
    an object, not %s\n".format([x0])))[0] : ""), ("inherit" in s["parameters"] ? [s["parameters"]["inherit"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string
    && ["addresses", "neighbours", "routes"].exists(c, c.lowerAscii() == v1.lowerAscii()) ? "" : "spec.parameters.inherit:
    must be addresses or neighbours or routes, not %s\n".format([v1])))).join("") : "spec.parameters.inherit: must
    be a list, not %s\n".format([x0])))[0] : ""), ("addressFrom" in s["parameters"] ? [s["parameters"]["addressFrom"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2) == null_type ? "" : (type(x2)
    == string ? "" : "spec.parameters.addressFrom.%s: must be a string, not %s\n".format([k1, x2]))))[0]).join("")
    : "spec.parameters.addressFrom: must be an object, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added47
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("rules" in s["parameters"]
    ? [s["parameters"]["rules"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) ==
    null_type ? "" : type(v1) == map ? [[["table", "source", "destination", "priority"]].map(known, v1.map(key,
    !(key in known) && v1[key] != null, "spec.parameters.rules.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0], ("table" in v1 ? [v1["table"]].map(x2,
    (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x2) >= 1 && int(x2) <= 4294967295 ? "" : "spec.parameters.rules.table: must be an integer from 1 to 4294967295,
    not %s\n".format([x2]))))[0] : ""), ("source" in v1 ? [v1["source"]].map(x2, (type(x2) == null_type ? "" : (type(x2)
    == string && (isIP(x2) && !ip(x2).isUnspecified() || isCIDR(x2) && cidr(x2) == cidr(x2).masked() || x2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
    && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(x2) == string && isCIDR(x2) ? "spec.parameters.rules.source:
    %s has host bits; its whole subnet is %s\n".format([x2, dyn(string(cidr(x2).masked()))]) : "spec.parameters.rules.source:
    must be a network such as 192.0.2.0/24, not %s\n".format([x2]))))[0] : ""), ("destination" in v1 ? [v1["destination"]].map(x2,
    (type(x2) == null_type ? "" : (type(x2) == string && (isIP(x2) && !ip(x2).isUnspecified() || isCIDR(x2) && cidr(x2)
    == cidr(x2).masked() || x2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")))
    ? "" : type(x2) == string && isCIDR(x2) ? "spec.parameters.rules.destination: %s has host bits; its whole subnet
    is %s\n".format([x2, dyn(string(cidr(x2).masked()))]) : "spec.parameters.rules.destination: must be a network
    such as 192.0.2.0/24, not %s\n".format([x2]))))[0] : ""), ("priority" in v1 ? [v1["priority"]].map(x2, (type(x2)
    == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x2) >= 0 && int(x2) <= 4294967295 ? "" : "spec.parameters.rules.priority: must be an integer from 0 to
    4294967295, not %s\n".format([x2]))))[0] : "")].join("") : "spec.parameters.rules: must be an object, not %s\n".format([v1]))).join("")
    : "spec.parameters.rules: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added48
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("sourceRouting" in s["parameters"]
    ? [s["parameters"]["sourceRouting"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) ==
    string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.sourceRouting: must be true or false, not %s\n".format([x0]))))[0] : ""), ("keepClusterRoutes"
    in s["parameters"] ? [s["parameters"]["keepClusterRoutes"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.keepClusterRoutes: must be true or false, not %s\n".format([x0]))))[0] : ""), ("confineRoutes"
    in s["parameters"] ? [s["parameters"]["confineRoutes"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) ==
    bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.confineRoutes: must be true or false, not %s\n".format([x0]))))[0] : ""), ("removeDefaultRoute"
    in s["parameters"] ? [s["parameters"]["removeDefaultRoute"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.removeDefaultRoute: must be true or false, not %s\n".format([x0]))))[0] : ""), ("clusterNetworks"
    in s["parameters"] ? [s["parameters"]["clusterNetworks"]].map(x0, (type(x0) == null_type ? "" : type(x0) ==
    list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string && (isIP(v1) && !ip(v1).isUnspecified()
    || isCIDR(v1) && cidr(v1) == cidr(v1).masked() || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (v1.matches("(?i)[^0-9a-f:./
    -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) == string && isCIDR(v1) ? "spec.parameters.clusterNetworks: %s has
    host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.clusterNetworks:
    must be a network such as 192.0.2.0/24, not %s\n".format([v1])))).join("") : "spec.parameters.clusterNetworks:
    must be a list, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m, m[0].filter(line, line
    != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added49
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("vrf" in s["parameters"]
    ? [s["parameters"]["vrf"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? [[["name", "table"]].map(known,
    x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.vrf.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("name" in x0 ? [x0["name"]].map(x1, (type(x1) == null_type ? "" : ((type(x1) == string) && x1.matches("^[!-~]{1,15}$")
    && !x1.matches("[/:%]|^(lo|all|default|[.][.]?)$") ? "" : "spec.parameters.vrf.name: must be an interface name
    of at most 15 characters, without /, : and %%, and not lo, not %s\n".format([x1]))))[0] : ""), ("table" in x0
    ? [x0["table"]].map(x1, (type(x1) == null_type ? "" : (((type(x1) == int || (type(x1) == string || type(x1)
    == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x1) >= 1 && int(x1) <= 4294967295 ?
    "" : "spec.parameters.vrf.table: must be an integer from 1 to 4294967295, not %s\n".format([x1]))))[0] : "")].join("")
    : "spec.parameters.vrf: must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
    line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added50
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("neighbours" in s["parameters"]
    ? [s["parameters"]["neighbours"]].map(x0, (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1)
    == null_type ? "" : type(v1) == map ? [[["address", "mac"]].map(known, v1.map(key, !(key in known) && v1[key]
    != null, "spec.parameters.neighbours.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "; known are " + known.join(", "))[0])])).join(""))[0], ("address" in v1 ? [v1["address"]].map(x2, (type(x2)
    == null_type ? "" : (type(x2) == string && (isIP(x2) || x2.matches("^([0-9a-fA-F:.]+)$") && (x2.matches("(?i)[^0-9a-f:./
    -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.parameters.neighbours.address: must be an IP address, not %s\n".format([x2]))))[0]
    : ""), ("mac" in v1 ? [v1["mac"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == string) && string(x2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12}|[0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){19}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){9}|(0x)?[0-9a-fA-F]{40})$")
    ? "" : "spec.parameters.neighbours.mac: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([x2]))))[0]
    : "")].join("") : "spec.parameters.neighbours: must be an object, not %s\n".format([v1]))).join("") : "spec.parameters.neighbours:
    must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" &&
    !(size(m) > 1 && line in m[1])))[0]'
- name: added51
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("ethtool" in s["parameters"]
    ? [s["parameters"]["ethtool"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? [[["features", "privateFlags",
    "rings", "channels"]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.ethtool.%s:
    is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("features" in x0 ? [x0["features"]].map(x1, (type(x1) == null_type ? "" : type(x1) == map ? x1.map(k2, [x1[k2]].map(x3,
    (type(x3) == null_type ? "" : ((type(x3) == bool || (type(x3) == string || type(x3) == int) && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.ethtool.features.%s: must be true or false, not %s\n".format([k2, x3]))))[0]).join("")
    : "spec.parameters.ethtool.features: must be an object, not %s\n".format([x1])))[0] : ""), ("privateFlags" in
    x0 ? [x0["privateFlags"]].map(x1, (type(x1) == null_type ? "" : type(x1) == map ? x1.map(k2, [x1[k2]].map(x3,
    (type(x3) == null_type ? "" : ((type(x3) == bool || (type(x3) == string || type(x3) == int) && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.ethtool.privateFlags.%s: must be true or false, not %s\n".format([k2, x3]))))[0]).join("")
    : "spec.parameters.ethtool.privateFlags: must be an object, not %s\n".format([x1])))[0] : ""), ("rings" in x0
    ? [x0["rings"]].map(x1, (type(x1) == null_type ? "" : type(x1) == map ? [[["rx", "rxMini", "rxJumbo", "tx"]].map(known,
    x1.map(key, !(key in known) && x1[key] != null, "spec.parameters.ethtool.rings.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("rx" in x1 ? [x1["rx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2)
    == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.ethtool.rings.rx: must
    be a whole number, not %s\n".format([x2]))))[0] : ""), ("rxMini" in x1 ? [x1["rxMini"]].map(x2, (type(x2) ==
    null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.ethtool.rings.rxMini: must be a whole number, not %s\n".format([x2]))))[0] : ""), ("rxJumbo"
    in x1 ? [x1["rxJumbo"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2)
    == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.ethtool.rings.rxJumbo:
    must be a whole number, not %s\n".format([x2]))))[0] : ""), ("tx" in x1 ? [x1["tx"]].map(x2, (type(x2) == null_type
    ? "" : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.ethtool.rings.tx: must be a whole number, not %s\n".format([x2]))))[0] : "")].join("")
    : "spec.parameters.ethtool.rings: must be an object, not %s\n".format([x1])))[0] : ""), ("channels" in x0 ?
    [x0["channels"]].map(x1, (type(x1) == null_type ? "" : type(x1) == map ? [[["rx", "tx", "other", "combined"]].map(known,
    x1.map(key, !(key in known) && x1[key] != null, "spec.parameters.ethtool.channels.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("rx" in x1 ? [x1["rx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2)
    == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.ethtool.channels.rx:
    must be a whole number, not %s\n".format([x2]))))[0] : ""), ("tx" in x1 ? [x1["tx"]].map(x2, (type(x2) == null_type
    ? "" : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.ethtool.channels.tx: must be a whole number, not %s\n".format([x2]))))[0] : ""), ("other"
    in x1 ? [x1["other"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2)
    == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.ethtool.channels.other:
    must be a whole number, not %s\n".format([x2]))))[0] : ""), ("combined" in x1 ? [x1["combined"]].map(x2, (type(x2)
    == null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.ethtool.channels.combined: must be a whole number, not %s\n".format([x2]))))[0] : "")].join("")
    : "spec.parameters.ethtool.channels: must be an object, not %s\n".format([x1])))[0] : "")].join("") : "spec.parameters.ethtool:
    must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
    && !(size(m) > 1 && line in m[1])))[0]'
- name: added52
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("gsoMaxSize" in s["parameters"]
    ? [s["parameters"]["gsoMaxSize"]].map(x0, (type(x0) == null_type ? "" : (((type(x0) == int || (type(x0) == string
    || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x0) >= 1 && int(x0) <= 524280
    ? "" : "spec.parameters.gsoMaxSize: must be an integer from 1 to 524280, not %s\n".format([x0]))))[0] : ""),
    ("groMaxSize" in s["parameters"] ? [s["parameters"]["groMaxSize"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
    == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
    int(x0) >= 1 && int(x0) <= 524280 ? "" : "spec.parameters.groMaxSize: must be an integer from 1 to 524280, not
    %s\n".format([x0]))))[0] : ""), ("gsoIPv4MaxSize" in s["parameters"] ? [s["parameters"]["gsoIPv4MaxSize"]].map(x0,
    (type(x0) == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x0) >= 1 && int(x0) <= 524280 ? "" : "spec.parameters.gsoIPv4MaxSize: must be an integer from 1 to 524280,
    not %s\n".format([x0]))))[0] : ""), ("groIPv4MaxSize" in s["parameters"] ? [s["parameters"]["groIPv4MaxSize"]].map(x0,
    (type(x0) == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x0) >= 1 && int(x0) <= 524280 ? "" : "spec.parameters.groIPv4MaxSize: must be an integer from 1 to 524280,
    not %s\n".format([x0]))))[0] : ""), ("txQueueLength" in s["parameters"] ? [s["parameters"]["txQueueLength"]].map(x0,
    (type(x0) == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x0) >= 0 && int(x0) <= 1000000 ? "" : "spec.parameters.txQueueLength: must be an integer from 0 to 1000000,
    not %s\n".format([x0]))))[0] : ""), ("promiscuous" in s["parameters"] ? [s["parameters"]["promiscuous"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.promiscuous: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added53
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("allMulticast" in s["parameters"]
    ? [s["parameters"]["allMulticast"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) ==
    string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.allMulticast: must be true or false, not %s\n".format([x0]))))[0] : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added54
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("rateLimit" in s["parameters"]
    ? [s["parameters"]["rateLimit"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? [[["ingress", "egress",
    "ingressBurst", "egressBurst"]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.rateLimit.%s:
    is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("ingress" in x0 ? [x0["ingress"]].map(x1, (type(x1) == null_type ? "" : (((type(x1) == int || (type(x1) ==
    string || type(x1) == double || type(x1) == double) && string(x1).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(x1) == string || double(x1) >= 8000.0
    && double(x1) <= 1000000000000000.0) ? "" : "spec.parameters.rateLimit.ingress: must be bits per second from
    8k to 1P, such as 100M, not %s\n".format([x1]))))[0] : ""), ("egress" in x0 ? [x0["egress"]].map(x1, (type(x1)
    == null_type ? "" : (((type(x1) == int || (type(x1) == string || type(x1) == double || type(x1) == double) &&
    string(x1).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(x1) == string || double(x1) >= 8000.0
    && double(x1) <= 1000000000000000.0) ? "" : "spec.parameters.rateLimit.egress: must be bits per second from
    8k to 1P, such as 100M, not %s\n".format([x1]))))[0] : ""), ("ingressBurst" in x0 ? [x0["ingressBurst"]].map(x1,
    (type(x1) == null_type ? "" : (((type(x1) == int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x1) >= 1 && int(x1) <= 4294967295 ? "" : "spec.parameters.rateLimit.ingressBurst: must be an integer
    from 1 to 4294967295, not %s\n".format([x1]))))[0] : ""), ("egressBurst" in x0 ? [x0["egressBurst"]].map(x1,
    (type(x1) == null_type ? "" : (((type(x1) == int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(x1) >= 1 && int(x1) <= 4294967295 ? "" : "spec.parameters.rateLimit.egressBurst: must be an integer from
    1 to 4294967295, not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.rateLimit: must be an object,
    not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 &&
    line in m[1])))[0]'
- name: added55
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("podSysctls" in s["parameters"]
    ? [s["parameters"]["podSysctls"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2,
    (type(x2) == null_type ? "" : ((type(x2) == string || type(x2) == bool || type(x2) == int) && string(x2).matches("^([\\s\\S]*)$")
    ? "" : "spec.parameters.podSysctls.%s: must be a whole number, not %s\n".format([k1, x2]))))[0]).join("") :
    "spec.parameters.podSysctls: must be an object, not %s\n".format([x0])))[0] : ""), ("forwarding" in s["parameters"]
    ? [s["parameters"]["forwarding"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string
    || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.forwarding: must be true or false, not %s\n".format([x0]))))[0] : ""), ("dhcp" in s["parameters"]
    ? "spec.parameters.dhcp: write spec.dhcp instead\n" : ""), ("dhcpDefaultRoute" in s["parameters"] ? [s["parameters"]["dhcpDefaultRoute"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string && ["preferred", "fallback"].exists(c, c.lowerAscii() == x0.lowerAscii())
    ? "" : "spec.parameters.dhcpDefaultRoute: must be preferred or fallback, not %s\n".format([x0]))))[0] : ""),
    ("dhcpSendHostname" in s["parameters"] ? [s["parameters"]["dhcpSendHostname"]].map(x0, (type(x0) == null_type
    ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.dhcpSendHostname: must be true or false, not %s\n".format([x0]))))[0] : ""), ("detectConflicts"
    in s["parameters"] ? [s["parameters"]["detectConflicts"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) ==
    bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.detectConflicts: must be true or false, not %s\n".format([x0]))))[0] : ""), ("detachEbpf"
    in s["parameters"] ? [s["parameters"]["detachEbpf"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool
    || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.detachEbpf: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added56
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("requestedAddresses" in
    s["parameters"] ? [s["parameters"]["requestedAddresses"]].map(x0, (type(x0) == null_type ? "" : type(x0) ==
    list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string && (isIP(v1) || isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
    && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) == string && isCIDR(v1) ? "spec.parameters.requestedAddresses:
    %s has host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.requestedAddresses:
    must be an IP address, not %s\n".format([v1])))).join("") : "spec.parameters.requestedAddresses: must be a list,
    not %s\n".format([x0])))[0] : ""), ("ipamClaim" in s["parameters"] ? [s["parameters"]["ipamClaim"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == map ? [[["name", "network"]].map(known, x0.map(key, !(key in known)
    && x0[key] != null, "spec.parameters.ipamClaim.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0], ("name" in x0 ? [x0["name"]].map(x1,
    (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.parameters.ipamClaim.name: must be a string,
    not %s\n".format([x1]))))[0] : ""), ("network" in x0 ? [x0["network"]].map(x1, (type(x1) == null_type ? "" :
    (type(x1) == string ? "" : "spec.parameters.ipamClaim.network: must be a string, not %s\n".format([x1]))))[0]
    : "")].join("") : "spec.parameters.ipamClaim: must be an object, not %s\n".format([x0])))[0] : "")].join("")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added57
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? ("reportAs" in s["parameters"]
    ? [s["parameters"]["reportAs"]].map(x0, (type(x0) == null_type ? "" : type(x0) == map ? [[["name", "dns"]].map(known,
    x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.reportAs.%s: is not a known key%s\n".format([key,
    dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near)
    > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("name" in x0 ? [x0["name"]].map(x1, (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.parameters.reportAs.name:
    must be a string, not %s\n".format([x1]))))[0] : ""), ("dns" in x0 ? [x0["dns"]].map(x1, (type(x1) == null_type
    ? "" : type(x1) == map ? [[["nameservers", "domain", "search", "options"]].map(known, x1.map(key, !(key in known)
    && x1[key] != null, "spec.parameters.reportAs.dns.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0], ("nameservers" in x1 ?
    [x1["nameservers"]].map(x2, (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
    ? "" : (type(v3) == string ? "" : "spec.parameters.reportAs.dns.nameservers: must be a string, not %s\n".format([v3])))).join("")
    : "spec.parameters.reportAs.dns.nameservers: must be a list, not %s\n".format([x2])))[0] : ""), ("domain" in
    x1 ? [x1["domain"]].map(x2, (type(x2) == null_type ? "" : (type(x2) == string ? "" : "spec.parameters.reportAs.dns.domain:
    must be a string, not %s\n".format([x2]))))[0] : ""), ("search" in x1 ? [x1["search"]].map(x2, (type(x2) ==
    null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string ? "" : "spec.parameters.reportAs.dns.search:
    must be a string, not %s\n".format([v3])))).join("") : "spec.parameters.reportAs.dns.search: must be a list,
    not %s\n".format([x2])))[0] : ""), ("options" in x1 ? [x1["options"]].map(x2, (type(x2) == null_type ? "" :
    type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string ? "" : "spec.parameters.reportAs.dns.options:
    must be a string, not %s\n".format([v3])))).join("") : "spec.parameters.reportAs.dns.options: must be a list,
    not %s\n".format([x2])))[0] : "")].join("") : "spec.parameters.reportAs.dns: must be an object, not %s\n".format([x1])))[0]
    : "")].join("") : "spec.parameters.reportAs: must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added58
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? [("namespaces" in s["parameters"]
    ? "spec.parameters.namespaces: write spec.namespaces instead\n" : ""), ("namespaceSelector" in s["parameters"]
    ? "spec.parameters.namespaceSelector: write spec.namespaceSelector instead\n" : ""), ("allowed" in s["parameters"]
    ? "spec.parameters.allowed: write spec.allowed instead\n" : ""), ("locked" in s["parameters"] ? "spec.parameters.locked:
    write spec.allowed instead\n" : "")].join("") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
    > 1 && line in m[1])))[0]'
- name: added59
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["macvlan", "ipvlan",
    "vlan"] ? [[["podIfName", "vlan", "mtu", "mac", "addresses", "routes", "interfaceSysctlIPv4", "interfaceSysctlIPv6",
    "inherit", "addressFrom", "rules", "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute",
    "clusterNetworks", "vrf", "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize",
    "txQueueLength", "promiscuous", "allMulticast", "rateLimit", "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute",
    "dhcpSendHostname", "detectConflicts", "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked",
    "allowed", "namespaces", "namespaceSelector", "linkPlugins", "parentRdma"]].map(known, s["parameters"].map(key,
    !(key in known) && s["parameters"][key] != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "")[0])])).join(""))[0], ("parentRdma" in s["parameters"] ? [s["parameters"]["parentRdma"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.parentRdma: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added60
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["bridge"] ? [[["podIfName",
    "vlan", "mtu", "mac", "addresses", "routes", "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom",
    "rules", "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks", "vrf",
    "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize", "txQueueLength", "promiscuous",
    "allMulticast", "rateLimit", "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
    "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed", "namespaces", "namespaceSelector",
    "linkPlugins", "vlanTrunk", "preserveDefaultVlan", "spoofCheck", "portIsolation", "hairpin", "promiscuousBridge",
    "gatewayAddresses", "leaveDown"]].map(known, s["parameters"].map(key, !(key in known) && s["parameters"][key]
    != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "")[0])])).join(""))[0], ("vlanTrunk" in s["parameters"] ? [s["parameters"]["vlanTrunk"]].map(x0, (type(x0)
    == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == int || (type(v1)
    == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$")) || type(v1) == string
    ? "" : "spec.parameters.vlanTrunk: must be a whole number or a string, not %s\n".format([v1])))).join("") :
    "spec.parameters.vlanTrunk: must be a list, not %s\n".format([x0])))[0] : ""), ("preserveDefaultVlan" in s["parameters"]
    ? [s["parameters"]["preserveDefaultVlan"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0)
    == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.preserveDefaultVlan: must be true or false, not %s\n".format([x0]))))[0] : ""), ("spoofCheck"
    in s["parameters"] ? [s["parameters"]["spoofCheck"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool
    || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.spoofCheck: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added61
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["sriov"] ? [[["podIfName",
    "vlan", "mtu", "mac", "addresses", "routes", "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom",
    "rules", "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks", "vrf",
    "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize", "txQueueLength", "promiscuous",
    "allMulticast", "rateLimit", "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
    "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed", "namespaces", "namespaceSelector",
    "linkPlugins", "vlanQos", "vlanProtocol", "trust", "spoofCheck", "minTxRate", "maxTxRate", "linkState", "driver",
    "resourceName", "needVhostNet", "guid"]].map(known, s["parameters"].map(key, !(key in known) && s["parameters"][key]
    != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
    == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?"
    : "")[0])])).join(""))[0], ("vlanQos" in s["parameters"] ? [s["parameters"]["vlanQos"]].map(x0, (type(x0) ==
    null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.vlanQos: must be a whole number, not %s\n".format([x0]))))[0] : ""), ("vlanProtocol"
    in s["parameters"] ? [s["parameters"]["vlanProtocol"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string
    && ["802.1Q", "802.1ad"].exists(c, c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.parameters.vlanProtocol:
    must be 802.1Q or 802.1ad, not %s\n".format([x0]))))[0] : ""), ("trust" in s["parameters"] ? [s["parameters"]["trust"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.trust: must be true or false, not %s\n".format([x0]))))[0] : ""), ("spoofCheck" in s["parameters"]
    ? [s["parameters"]["spoofCheck"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string
    || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.spoofCheck: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added62
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["netdev"] ? [[["podIfName",
    "vlan", "mtu", "mac", "addresses", "routes", "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom",
    "rules", "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks", "vrf",
    "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize", "txQueueLength", "promiscuous",
    "allMulticast", "rateLimit", "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
    "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed", "namespaces", "namespaceSelector",
    "linkPlugins", "driver", "resourceName", "needVhostNet"]].map(known, s["parameters"].map(key, !(key in known)
    && s["parameters"][key] != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "")[0])])).join(""))[0], ("driver" in s["parameters"] ? [s["parameters"]["driver"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string && ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == x0.lowerAscii())
    ? "" : "spec.parameters.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0] : ""), ("resourceName"
    in s["parameters"] ? [s["parameters"]["resourceName"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string
    ? "" : "spec.parameters.resourceName: must be a string, not %s\n".format([x0]))))[0] : ""), ("needVhostNet"
    in s["parameters"] ? [s["parameters"]["needVhostNet"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool
    || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.needVhostNet: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") :
    "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added63
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["bridge"] ? [("portIsolation"
    in s["parameters"] ? [s["parameters"]["portIsolation"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) ==
    bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.portIsolation: must be true or false, not %s\n".format([x0]))))[0] : ""), ("hairpin"
    in s["parameters"] ? [s["parameters"]["hairpin"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool ||
    (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.hairpin: must be true or false, not %s\n".format([x0]))))[0] : ""), ("promiscuousBridge"
    in s["parameters"] ? [s["parameters"]["promiscuousBridge"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
    == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.promiscuousBridge: must be true or false, not %s\n".format([x0]))))[0] : ""), ("gatewayAddresses"
    in s["parameters"] ? [s["parameters"]["gatewayAddresses"]].map(x0, (type(x0) == null_type ? "" : type(x0) ==
    list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string && (isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+/[0-9]+)$")
    && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) == string && isCIDR(v1) ? "spec.parameters.gatewayAddresses:
    %s has host bits; its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.gatewayAddresses:
    must be an address with a prefix length, not %s\n".format([v1])))).join("") : "spec.parameters.gatewayAddresses:
    must be a list, not %s\n".format([x0])))[0] : ""), ("leaveDown" in s["parameters"] ? [s["parameters"]["leaveDown"]].map(x0,
    (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.leaveDown: must be true or false, not %s\n".format([x0]))))[0] : "")].join("") : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added64
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["sriov"] ? [("minTxRate"
    in s["parameters"] ? [s["parameters"]["minTxRate"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int
    || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
    ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$")) ? "" : "spec.parameters.minTxRate:
    must be whole Mbit/s such as 500 or 10Gbit, not %s\n".format([x0]))))[0] : ""), ("maxTxRate" in s["parameters"]
    ? [s["parameters"]["maxTxRate"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string
    || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})? ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
    ? "" : "spec.parameters.maxTxRate: must be whole Mbit/s such as 500 or 10Gbit, not %s\n".format([x0]))))[0]
    : ""), ("linkState" in s["parameters"] ? [s["parameters"]["linkState"]].map(x0, (type(x0) == null_type ? ""
    : (type(x0) == string && ["auto", "enable", "disable"].exists(c, c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.parameters.linkState:
    must be auto or enable or disable, not %s\n".format([x0]))))[0] : ""), ("driver" in s["parameters"] ? [s["parameters"]["driver"]].map(x0,
    (type(x0) == null_type ? "" : (type(x0) == string && ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == x0.lowerAscii())
    ? "" : "spec.parameters.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0] : ""), ("resourceName"
    in s["parameters"] ? [s["parameters"]["resourceName"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string
    ? "" : "spec.parameters.resourceName: must be a string, not %s\n".format([x0]))))[0] : ""), ("needVhostNet"
    in s["parameters"] ? [s["parameters"]["needVhostNet"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == bool
    || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.needVhostNet: must be true or false, not %s\n".format([x0]))))[0] : ""), ("guid" in
    s["parameters"] ? [s["parameters"]["guid"]].map(x0, (type(x0) == null_type ? "" : ((type(x0) == string) && string(x0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){7}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){3}|(0x)?[0-9a-fA-F]{16})$")
    ? "" : "spec.parameters.guid: must be a GUID of eight bytes such as 02:00:00:00:00:00:00:01, not %s\n".format([x0]))))[0]
    : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added65
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["macvlan", "ipvlan",
    "vlan", "bridge", "sriov", "netdev"] && "linkPlugins" in s["parameters"] && type(s["parameters"]["linkPlugins"])
    == map ? [("nodeAccess" in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["nodeAccess"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == map ? [[["enabled"]].map(known, x0.map(key, !(key in known) && x0[key]
    != null, "spec.parameters.linkPlugins.nodeAccess.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0], ("enabled" in x0 ? [x0["enabled"]].map(x1,
    (type(x1) == null_type ? "" : ((type(x1) == bool || (type(x1) == string || type(x1) == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.linkPlugins.nodeAccess.enabled: must be true or false, not %s\n".format([x1]))))[0]
    : "")].join("") : "spec.parameters.linkPlugins.nodeAccess: must be an object, not %s\n".format([x0])))[0] :
    ""), ("policy" in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["policy"]].map(x0, (type(x0)
    == null_type ? "" : type(x0) == map ? [[]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.linkPlugins.policy.%s:
    is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]
    : "spec.parameters.linkPlugins.policy: must be an object, not %s\n".format([x0])))[0] : "")].join("") : "")
    : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added66
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["macvlan", "ipvlan",
    "vlan", "bridge", "sriov", "netdev"] && "linkPlugins" in s["parameters"] && type(s["parameters"]["linkPlugins"])
    == map ? ("sourceCheck" in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["sourceCheck"]].map(x0,
    (type(x0) == null_type ? "" : type(x0) == map ? [[["addresses", "routed", "macs", "router", "dhcpServer", "netRaw"]].map(known,
    x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.linkPlugins.sourceCheck.%s: is not a known
    key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
    size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
    ("addresses" in x0 ? [x0["addresses"]].map(x1, (type(x1) == null_type ? "" : type(x1) == list ? x1.map(v2, (type(v2)
    == null_type ? "" : (type(v2) == string && (isIP(v2) && !ip(v2).isUnspecified() || isCIDR(v2) && cidr(v2) ==
    cidr(v2).masked() || v2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (v2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")))
    ? "" : type(v2) == string && isCIDR(v2) ? "spec.parameters.linkPlugins.sourceCheck.addresses: %s has host bits;
    its whole subnet is %s\n".format([v2, dyn(string(cidr(v2).masked()))]) : "spec.parameters.linkPlugins.sourceCheck.addresses:
    must be a network such as 192.0.2.0/24, not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.sourceCheck.addresses:
    must be a list, not %s\n".format([x1])))[0] : ""), ("routed" in x0 ? [x0["routed"]].map(x1, (type(x1) == null_type
    ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type ? "" : (type(v2) == string && (isIP(v2) && !ip(v2).isUnspecified()
    || isCIDR(v2) && cidr(v2) == cidr(v2).masked() || v2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (v2.matches("(?i)[^0-9a-f:./
    -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v2) == string && isCIDR(v2) ? "spec.parameters.linkPlugins.sourceCheck.routed:
    %s has host bits; its whole subnet is %s\n".format([v2, dyn(string(cidr(v2).masked()))]) : "spec.parameters.linkPlugins.sourceCheck.routed:
    must be a network such as 192.0.2.0/24, not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.sourceCheck.routed:
    must be a list, not %s\n".format([x1])))[0] : ""), ("macs" in x0 ? [x0["macs"]].map(x1, (type(x1) == null_type
    ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type ? "" : ((type(v2) == string) && string(v2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
    ? "" : "spec.parameters.linkPlugins.sourceCheck.macs: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([v2])))).join("")
    : "spec.parameters.linkPlugins.sourceCheck.macs: must be a list, not %s\n".format([x1])))[0] : ""), ("router"
    in x0 ? [x0["router"]].map(x1, (type(x1) == null_type ? "" : ((type(x1) == bool || (type(x1) == string || type(x1)
    == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.linkPlugins.sourceCheck.router: must be true or false, not %s\n".format([x1]))))[0]
    : ""), ("dhcpServer" in x0 ? [x0["dhcpServer"]].map(x1, (type(x1) == null_type ? "" : ((type(x1) == bool ||
    (type(x1) == string || type(x1) == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
    ? "" : "spec.parameters.linkPlugins.sourceCheck.dhcpServer: must be true or false, not %s\n".format([x1]))))[0]
    : ""), ("netRaw" in x0 ? [x0["netRaw"]].map(x1, (type(x1) == null_type ? "" : (type(x1) == string && ["allow",
    "refuse"].exists(c, c.lowerAscii() == x1.lowerAscii()) ? "" : "spec.parameters.linkPlugins.sourceCheck.netRaw:
    must be allow or refuse, not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.linkPlugins.sourceCheck:
    must be an object, not %s\n".format([x0])))[0] : "") : "") : "").split("\n"))].map(m, m[0].filter(line, line
    != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added67
  expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null ? (s.type in ["macvlan", "ipvlan",
    "vlan", "bridge", "sriov", "netdev"] && "linkPlugins" in s["parameters"] && type(s["parameters"]["linkPlugins"])
    == map ? ("rdma" in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["rdma"]].map(x0, (type(x0)
    == null_type ? "" : type(x0) == map ? [[["deviceLists", "tos", "trafficClass"]].map(known, x0.map(key, !(key
    in known) && x0[key] != null, "spec.parameters.linkPlugins.rdma.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
    k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
    " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0], ("deviceLists" in x0 ?
    [x0["deviceLists"]].map(x1, (type(x1) == null_type ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type
    ? "" : (type(v2) == string && ["nccl", "ucx", "nvshmem"].exists(c, c.lowerAscii() == v2.lowerAscii()) ? "" :
    "spec.parameters.linkPlugins.rdma.deviceLists: must be nccl or ucx or nvshmem, not %s\n".format([v2])))).join("")
    : "spec.parameters.linkPlugins.rdma.deviceLists: must be a list, not %s\n".format([x1])))[0] : ""), ("tos" in
    x0 ? [x0["tos"]].map(x1, (type(x1) == null_type ? "" : ((type(x1) == int || (type(x1) == string || type(x1)
    == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.linkPlugins.rdma.tos:
    must be a whole number, not %s\n".format([x1]))))[0] : ""), ("trafficClass" in x0 ? [x0["trafficClass"]].map(x1,
    (type(x1) == null_type ? "" : ((type(x1) == int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
    ? "" : "spec.parameters.linkPlugins.rdma.trafficClass: must be a whole number, not %s\n".format([x1]))))[0]
    : "")].join("") : "spec.parameters.linkPlugins.rdma: must be an object, not %s\n".format([x0])))[0] : "") :
    "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added68
  expression: '[variables.specs.map(s, [(s.type == "" ? "spec.type: must be one of macvlan, ipvlan, vlan, bridge,
    sriov, netdev, or the key of a plugin''s manager\n" : ""), (string(s.type).lowerAscii().replace("-", "").replace("_",
    "").matches("^(.?acvlan|.macvlan|amcvlan|m.?cvlan|m.acvlan|ma.?vlan|ma.cvlan|mac.?lan|mac.vlan|maclvan|macv.?an|macv.lan|macvaln|macvl.?n|macvl.an|macvla.?|macvla.n|macvlan|macvlan.|macvlan.?|macvlna|mavclan|mcavlan)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean macvlan? If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
    "").replace("_", "").matches("^(.?pvlan|.ipvlan|i.?vlan|i.pvlan|ip.?lan|ip.vlan|iplvan|ipv.?an|ipv.lan|ipvaln|ipvl.?n|ipvl.an|ipvla.?|ipvla.n|ipvlan|ipvlan.|ipvlan.?|ipvlna|ivplan|pivlan)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean ipvlan? If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
    "").replace("_", "").matches("^(.?lan|.vlan|lvan|v.?an|v.lan|valn|vl.?n|vl.an|vla.?|vla.n|vlan|vlan.|vlan.?|vlna)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean vlan? If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-", "").replace("_",
    "").matches("^(.?ridge|.bridge|b.?idge|b.ridge|birdge|br.?dge|br.idge|brdige|bri.?ge|bri.dge|brid.?e|brid.ge|brideg|bridg.?|bridg.e|bridge|bridge.|bridge.?|brigde|rbidge)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean bridge? If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
    "").replace("_", "").matches("^(.?riov|.sriov|rsiov|s.?iov|s.riov|sirov|sr.?ov|sr.iov|sri.?v|sri.ov|srio.?|srio.v|sriov|sriov.|sriov.?|srivo|sroiv)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean sriov? If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-", "").replace("_",
    "").matches("^(.?etdev|.netdev|entdev|n.?tdev|n.etdev|ne.?dev|ne.tdev|nedtev|net.?ev|net.dev|netd.?v|netd.ev|netde.?|netde.v|netdev|netdev.|netdev.?|netdve|netedv|ntedev)$")
    && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !(s.type in ["macvlan",
    "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged", "vxlan", "wlan"]) && !variables.pluginNames.contains("
    " + string(s.type).lowerAscii().replace("-", "").replace("_", "") + " ") ? "spec.type: is not known; did you
    mean netdev? If another manager is meant, set entryList\n" : ""), (s.type in ["macvlan", "ipvlan", "vlan", "bridge",
    "sriov", "netdev"] && ("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.entryList:
    is only for other managers; remove it\n" : ""), (s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov",
    "netdev"] && !("parent" in s && !(s["parent"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("selectors" in
    s && !(s["selectors"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groups" in s && !(s["groups"] in [dyn(null),
    dyn(""), dyn([]), dyn({})])) ? "spec.parent: is required: the name of a link on the nodes\n" : ""), (("parent"
    in s && !(s["parent"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !((type(s["parent"]) == string) && s["parent"].matches("^[!-~]{1,15}$")
    && !s["parent"].matches("[/:%]|^(lo|all|default|[.][.]?)$")) ? "spec.parent: must be an interface name of at
    most 15 characters\n" : ""), (("parent" in s && !(s["parent"] in [dyn(null), dyn(""), dyn([]), dyn({})])) &&
    s.parent.matches("[*?[]") ? "spec.parent: takes no wildcards; use selectors\n" : ""), (("parent" in s && !(s["parent"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && ("selectors" in s && !(s["selectors"] in [dyn(null), dyn(""),
    dyn([]), dyn({})])) ? "spec.selectors: cannot be combined with parent; remove one of them\n" : ""), (s.type
    == "bridge" && ("selectors" in s && !(s["selectors"] in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.selectors:
    cannot choose a bridge; write its name as parent\n" : ""), (s.type == "netdev" && ("vlan" in s && !(s["vlan"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.vlan: cannot be set on a whole NIC; use type: vlan\n" :
    ""), (s.type == "vlan" && !("vlan" in s) ? "spec.vlan: is required with type vlan\n" : ""), (("vlan" in s &&
    !(s["vlan"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && string(s.vlan) == "0" ? "spec.vlan: cannot be 0;
    for the untagged network, remove the key\n" : ""), (s.type != "sriov" && ("vfCount" in s && !(s["vfCount"] in
    [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.vfCount: needs type: sriov\n" : ""), (("groups" in s && !(s["groups"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groupBy" in s && !(s["groupBy"] in [dyn(null), dyn(""), dyn([]),
    dyn({})])) ? "spec.groupBy: is required with groups: the key of a node label\n" : ""), (("groupBy" in s && !(s["groupBy"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groups" in s && !(s["groups"] in [dyn(null), dyn(""), dyn([]),
    dyn({})])) ? "spec.groupBy: needs groups\n" : ""), ((("stable" in s && !(s["stable"] in [dyn(null), dyn(""),
    dyn([]), dyn({})])) && string(s["stable"]).matches("(?i)^(true|yes|on|1)$")) && (("groups" in s && !(s["groups"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.groups.exists(r, "ranges" in r && !(r["ranges"] in [dyn(null),
    dyn([])]))) ? "spec.stable: cannot be combined with ranges in groups\n" : ""), (("fixed" in s && !(s["fixed"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && (("groups" in s && !(s["groups"] in [dyn(null), dyn(""), dyn([]),
    dyn({})])) && s.groups.exists(r, "ranges" in r && !(r["ranges"] in [dyn(null), dyn([])]))) ? "spec.fixed: cannot
    be combined with ranges in groups\n" : ""), (("failoverSeconds" in s && !(s["failoverSeconds"] in [dyn(null),
    dyn(""), dyn([]), dyn({})])) && type(s.failoverSeconds) != list && type(s.failoverSeconds) != map && string(s.failoverSeconds).matches("^-?[0-9]+$")
    && (double(s.failoverSeconds) < 1.0 || double(s.failoverSeconds) > 3600.0) ? "spec.failoverSeconds: must be
    between 1 and 3600; for no failover, remove the key\n" : ""), (("failoverSeconds" in s && !(s["failoverSeconds"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("fixed" in s && !(s["fixed"] in [dyn(null), dyn(""), dyn([]),
    dyn({})])) ? "spec.failoverSeconds: needs fixed, because only fixed addresses fail over; add an item, or remove
    the key\n" : ""), (("podIfName" in s && !(s["podIfName"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.podIfName
    == "eth0" ? "spec.podIfName: every pod has eth0 already; choose another name\n" : ""), (!("podIfName" in s &&
    !(s["podIfName"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && (size(variables.name) > 15 || variables.name
    in ["eth0", "lo", "all", "default"]) ? "spec.podIfName: is required, because the Network''s name is reserved
    or has more than 15 characters\n" : ""), ("ranges" in s && s.ranges == [] && !(("dhcp" in s && !(s["dhcp"] in
    [dyn(null), dyn(""), dyn([]), dyn({})])) && string(s["dhcp"]).matches("(?i)^(true|yes|on|1)$")) && !("parameters"
    in s && !(s["parameters"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("allowed" in s && !(s["allowed"]
    in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groups" in s && !(s["groups"] in [dyn(null), dyn(""), dyn([]),
    dyn({})])) ? "spec.ranges: is empty, so pods would get no address; list a subnet, or remove the key if none
    is meant\n" : ""), ((("dhcp" in s && !(s["dhcp"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && string(s["dhcp"]).matches("(?i)^(true|yes|on|1)$"))
    && ("ranges" in s && !(s["ranges"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.ranges.exists(r, !r.contains(":"))
    ? "spec.ranges: an IPv4 range cannot be combined with dhcp; remove one of them\n" : "")].join("").split("\n"))].map(m,
    m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
- name: added69
  expression: '[variables.specs.map(s, (("gateways" in s && !(s["gateways"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
    && !(("groups" in s && !(s["groups"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.groups.exists(r, "ranges"
    in r && !(r["ranges"] in [dyn(null), dyn([])]))) ? s.gateways.map(g, !(g.matches("(?i)^fe[89ab]") || !isIP(g)
    || s.?ranges.orValue([]).exists(r, [r.find("[^ -]+$")].all(c, !isCIDR(c) || cidr(c).containsIP(g)))), "spec.gateways:
    %s is in none of the ranges\n".format([g])).join("") : "").split("\n"))].map(m, m[0].filter(line, line != ""
    && !(size(m) > 1 && line in m[1])))[0]'
validations:
- expression: '("ranges" in variables.specs[0] && variables.specs[0]["ranges"] != null ? size(variables.specs[0]["ranges"])
    : 0) <= 64 || oldObject != null && ("ranges" in variables.specs[0] && variables.specs[0]["ranges"] != null ?
    size(variables.specs[0]["ranges"]) : 0) <= ("ranges" in variables.specs[1] && variables.specs[1]["ranges"] !=
    null ? size(variables.specs[1]["ranges"]) : 0)'
  messageExpression: '"spec.ranges: can have at most 64 items, not " + string(("ranges" in variables.specs[0] &&
    variables.specs[0]["ranges"] != null ? size(variables.specs[0]["ranges"]) : 0))'
- expression: '("gateways" in variables.specs[0] && variables.specs[0]["gateways"] != null ? size(variables.specs[0]["gateways"])
    : 0) <= 64 || oldObject != null && ("gateways" in variables.specs[0] && variables.specs[0]["gateways"] != null
    ? size(variables.specs[0]["gateways"]) : 0) <= ("gateways" in variables.specs[1] && variables.specs[1]["gateways"]
    != null ? size(variables.specs[1]["gateways"]) : 0)'
  messageExpression: '"spec.gateways: can have at most 64 items, not " + string(("gateways" in variables.specs[0]
    && variables.specs[0]["gateways"] != null ? size(variables.specs[0]["gateways"]) : 0))'
- expression: '("exclude" in variables.specs[0] && variables.specs[0]["exclude"] != null ? size(variables.specs[0]["exclude"])
    : 0) <= 16384 || oldObject != null && ("exclude" in variables.specs[0] && variables.specs[0]["exclude"] != null
    ? size(variables.specs[0]["exclude"]) : 0) <= ("exclude" in variables.specs[1] && variables.specs[1]["exclude"]
    != null ? size(variables.specs[1]["exclude"]) : 0)'
  messageExpression: '"spec.exclude: can have at most 16384 items, not " + string(("exclude" in variables.specs[0]
    && variables.specs[0]["exclude"] != null ? size(variables.specs[0]["exclude"]) : 0))'
- expression: '("groups" in variables.specs[0] && variables.specs[0]["groups"] != null ? size(variables.specs[0]["groups"])
    : 0) <= 64 || oldObject != null && ("groups" in variables.specs[0] && variables.specs[0]["groups"] != null ?
    size(variables.specs[0]["groups"]) : 0) <= ("groups" in variables.specs[1] && variables.specs[1]["groups"] !=
    null ? size(variables.specs[1]["groups"]) : 0)'
  messageExpression: '"spec.groups: can have at most 64 items, not " + string(("groups" in variables.specs[0] &&
    variables.specs[0]["groups"] != null ? size(variables.specs[0]["groups"]) : 0))'
- expression: '("routes" in variables.specs[0] && variables.specs[0]["routes"] != null ? size(variables.specs[0]["routes"])
    : 0) <= 256 || oldObject != null && ("routes" in variables.specs[0] && variables.specs[0]["routes"] != null
    ? size(variables.specs[0]["routes"]) : 0) <= ("routes" in variables.specs[1] && variables.specs[1]["routes"]
    != null ? size(variables.specs[1]["routes"]) : 0)'
  messageExpression: '"spec.routes: can have at most 256 items, not " + string(("routes" in variables.specs[0] &&
    variables.specs[0]["routes"] != null ? size(variables.specs[0]["routes"]) : 0))'
- expression: '("namespaces" in variables.specs[0] && variables.specs[0]["namespaces"] != null ? size(variables.specs[0]["namespaces"])
    : 0) <= 1024 || oldObject != null && ("namespaces" in variables.specs[0] && variables.specs[0]["namespaces"]
    != null ? size(variables.specs[0]["namespaces"]) : 0) <= ("namespaces" in variables.specs[1] && variables.specs[1]["namespaces"]
    != null ? size(variables.specs[1]["namespaces"]) : 0)'
  messageExpression: '"spec.namespaces: can have at most 1024 items, not " + string(("namespaces" in variables.specs[0]
    && variables.specs[0]["namespaces"] != null ? size(variables.specs[0]["namespaces"]) : 0))'
- expression: '("fixed" in variables.specs[0] && variables.specs[0]["fixed"] != null ? size(variables.specs[0]["fixed"])
    : 0) <= 256 || oldObject != null && ("fixed" in variables.specs[0] && variables.specs[0]["fixed"] != null ?
    size(variables.specs[0]["fixed"]) : 0) <= ("fixed" in variables.specs[1] && variables.specs[1]["fixed"] != null
    ? size(variables.specs[1]["fixed"]) : 0)'
  messageExpression: '"spec.fixed: can have at most 256 items, not " + string(("fixed" in variables.specs[0] &&
    variables.specs[0]["fixed"] != null ? size(variables.specs[0]["fixed"]) : 0))'
- expression: '!(!("selectors" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"selectors\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"selectors\":null"))
    || oldObject != null && !("selectors" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"selectors\":null")'
  message: 'spec.selectors: has no value (null), which would lift a restriction; give it a value, or remove the
    key if none is meant'
- expression: '!(!("vlan" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"vlan\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"vlan\":null"))
    || oldObject != null && !("vlan" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"vlan\":null")'
  message: 'spec.vlan: has no value (null), which would lift a restriction; give it a value, or remove the key if
    none is meant'
- expression: '!(!("exclude" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"exclude\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"exclude\":null"))
    || oldObject != null && !("exclude" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"exclude\":null")'
  message: 'spec.exclude: has no value (null), which would lift a restriction; give it a value, or remove the key
    if none is meant'
- expression: '!(!("namespaces" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"namespaces\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaces\":null"))
    || oldObject != null && !("namespaces" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaces\":null")'
  message: 'spec.namespaces: has no value (null), which would lift a restriction; give it a value, or remove the
    key if none is meant'
- expression: '!(!("namespaceSelector" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"namespaceSelector\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaceSelector\":null"))
    || oldObject != null && !("namespaceSelector" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaceSelector\":null")'
  message: 'spec.namespaceSelector: has no value (null), which would lift a restriction; give it a value, or remove
    the key if none is meant'
- expression: '!(!("nodeSelector" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"nodeSelector\":null")
    && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"nodeSelector\":null"))
    || oldObject != null && !("nodeSelector" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"nodeSelector\":null")'
  message: 'spec.nodeSelector: has no value (null), which would lift a restriction; give it a value, or remove the
    key if none is meant'
- expression: oldObject != null || variables.name.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")
  message: 'metadata.name: must have at most 63 characters, and no dots'
- expression: size(variables.added0) == 0 && size(variables.added1) == 0 && size(variables.added2) == 0 && size(variables.added3)
    == 0 && size(variables.added4) == 0 && size(variables.added5) == 0 && size(variables.added6) == 0 && size(variables.added7)
    == 0 && size(variables.added8) == 0 && size(variables.added9) == 0 && size(variables.added10) == 0 && size(variables.added11)
    == 0 && size(variables.added12) == 0 && size(variables.added13) == 0 && size(variables.added14) == 0 && size(variables.added15)
    == 0 && size(variables.added16) == 0 && size(variables.added17) == 0 && size(variables.added18) == 0 && size(variables.added19)
    == 0 && size(variables.added20) == 0 && size(variables.added21) == 0 && size(variables.added22) == 0 && size(variables.added23)
    == 0 && size(variables.added24) == 0 && size(variables.added25) == 0 && size(variables.added26) == 0 && (!("entry"
    in variables.specs[0]) || size(variables.added27) == 0 && size(variables.added28) == 0 && size(variables.added29)
    == 0 && size(variables.added30) == 0 && size(variables.added31) == 0 && size(variables.added32) == 0 && size(variables.added33)
    == 0 && size(variables.added34) == 0 && size(variables.added35) == 0 && size(variables.added36) == 0 && size(variables.added37)
    == 0 && size(variables.added38) == 0 && size(variables.added39) == 0) && (!("selectors" in variables.specs[0])
    || size(variables.added40) == 0 && size(variables.added41) == 0) && (!("addressPool" in variables.specs[0])
    || size(variables.added42) == 0 && size(variables.added43) == 0) && (!("allowed" in variables.specs[0]) || size(variables.added44)
    == 0) && (!("parameters" in variables.specs[0]) || size(variables.added45) == 0 && size(variables.added46) ==
    0 && size(variables.added47) == 0 && size(variables.added48) == 0 && size(variables.added49) == 0 && size(variables.added50)
    == 0 && size(variables.added51) == 0 && size(variables.added52) == 0 && size(variables.added53) == 0 && size(variables.added54)
    == 0 && size(variables.added55) == 0 && size(variables.added56) == 0 && size(variables.added57) == 0 && size(variables.added58)
    == 0 && size(variables.added59) == 0 && size(variables.added60) == 0 && size(variables.added61) == 0 && size(variables.added62)
    == 0 && size(variables.added63) == 0 && size(variables.added64) == 0 && size(variables.added65) == 0 && size(variables.added66)
    == 0 && size(variables.added67) == 0) && size(variables.added68) == 0 && (!("gateways" in variables.specs[0])
    || size(variables.added69) == 0)
  messageExpression: '(variables.added0 + variables.added1 + variables.added2 + variables.added3 + variables.added4
    + variables.added5 + variables.added6 + variables.added7 + variables.added8 + variables.added9 + variables.added10
    + variables.added11 + variables.added12 + variables.added13 + variables.added14 + variables.added15 + variables.added16
    + variables.added17 + variables.added18 + variables.added19 + variables.added20 + variables.added21 + variables.added22
    + variables.added23 + variables.added24 + variables.added25 + variables.added26 + ("entry" in variables.specs[0]
    ? variables.added27 + variables.added28 + variables.added29 + variables.added30 + variables.added31 + variables.added32
    + variables.added33 + variables.added34 + variables.added35 + variables.added36 + variables.added37 + variables.added38
    + variables.added39 : []) + ("selectors" in variables.specs[0] ? variables.added40 + variables.added41 : [])
    + ("addressPool" in variables.specs[0] ? variables.added42 + variables.added43 : []) + ("allowed" in variables.specs[0]
    ? variables.added44 : []) + ("parameters" in variables.specs[0] ? variables.added45 + variables.added46 + variables.added47
    + variables.added48 + variables.added49 + variables.added50 + variables.added51 + variables.added52 + variables.added53
    + variables.added54 + variables.added55 + variables.added56 + variables.added57 + variables.added58 + variables.added59
    + variables.added60 + variables.added61 + variables.added62 + variables.added63 + variables.added64 + variables.added65
    + variables.added66 + variables.added67 : []) + variables.added68 + ("gateways" in variables.specs[0] ? variables.added69
    : [])).transformList(i, line, i < 5, line).join(" | ")'
  message: the Network has a mistake; 'dragoman config check' shows it
