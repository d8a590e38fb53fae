# Written by tools/admission.py. Do not edit.
addressFrom:
  condition: (type(p["addressFrom"]) == map && p["addressFrom"].all(v0, type(p["addressFrom"][v0]) == string)) &&
    size(p["addressFrom"]) <= 1
  expected: 'a map with one entry, such as {pool: storage}'
addresses:
  condition: (type(p["addresses"]) == list && p["addresses"].all(v0, (type(v0) == string) && isCIDR(v0))) && size(p["addresses"])
    <= 16
  expected: a list of at most 16 addresses such as 192.0.2.1/24
allowed:
  condition: type(p["allowed"]) == map && p["allowed"].all(v0, type(p["allowed"][v0]) == map && p["allowed"][v0].all(k,
    k in ["values", "min", "max", "within", "required"]) && (!("values" in p["allowed"][v0]) || p["allowed"][v0]["values"]
    == null || type(p["allowed"][v0]["values"]) == list && p["allowed"][v0]["values"].all(v1, true)) && (!("min"
    in p["allowed"][v0]) || p["allowed"][v0]["min"] == null || type(p["allowed"][v0]["min"]) == int) && (!("max"
    in p["allowed"][v0]) || p["allowed"][v0]["max"] == null || type(p["allowed"][v0]["max"]) == int) && (!("within"
    in p["allowed"][v0]) || p["allowed"][v0]["within"] == null || type(p["allowed"][v0]["within"]) == list && p["allowed"][v0]["within"].all(v1,
    (type(v1) == string) && isCIDR(v1) && cidr(v1) == cidr(v1).masked())) && (!("required" in p["allowed"][v0])
    || type(p["allowed"][v0]["required"]) == bool))
  expected: 'a map, each value {values: a list, each item any value; min: an integer; max: an integer; within: a
    list, each item a prefix without host bits; required: true or false}'
detachEbpf:
  condition: type(p["detachEbpf"]) == bool
  expected: true or false
detectConflicts:
  condition: type(p["detectConflicts"]) == bool
  expected: true or false
dhcp:
  condition: type(p["dhcp"]) == bool
  expected: true or false
driver:
  condition: p["driver"] == null || p["driver"] in ["kernel", "vfio-pci"]
  expected: kernel or vfio-pci
ethtool:
  condition: p["ethtool"] == null || type(p["ethtool"]) == map && p["ethtool"].all(k, k in ["features", "privateFlags",
    "rings", "channels"]) && (!("features" in p["ethtool"]) || type(p["ethtool"]["features"]) == map && p["ethtool"]["features"].all(v0,
    type(p["ethtool"]["features"][v0]) == bool)) && (!("privateFlags" in p["ethtool"]) || type(p["ethtool"]["privateFlags"])
    == map && p["ethtool"]["privateFlags"].all(v0, type(p["ethtool"]["privateFlags"][v0]) == bool)) && (!("rings"
    in p["ethtool"]) || p["ethtool"]["rings"] == null || type(p["ethtool"]["rings"]) == map && p["ethtool"]["rings"].all(k,
    k in ["rx", "rxMini", "rxJumbo", "tx"]) && (!("rx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rx"]
    == null || type(p["ethtool"]["rings"]["rx"]) == int) && (!("rxMini" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxMini"]
    == null || type(p["ethtool"]["rings"]["rxMini"]) == int) && (!("rxJumbo" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxJumbo"]
    == null || type(p["ethtool"]["rings"]["rxJumbo"]) == int) && (!("tx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["tx"]
    == null || type(p["ethtool"]["rings"]["tx"]) == int)) && (!("channels" in p["ethtool"]) || p["ethtool"]["channels"]
    == null || type(p["ethtool"]["channels"]) == map && p["ethtool"]["channels"].all(k, k in ["rx", "tx", "other",
    "combined"]) && (!("rx" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["rx"] == null || type(p["ethtool"]["channels"]["rx"])
    == int) && (!("tx" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["tx"] == null || type(p["ethtool"]["channels"]["tx"])
    == int) && (!("other" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["other"] == null || type(p["ethtool"]["channels"]["other"])
    == int) && (!("combined" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["combined"] == null || type(p["ethtool"]["channels"]["combined"])
    == int))
  expected: '{features: a map, each value true or false; privateFlags: a map, each value true or false; rings: {rx:
    an integer; rxMini: an integer; rxJumbo: an integer; tx: an integer}; channels: {rx: an integer; tx: an integer;
    other: an integer; combined: an integer}}'
forwarding:
  condition: p["forwarding"] == null || type(p["forwarding"]) == bool
  expected: true or false
groIPv4MaxSize:
  condition: p["groIPv4MaxSize"] == null || (type(p["groIPv4MaxSize"]) == int) && p["groIPv4MaxSize"] >= 1 && p["groIPv4MaxSize"]
    <= 524280
  expected: an integer from 1 to 524280
groMaxSize:
  condition: p["groMaxSize"] == null || (type(p["groMaxSize"]) == int) && p["groMaxSize"] >= 1 && p["groMaxSize"]
    <= 524280
  expected: an integer from 1 to 524280
gsoIPv4MaxSize:
  condition: p["gsoIPv4MaxSize"] == null || (type(p["gsoIPv4MaxSize"]) == int) && p["gsoIPv4MaxSize"] >= 1 && p["gsoIPv4MaxSize"]
    <= 524280
  expected: an integer from 1 to 524280
gsoMaxSize:
  condition: p["gsoMaxSize"] == null || (type(p["gsoMaxSize"]) == int) && p["gsoMaxSize"] >= 1 && p["gsoMaxSize"]
    <= 524280
  expected: an integer from 1 to 524280
guid:
  condition: p["guid"] == null || type(p["guid"]) == string
  expected: a string
inherit:
  condition: type(p["inherit"]) == list && p["inherit"].all(v0, (type(v0) == string) && v0 in ["addresses", "neighbours",
    "routes"])
  expected: a list, each item addresses or neighbours or routes
interfaceSysctlIPv4:
  condition: (type(p["interfaceSysctlIPv4"]) == map && p["interfaceSysctlIPv4"].all(v0, type(p["interfaceSysctlIPv4"][v0])
    == string)) && p["interfaceSysctlIPv4"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv4"][k] != "")
  expected: a map from names such as arp_filter to quoted values
interfaceSysctlIPv6:
  condition: (type(p["interfaceSysctlIPv6"]) == map && p["interfaceSysctlIPv6"].all(v0, type(p["interfaceSysctlIPv6"][v0])
    == string)) && p["interfaceSysctlIPv6"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv6"][k] != "")
  expected: a map from names such as arp_filter to quoted values
linkState:
  condition: p["linkState"] == null || p["linkState"] in ["auto", "enable", "disable"]
  expected: auto or enable or disable
locked:
  condition: type(p["locked"]) == list && p["locked"].all(v0, type(v0) == string)
  expected: a list, each item a string
mac:
  condition: p["mac"] == null || (type(p["mac"]) == string) && p["mac"].matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$")
    && !p["mac"].matches("^[0:]+$")
  expected: a unicast MAC address
maxTxRate:
  condition: p["maxTxRate"] == null || type(p["maxTxRate"]) == int
  expected: an integer
minTxRate:
  condition: p["minTxRate"] == null || type(p["minTxRate"]) == int
  expected: an integer
mtu:
  condition: p["mtu"] == null || (type(p["mtu"]) == int) && p["mtu"] >= 68 && p["mtu"] <= 65536
  expected: an integer from 68 to 65536
needVhostNet:
  condition: p["needVhostNet"] == null || type(p["needVhostNet"]) == bool
  expected: true or false
neighbours:
  condition: type(p["neighbours"]) == list && p["neighbours"].all(v0, type(v0) == map && v0.all(k, k in ["address",
    "mac"]) && "address" in v0 && ((type(v0["address"]) == string) && isIP(v0["address"])) && "mac" in v0 && (type(v0["mac"])
    == string))
  expected: 'a list, each item {address (required): an IP address; mac (required): a string}'
parentRdma:
  condition: type(p["parentRdma"]) == bool
  expected: true or false
podIfName:
  condition: p["podIfName"] == null || (type(p["podIfName"]) == string) && p["podIfName"].matches("^[!-~]{1,15}$")
    && !p["podIfName"].matches("[/:%]|^(lo|all|default|[.][.]?)$")
  expected: 'an interface name of at most 15 characters, without /, : and %, and not lo'
resourceName:
  condition: p["resourceName"] == null || type(p["resourceName"]) == string
  expected: a string
routes:
  condition: type(p["routes"]) == list && p["routes"].all(v0, type(v0) == map && v0.all(k, k in ["destination",
    "gateway", "source", "metric", "table", "scope"]) && "destination" in v0 && ((type(v0["destination"]) == string)
    && (v0["destination"] == "default" || isCIDR(v0["destination"]) && cidr(v0["destination"]) == cidr(v0["destination"]).masked()))
    && (!("gateway" in v0) || v0["gateway"] == null || (type(v0["gateway"]) == string) && isIP(v0["gateway"])) &&
    (!("source" in v0) || v0["source"] == null || (type(v0["source"]) == string) && isIP(v0["source"])) && (!("metric"
    in v0) || v0["metric"] == null || (type(v0["metric"]) == int) && v0["metric"] >= 0 && v0["metric"] <= 4294967295)
    && (!("table" in v0) || v0["table"] == null || (type(v0["table"]) == int) && v0["table"] >= 0 && v0["table"]
    <= 4294967295) && (!("scope" in v0) || v0["scope"] == null || (type(v0["scope"]) == string) && v0["scope"] in
    ["global", "link", "host"]))
  expected: 'a list, each item {destination (required): default or a prefix without host bits; gateway: an IP address;
    source: an IP address; metric: an integer from 0 to 4294967295; table: an integer from 0 to 4294967295; scope:
    global or link or host}'
rules:
  condition: type(p["rules"]) == list && p["rules"].all(v0, type(v0) == map && v0.all(k, k in ["table", "source",
    "destination", "priority"]) && "table" in v0 && ((type(v0["table"]) == int) && v0["table"] >= 1 && v0["table"]
    <= 4294967295) && (!("source" in v0) || v0["source"] == null || (type(v0["source"]) == string) && isCIDR(v0["source"])
    && cidr(v0["source"]) == cidr(v0["source"]).masked()) && (!("destination" in v0) || v0["destination"] == null
    || (type(v0["destination"]) == string) && isCIDR(v0["destination"]) && cidr(v0["destination"]) == cidr(v0["destination"]).masked())
    && (!("priority" in v0) || (type(v0["priority"]) == int) && v0["priority"] >= 0 && v0["priority"] <= 4294967295))
  expected: 'a list, each item {table (required): an integer from 1 to 4294967295; source: a prefix without host
    bits; destination: a prefix without host bits; priority: an integer from 0 to 4294967295}'
spoofCheck:
  condition: p["spoofCheck"] == null || type(p["spoofCheck"]) == bool
  expected: true or false
trust:
  condition: p["trust"] == null || type(p["trust"]) == bool
  expected: true or false
txQueueLength:
  condition: p["txQueueLength"] == null || (type(p["txQueueLength"]) == int) && p["txQueueLength"] >= 0 && p["txQueueLength"]
    <= 1000000
  expected: an integer from 0 to 1000000
vlan:
  condition: p["vlan"] == null || (type(p["vlan"]) == int) && p["vlan"] >= 0 && p["vlan"] <= 4094
  expected: an integer from 0 to 4094
vlanProtocol:
  condition: p["vlanProtocol"] == null || p["vlanProtocol"] in ["802.1Q", "802.1ad"]
  expected: 802.1Q or 802.1ad
vlanQos:
  condition: p["vlanQos"] == null || type(p["vlanQos"]) == int
  expected: an integer
vrf:
  condition: p["vrf"] == null || type(p["vrf"]) == map && p["vrf"].all(k, k in ["name", "table"]) && (!("name" in
    p["vrf"]) || (type(p["vrf"]["name"]) == string) && p["vrf"]["name"].matches("^[!-~]{1,15}$") && !p["vrf"]["name"].matches("[/:%]|^(lo|all|default|[.][.]?)$"))
    && (!("table" in p["vrf"]) || p["vrf"]["table"] == null || (type(p["vrf"]["table"]) == int) && p["vrf"]["table"]
    >= 1 && p["vrf"]["table"] <= 4294967295)
  expected: '{name: an interface name of at most 15 characters, without /, : and %, and not lo; table: an integer
    from 1 to 4294967295}'
