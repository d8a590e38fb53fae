# Written by tools/admission.py. Do not edit.
addressFrom:
  binding: true
  condition: (type(p["addressFrom"]) == map && p["addressFrom"].all(v0, type(p["addressFrom"][v0]) == string)) &&
    size(p["addressFrom"]) <= 1
  expected: 'a map with one entry, such as {pool: storage}'
addresses:
  binding: true
  condition: (type(p["addresses"]) == list && p["addresses"].all(v0, type(v0) == string && isCIDR(v0))) && size(p["addresses"])
    <= 16
  expected: a list of at most 16 addresses such as 192.0.2.1/24
allMembersActive:
  condition: (type(p["allMembersActive"]) == bool || (type(p["allMembersActive"]) == string || type(p["allMembersActive"])
    == int) && string(p["allMembersActive"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
allMulticast:
  condition: p["allMulticast"] == null || (type(p["allMulticast"]) == bool || (type(p["allMulticast"]) == string
    || type(p["allMulticast"]) == int) && string(p["allMulticast"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
allowed:
  condition: 'type(p["allowed"]) == map && p["allowed"].all(v0, type(p["allowed"][v0]) == map && p["allowed"][v0].all(k,
    k in ["values", "min", "max", "within", "required"]) && (!("values" in p["allowed"][v0]) || p["allowed"][v0]["values"]
    == null || type(p["allowed"][v0]["values"]) == list && p["allowed"][v0]["values"].all(v1, true)) && (!("min"
    in p["allowed"][v0]) || p["allowed"][v0]["min"] == null || (type(p["allowed"][v0]["min"]) == int || (type(p["allowed"][v0]["min"])
    == string || type(p["allowed"][v0]["min"]) == double) && string(p["allowed"][v0]["min"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
    ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))) && (!("max" in
    p["allowed"][v0]) || p["allowed"][v0]["max"] == null || (type(p["allowed"][v0]["max"]) == int || (type(p["allowed"][v0]["max"])
    == string || type(p["allowed"][v0]["max"]) == double) && string(p["allowed"][v0]["max"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
    ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))) && (!("within"
    in p["allowed"][v0]) || p["allowed"][v0]["within"] == null || type(p["allowed"][v0]["within"]) == list && p["allowed"][v0]["within"].all(v1,
    type(v1) == string && (isCIDR(v1) ? cidr(v1) == cidr(v1).masked() : isIP(v1) && !ip(v1).isUnspecified()))) &&
    (!("required" in p["allowed"][v0]) || (type(p["allowed"][v0]["required"]) == bool || (type(p["allowed"][v0]["required"])
    == string || type(p["allowed"][v0]["required"]) == int) && string(p["allowed"][v0]["required"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))))'
  expected: 'a map, each value {values: a list, each item any value; min: an integer or a rate; max: an integer
    or a rate; within: a list, each item a prefix without host bits, or an IP address; required: true or false}'
bondMode:
  condition: type(p["bondMode"]) == string && ["balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad",
    "balance-tlb", "balance-alb"].exists(c, c.lowerAscii() == p["bondMode"].lowerAscii())
  expected: balance-rr or active-backup or balance-xor or broadcast or 802.3ad or balance-tlb or balance-alb
clusterNetworks:
  condition: 'type(p["clusterNetworks"]) == list && p["clusterNetworks"].all(v0, type(v0) == string && (isCIDR(v0)
    ? cidr(v0) == cidr(v0).masked() : isIP(v0) && !ip(v0).isUnspecified()))'
  expected: a list, each item a prefix without host bits, or an IP address
confineRoutes:
  condition: (type(p["confineRoutes"]) == bool || (type(p["confineRoutes"]) == string || type(p["confineRoutes"])
    == int) && string(p["confineRoutes"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
detachEbpf:
  condition: (type(p["detachEbpf"]) == bool || (type(p["detachEbpf"]) == string || type(p["detachEbpf"]) == int)
    && string(p["detachEbpf"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
detectConflicts:
  condition: (type(p["detectConflicts"]) == bool || (type(p["detectConflicts"]) == string || type(p["detectConflicts"])
    == int) && string(p["detectConflicts"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
dhcp:
  binding: true
  condition: (type(p["dhcp"]) == bool || (type(p["dhcp"]) == string || type(p["dhcp"]) == int) && string(p["dhcp"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
dhcpDefaultRoute:
  condition: p["dhcpDefaultRoute"] == null || type(p["dhcpDefaultRoute"]) == string && ["preferred", "fallback"].exists(c,
    c.lowerAscii() == p["dhcpDefaultRoute"].lowerAscii())
  expected: preferred or fallback
dhcpSendHostname:
  condition: (type(p["dhcpSendHostname"]) == bool || (type(p["dhcpSendHostname"]) == string || type(p["dhcpSendHostname"])
    == int) && string(p["dhcpSendHostname"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
downDelay:
  condition: (type(p["downDelay"]) == int || (type(p["downDelay"]) == string || type(p["downDelay"]) == double)
    && string(p["downDelay"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
  expected: a whole number
driver:
  condition: p["driver"] == null || type(p["driver"]) == string && ["kernel", "vfio-pci"].exists(c, c.lowerAscii()
    == p["driver"].lowerAscii())
  expected: kernel or vfio-pci
ethtool:
  condition: p["ethtool"] == null || type(p["ethtool"]) == map && p["ethtool"].all(k, k in ["features", "privateFlags",
    "rings", "channels"]) && (!("features" in p["ethtool"]) || type(p["ethtool"]["features"]) == map && p["ethtool"]["features"].all(v0,
    (type(p["ethtool"]["features"][v0]) == bool || (type(p["ethtool"]["features"][v0]) == string || type(p["ethtool"]["features"][v0])
    == int) && string(p["ethtool"]["features"][v0]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))))
    && (!("privateFlags" in p["ethtool"]) || type(p["ethtool"]["privateFlags"]) == map && p["ethtool"]["privateFlags"].all(v0,
    (type(p["ethtool"]["privateFlags"][v0]) == bool || (type(p["ethtool"]["privateFlags"][v0]) == string || type(p["ethtool"]["privateFlags"][v0])
    == int) && string(p["ethtool"]["privateFlags"][v0]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))))
    && (!("rings" in p["ethtool"]) || p["ethtool"]["rings"] == null || type(p["ethtool"]["rings"]) == map && p["ethtool"]["rings"].all(k,
    k in ["rx", "rxMini", "rxJumbo", "tx"]) && (!("rx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rx"]
    == null || (type(p["ethtool"]["rings"]["rx"]) == int || (type(p["ethtool"]["rings"]["rx"]) == string || type(p["ethtool"]["rings"]["rx"])
    == double) && string(p["ethtool"]["rings"]["rx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("rxMini" in
    p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxMini"] == null || (type(p["ethtool"]["rings"]["rxMini"])
    == int || (type(p["ethtool"]["rings"]["rxMini"]) == string || type(p["ethtool"]["rings"]["rxMini"]) == double)
    && string(p["ethtool"]["rings"]["rxMini"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("rxJumbo" in p["ethtool"]["rings"])
    || p["ethtool"]["rings"]["rxJumbo"] == null || (type(p["ethtool"]["rings"]["rxJumbo"]) == int || (type(p["ethtool"]["rings"]["rxJumbo"])
    == string || type(p["ethtool"]["rings"]["rxJumbo"]) == double) && string(p["ethtool"]["rings"]["rxJumbo"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && (!("tx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["tx"] == null || (type(p["ethtool"]["rings"]["tx"])
    == int || (type(p["ethtool"]["rings"]["tx"]) == string || type(p["ethtool"]["rings"]["tx"]) == double) && string(p["ethtool"]["rings"]["tx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))))
    && (!("channels" in p["ethtool"]) || p["ethtool"]["channels"] == null || type(p["ethtool"]["channels"]) == map
    && p["ethtool"]["channels"].all(k, k in ["rx", "tx", "other", "combined"]) && (!("rx" in p["ethtool"]["channels"])
    || p["ethtool"]["channels"]["rx"] == null || (type(p["ethtool"]["channels"]["rx"]) == int || (type(p["ethtool"]["channels"]["rx"])
    == string || type(p["ethtool"]["channels"]["rx"]) == double) && string(p["ethtool"]["channels"]["rx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && (!("tx" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["tx"] == null || (type(p["ethtool"]["channels"]["tx"])
    == int || (type(p["ethtool"]["channels"]["tx"]) == string || type(p["ethtool"]["channels"]["tx"]) == double)
    && string(p["ethtool"]["channels"]["tx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("other" in p["ethtool"]["channels"])
    || p["ethtool"]["channels"]["other"] == null || (type(p["ethtool"]["channels"]["other"]) == int || (type(p["ethtool"]["channels"]["other"])
    == string || type(p["ethtool"]["channels"]["other"]) == double) && string(p["ethtool"]["channels"]["other"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && (!("combined" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["combined"] == null || (type(p["ethtool"]["channels"]["combined"])
    == int || (type(p["ethtool"]["channels"]["combined"]) == string || type(p["ethtool"]["channels"]["combined"])
    == double) && string(p["ethtool"]["channels"]["combined"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))))
  expected: '{features: a map, each value true or false; privateFlags: a map, each value true or false; rings: {rx:
    a whole number; rxMini: a whole number; rxJumbo: a whole number; tx: a whole number}; channels: {rx: a whole
    number; tx: a whole number; other: a whole number; combined: a whole number}}'
failOverMac:
  condition: p["failOverMac"] == null || type(p["failOverMac"]) == string && ["none", "active", "follow"].exists(c,
    c.lowerAscii() == p["failOverMac"].lowerAscii())
  expected: none or active or follow
forwarding:
  binding: true
  condition: p["forwarding"] == null || (type(p["forwarding"]) == bool || (type(p["forwarding"]) == string || type(p["forwarding"])
    == int) && string(p["forwarding"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
gatewayAddresses:
  condition: type(p["gatewayAddresses"]) == list && p["gatewayAddresses"].all(v0, type(v0) == string && isCIDR(v0))
  expected: a list, each item an address with a prefix length
groIPv4MaxSize:
  condition: p["groIPv4MaxSize"] == null || ((type(p["groIPv4MaxSize"]) == int || (type(p["groIPv4MaxSize"]) ==
    string || type(p["groIPv4MaxSize"]) == double) && string(p["groIPv4MaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["groIPv4MaxSize"]) >= 1 && int(p["groIPv4MaxSize"]) <= 524280
  expected: an integer from 1 to 524280
groMaxSize:
  condition: p["groMaxSize"] == null || ((type(p["groMaxSize"]) == int || (type(p["groMaxSize"]) == string || type(p["groMaxSize"])
    == double) && string(p["groMaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["groMaxSize"]) >= 1 &&
    int(p["groMaxSize"]) <= 524280
  expected: an integer from 1 to 524280
gsoIPv4MaxSize:
  condition: p["gsoIPv4MaxSize"] == null || ((type(p["gsoIPv4MaxSize"]) == int || (type(p["gsoIPv4MaxSize"]) ==
    string || type(p["gsoIPv4MaxSize"]) == double) && string(p["gsoIPv4MaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["gsoIPv4MaxSize"]) >= 1 && int(p["gsoIPv4MaxSize"]) <= 524280
  expected: an integer from 1 to 524280
gsoMaxSize:
  condition: p["gsoMaxSize"] == null || ((type(p["gsoMaxSize"]) == int || (type(p["gsoMaxSize"]) == string || type(p["gsoMaxSize"])
    == double) && string(p["gsoMaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["gsoMaxSize"]) >= 1 &&
    int(p["gsoMaxSize"]) <= 524280
  expected: an integer from 1 to 524280
guid:
  binding: true
  condition: p["guid"] == null || (type(p["guid"]) == string) && string(p["guid"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){7}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){3}|(0x)?[0-9a-fA-F]{16})$")
  expected: a GUID of eight bytes such as 02:00:00:00:00:00:00:01
hairpin:
  condition: (type(p["hairpin"]) == bool || (type(p["hairpin"]) == string || type(p["hairpin"]) == int) && string(p["hairpin"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
inherit:
  condition: type(p["inherit"]) == list && p["inherit"].all(v0, type(v0) == string && ["addresses", "neighbours",
    "routes"].exists(c, c.lowerAscii() == v0.lowerAscii()))
  expected: a list, each item addresses or neighbours or routes
interfaceSysctlIPv4:
  condition: (type(p["interfaceSysctlIPv4"]) == map && p["interfaceSysctlIPv4"].all(v0, (type(p["interfaceSysctlIPv4"][v0])
    == string || type(p["interfaceSysctlIPv4"][v0]) == bool || type(p["interfaceSysctlIPv4"][v0]) == int) && string(p["interfaceSysctlIPv4"][v0]).matches("^([\\s\\S]*)$")))
    && p["interfaceSysctlIPv4"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv4"][k] != "")
  expected: a map from names such as arp_filter to numbers
interfaceSysctlIPv6:
  condition: (type(p["interfaceSysctlIPv6"]) == map && p["interfaceSysctlIPv6"].all(v0, (type(p["interfaceSysctlIPv6"][v0])
    == string || type(p["interfaceSysctlIPv6"][v0]) == bool || type(p["interfaceSysctlIPv6"][v0]) == int) && string(p["interfaceSysctlIPv6"][v0]).matches("^([\\s\\S]*)$")))
    && p["interfaceSysctlIPv6"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv6"][k] != "")
  expected: a map from names such as arp_filter to numbers
ipamClaim:
  binding: true
  condition: p["ipamClaim"] == null || type(p["ipamClaim"]) == map && p["ipamClaim"].all(k, k in ["name", "network"])
    && (!("name" in p["ipamClaim"]) || p["ipamClaim"]["name"] == null || type(p["ipamClaim"]["name"]) == string)
    && (!("network" in p["ipamClaim"]) || p["ipamClaim"]["network"] == null || type(p["ipamClaim"]["network"]) ==
    string)
  expected: '{name: a string; network: a string}'
keepClusterRoutes:
  condition: (type(p["keepClusterRoutes"]) == bool || (type(p["keepClusterRoutes"]) == string || type(p["keepClusterRoutes"])
    == int) && string(p["keepClusterRoutes"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
lacpRate:
  condition: p["lacpRate"] == null || type(p["lacpRate"]) == string && ["slow", "fast"].exists(c, c.lowerAscii()
    == p["lacpRate"].lowerAscii())
  expected: slow or fast
leaveDown:
  condition: (type(p["leaveDown"]) == bool || (type(p["leaveDown"]) == string || type(p["leaveDown"]) == int) &&
    string(p["leaveDown"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
linkPlugins:
  condition: '((((p["linkPlugins"] == null || type(p["linkPlugins"]) == map && p["linkPlugins"].all(v0, p["linkPlugins"][v0]
    == null || type(p["linkPlugins"][v0]) == map && p["linkPlugins"][v0].all(v1, true))) && (type(p["linkPlugins"])
    != map || !("nodeAccess" in p["linkPlugins"]) || p["linkPlugins"]["nodeAccess"] == null || type(p["linkPlugins"]["nodeAccess"])
    == map && p["linkPlugins"]["nodeAccess"].all(k, k in ["enabled"]) && (!("enabled" in p["linkPlugins"]["nodeAccess"])
    || (type(p["linkPlugins"]["nodeAccess"]["enabled"]) == bool || (type(p["linkPlugins"]["nodeAccess"]["enabled"])
    == string || type(p["linkPlugins"]["nodeAccess"]["enabled"]) == int) && string(p["linkPlugins"]["nodeAccess"]["enabled"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))))
    && (type(p["linkPlugins"]) != map || !("policy" in p["linkPlugins"]) || p["linkPlugins"]["policy"] == null ||
    type(p["linkPlugins"]["policy"]) == map && p["linkPlugins"]["policy"].all(k, k in []))) && (type(p["linkPlugins"])
    != map || !("sourceCheck" in p["linkPlugins"]) || p["linkPlugins"]["sourceCheck"] == null || type(p["linkPlugins"]["sourceCheck"])
    == map && p["linkPlugins"]["sourceCheck"].all(k, k in ["addresses", "routed", "macs", "router", "dhcpServer",
    "netRaw"]) && (!("addresses" in p["linkPlugins"]["sourceCheck"]) || type(p["linkPlugins"]["sourceCheck"]["addresses"])
    == list && p["linkPlugins"]["sourceCheck"]["addresses"].all(v0, type(v0) == string && (isCIDR(v0) ? cidr(v0)
    == cidr(v0).masked() : isIP(v0) && !ip(v0).isUnspecified()))) && (!("routed" in p["linkPlugins"]["sourceCheck"])
    || type(p["linkPlugins"]["sourceCheck"]["routed"]) == list && p["linkPlugins"]["sourceCheck"]["routed"].all(v0,
    type(v0) == string && (isCIDR(v0) ? cidr(v0) == cidr(v0).masked() : isIP(v0) && !ip(v0).isUnspecified()))) &&
    (!("macs" in p["linkPlugins"]["sourceCheck"]) || type(p["linkPlugins"]["sourceCheck"]["macs"]) == list && p["linkPlugins"]["sourceCheck"]["macs"].all(v0,
    (type(v0) == string) && string(v0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")))
    && (!("router" in p["linkPlugins"]["sourceCheck"]) || (type(p["linkPlugins"]["sourceCheck"]["router"]) == bool
    || (type(p["linkPlugins"]["sourceCheck"]["router"]) == string || type(p["linkPlugins"]["sourceCheck"]["router"])
    == int) && string(p["linkPlugins"]["sourceCheck"]["router"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
    && (!("dhcpServer" in p["linkPlugins"]["sourceCheck"]) || (type(p["linkPlugins"]["sourceCheck"]["dhcpServer"])
    == bool || (type(p["linkPlugins"]["sourceCheck"]["dhcpServer"]) == string || type(p["linkPlugins"]["sourceCheck"]["dhcpServer"])
    == int) && string(p["linkPlugins"]["sourceCheck"]["dhcpServer"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
    && (!("netRaw" in p["linkPlugins"]["sourceCheck"]) || p["linkPlugins"]["sourceCheck"]["netRaw"] == null || type(p["linkPlugins"]["sourceCheck"]["netRaw"])
    == string && ["allow", "refuse"].exists(c, c.lowerAscii() == p["linkPlugins"]["sourceCheck"]["netRaw"].lowerAscii()))))
    && (type(p["linkPlugins"]) != map || !("rdma" in p["linkPlugins"]) || p["linkPlugins"]["rdma"] == null || type(p["linkPlugins"]["rdma"])
    == map && p["linkPlugins"]["rdma"].all(k, k in ["deviceLists", "tos", "trafficClass"]) && (!("deviceLists" in
    p["linkPlugins"]["rdma"]) || type(p["linkPlugins"]["rdma"]["deviceLists"]) == list && p["linkPlugins"]["rdma"]["deviceLists"].all(v0,
    type(v0) == string && ["nccl", "ucx", "nvshmem"].exists(c, c.lowerAscii() == v0.lowerAscii()))) && (!("tos"
    in p["linkPlugins"]["rdma"]) || p["linkPlugins"]["rdma"]["tos"] == null || (type(p["linkPlugins"]["rdma"]["tos"])
    == int || (type(p["linkPlugins"]["rdma"]["tos"]) == string || type(p["linkPlugins"]["rdma"]["tos"]) == double)
    && string(p["linkPlugins"]["rdma"]["tos"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("trafficClass" in p["linkPlugins"]["rdma"])
    || p["linkPlugins"]["rdma"]["trafficClass"] == null || (type(p["linkPlugins"]["rdma"]["trafficClass"]) == int
    || (type(p["linkPlugins"]["rdma"]["trafficClass"]) == string || type(p["linkPlugins"]["rdma"]["trafficClass"])
    == double) && string(p["linkPlugins"]["rdma"]["trafficClass"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))))'
  expected: 'a map, each value a map, each value any value; nodeAccess: {enabled: true or false}; policy: {}; sourceCheck:
    {addresses: a list, each item a prefix without host bits, or an IP address; routed: a list, each item a prefix
    without host bits, or an IP address; macs: a list, each item a MAC address such as 02:00:00:00:00:01; router:
    true or false; dhcpServer: true or false; netRaw: allow or refuse}; rdma: {deviceLists: a list, each item nccl
    or ucx or nvshmem; tos: a whole number; trafficClass: a whole number}'
linkState:
  condition: p["linkState"] == null || type(p["linkState"]) == string && ["auto", "enable", "disable"].exists(c,
    c.lowerAscii() == p["linkState"].lowerAscii())
  expected: auto or enable or disable
locked:
  condition: type(p["locked"]) == list && p["locked"].all(v0, type(v0) == string)
  expected: a list, each item a string
mac:
  binding: true
  condition: p["mac"] == null || ((type(p["mac"]) == string) && string(p["mac"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$"))
    && p["mac"].findAll("[0-9a-fA-F]{2}").join(":").matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$") && !p["mac"].findAll("[0-9a-fA-F]{2}").join(":").matches("^[0:]+$")
  expected: a unicast MAC address such as 02:00:00:00:00:01
maxTxRate:
  binding: true
  condition: p["maxTxRate"] == null || (type(p["maxTxRate"]) == int || (type(p["maxTxRate"]) == string || type(p["maxTxRate"])
    == double) && string(p["maxTxRate"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})? ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
  expected: whole Mbit/s such as 500 or 10Gbit
members:
  condition: type(p["members"]) == list && p["members"].all(v0, type(v0) == string)
  expected: a list, each item a string
miimon:
  condition: (type(p["miimon"]) == int || (type(p["miimon"]) == string || type(p["miimon"]) == double) && string(p["miimon"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
  expected: a whole number
minTxRate:
  binding: true
  condition: p["minTxRate"] == null || (type(p["minTxRate"]) == int || (type(p["minTxRate"]) == string || type(p["minTxRate"])
    == double) && string(p["minTxRate"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})? ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
  expected: whole Mbit/s such as 500 or 10Gbit
mtu:
  condition: p["mtu"] == null || ((type(p["mtu"]) == int || (type(p["mtu"]) == string || type(p["mtu"]) == double)
    && string(p["mtu"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["mtu"]) >= 68 && int(p["mtu"]) <= 65536
  expected: an integer from 68 to 65536
namespaceSelector:
  condition: p["namespaceSelector"] == null || type(p["namespaceSelector"]) == map && p["namespaceSelector"].all(k,
    k in ["matchLabels", "matchExpressions"]) && (!("matchLabels" in p["namespaceSelector"]) || type(p["namespaceSelector"]["matchLabels"])
    == map && p["namespaceSelector"]["matchLabels"].all(v0, type(p["namespaceSelector"]["matchLabels"][v0]) == string))
    && (!("matchExpressions" in p["namespaceSelector"]) || type(p["namespaceSelector"]["matchExpressions"]) == list
    && p["namespaceSelector"]["matchExpressions"].all(v0, type(v0) == map && v0.all(k, k in ["key", "operator",
    "values"]) && "key" in v0 && (type(v0["key"]) == string) && "operator" in v0 && (type(v0["operator"]) == string
    && ["In", "NotIn", "Exists", "DoesNotExist"].exists(c, c.lowerAscii() == v0["operator"].lowerAscii())) && (!("values"
    in v0) || type(v0["values"]) == list && v0["values"].all(v1, type(v1) == string))))
  expected: '{matchLabels: a map, each value a string; matchExpressions: a list, each item {key (required): a string;
    operator (required): In or NotIn or Exists or DoesNotExist; values: a list, each item a string}}'
namespaces:
  condition: p["namespaces"] == null || type(p["namespaces"]) == list && p["namespaces"].all(v0, (type(v0) == string)
    && v0.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"))
  expected: a list, each item the name of a namespace
needVhostNet:
  condition: p["needVhostNet"] == null || (type(p["needVhostNet"]) == bool || (type(p["needVhostNet"]) == string
    || type(p["needVhostNet"]) == int) && string(p["needVhostNet"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
neighbours:
  condition: type(p["neighbours"]) == list && p["neighbours"].all(v0, type(v0) == map && v0.all(k, k in ["address",
    "mac"]) && "address" in v0 && (type(v0["address"]) == string && isIP(v0["address"])) && "mac" in v0 && ((type(v0["mac"])
    == string) && string(v0["mac"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12}|[0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){19}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){9}|(0x)?[0-9a-fA-F]{40})$")))
  expected: 'a list, each item {address (required): an IP address; mac (required): a MAC address such as 02:00:00:00:00:01}'
parentRdma:
  condition: (type(p["parentRdma"]) == bool || (type(p["parentRdma"]) == string || type(p["parentRdma"]) == int)
    && string(p["parentRdma"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
podIfName:
  condition: p["podIfName"] == null || (type(p["podIfName"]) == string) && p["podIfName"].matches("^[!-~]{1,15}$")
    && !p["podIfName"].matches("[/:%]|^(lo|all|default|[.][.]?)$")
  expected: 'an interface name of at most 15 characters, without /, : and %, and not lo'
podSysctls:
  condition: (type(p["podSysctls"]) == map && p["podSysctls"].all(v0, (type(p["podSysctls"][v0]) == string || type(p["podSysctls"][v0])
    == bool || type(p["podSysctls"][v0]) == int) && string(p["podSysctls"][v0]).matches("^([\\s\\S]*)$"))) && p["podSysctls"].all(k,
    k.matches("^net([.][A-Za-z0-9_-]{1,64}){2,5}$") && p["podSysctls"][k] != "")
  expected: a map with keys such as net.core.somaxconn
portIsolation:
  binding: true
  condition: (type(p["portIsolation"]) == bool || (type(p["portIsolation"]) == string || type(p["portIsolation"])
    == int) && string(p["portIsolation"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
preserveDefaultVlan:
  binding: true
  condition: p["preserveDefaultVlan"] == null || (type(p["preserveDefaultVlan"]) == bool || (type(p["preserveDefaultVlan"])
    == string || type(p["preserveDefaultVlan"]) == int) && string(p["preserveDefaultVlan"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
promiscuous:
  condition: p["promiscuous"] == null || (type(p["promiscuous"]) == bool || (type(p["promiscuous"]) == string ||
    type(p["promiscuous"]) == int) && string(p["promiscuous"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
promiscuousBridge:
  condition: (type(p["promiscuousBridge"]) == bool || (type(p["promiscuousBridge"]) == string || type(p["promiscuousBridge"])
    == int) && string(p["promiscuousBridge"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
rateLimit:
  binding: true
  condition: p["rateLimit"] == null || type(p["rateLimit"]) == map && p["rateLimit"].all(k, k in ["ingress", "egress",
    "ingressBurst", "egressBurst"]) && (!("ingress" in p["rateLimit"]) || p["rateLimit"]["ingress"] == null || ((type(p["rateLimit"]["ingress"])
    == int || (type(p["rateLimit"]["ingress"]) == string || type(p["rateLimit"]["ingress"]) == double || type(p["rateLimit"]["ingress"])
    == double) && string(p["rateLimit"]["ingress"]).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(p["rateLimit"]["ingress"]) == string ||
    double(p["rateLimit"]["ingress"]) >= 8000.0 && double(p["rateLimit"]["ingress"]) <= 1000000000000000.0)) &&
    (!("egress" in p["rateLimit"]) || p["rateLimit"]["egress"] == null || ((type(p["rateLimit"]["egress"]) == int
    || (type(p["rateLimit"]["egress"]) == string || type(p["rateLimit"]["egress"]) == double || type(p["rateLimit"]["egress"])
    == double) && string(p["rateLimit"]["egress"]).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
    ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(p["rateLimit"]["egress"]) == string ||
    double(p["rateLimit"]["egress"]) >= 8000.0 && double(p["rateLimit"]["egress"]) <= 1000000000000000.0)) && (!("ingressBurst"
    in p["rateLimit"]) || p["rateLimit"]["ingressBurst"] == null || ((type(p["rateLimit"]["ingressBurst"]) == int
    || (type(p["rateLimit"]["ingressBurst"]) == string || type(p["rateLimit"]["ingressBurst"]) == double) && string(p["rateLimit"]["ingressBurst"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["rateLimit"]["ingressBurst"]) >= 1 && int(p["rateLimit"]["ingressBurst"]) <= 4294967295) && (!("egressBurst"
    in p["rateLimit"]) || p["rateLimit"]["egressBurst"] == null || ((type(p["rateLimit"]["egressBurst"]) == int
    || (type(p["rateLimit"]["egressBurst"]) == string || type(p["rateLimit"]["egressBurst"]) == double) && string(p["rateLimit"]["egressBurst"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["rateLimit"]["egressBurst"]) >= 1 && int(p["rateLimit"]["egressBurst"]) <= 4294967295)
  expected: '{ingress: bits per second from 8k to 1P, such as 100M; egress: bits per second from 8k to 1P, such
    as 100M; ingressBurst: an integer from 1 to 4294967295; egressBurst: an integer from 1 to 4294967295}'
removeDefaultRoute:
  condition: (type(p["removeDefaultRoute"]) == bool || (type(p["removeDefaultRoute"]) == string || type(p["removeDefaultRoute"])
    == int) && string(p["removeDefaultRoute"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
reportAs:
  condition: p["reportAs"] == null || type(p["reportAs"]) == map && p["reportAs"].all(k, k in ["name", "dns"]) &&
    (!("name" in p["reportAs"]) || type(p["reportAs"]["name"]) == string) && (!("dns" in p["reportAs"]) || p["reportAs"]["dns"]
    == null || type(p["reportAs"]["dns"]) == map && p["reportAs"]["dns"].all(k, k in ["nameservers", "domain", "search",
    "options"]) && (!("nameservers" in p["reportAs"]["dns"]) || type(p["reportAs"]["dns"]["nameservers"]) == list
    && p["reportAs"]["dns"]["nameservers"].all(v0, type(v0) == string)) && (!("domain" in p["reportAs"]["dns"])
    || p["reportAs"]["dns"]["domain"] == null || type(p["reportAs"]["dns"]["domain"]) == string) && (!("search"
    in p["reportAs"]["dns"]) || type(p["reportAs"]["dns"]["search"]) == list && p["reportAs"]["dns"]["search"].all(v0,
    type(v0) == string)) && (!("options" in p["reportAs"]["dns"]) || type(p["reportAs"]["dns"]["options"]) == list
    && p["reportAs"]["dns"]["options"].all(v0, type(v0) == string)))
  expected: '{name: a string; dns: {nameservers: a list, each item a string; domain: a string; search: a list, each
    item a string; options: a list, each item a string}}'
requestedAddresses:
  binding: true
  condition: type(p["requestedAddresses"]) == list && p["requestedAddresses"].all(v0, type(v0) == string && (isIP(v0)
    || isCIDR(v0)))
  expected: a list, each item an IP address
resourceName:
  condition: p["resourceName"] == null || type(p["resourceName"]) == string
  expected: a string
routes:
  condition: 'type(p["routes"]) == list && p["routes"].all(v0, type(v0) == map && v0.all(k, k in ["destination",
    "gateway", "source", "metric", "table", "scope", "mtu", "advmss"]) && "destination" in v0 && (type(v0["destination"])
    == string && (v0["destination"].lowerAscii() == "default" || (isCIDR(v0["destination"]) ? cidr(v0["destination"])
    == cidr(v0["destination"]).masked() : isIP(v0["destination"]) && !ip(v0["destination"]).isUnspecified()))) &&
    (!("gateway" in v0) || v0["gateway"] == null || type(v0["gateway"]) == string && isIP(v0["gateway"])) && (!("source"
    in v0) || v0["source"] == null || type(v0["source"]) == string && isIP(v0["source"])) && (!("metric" in v0)
    || v0["metric"] == null || ((type(v0["metric"]) == int || (type(v0["metric"]) == string || type(v0["metric"])
    == double) && string(v0["metric"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(v0["metric"]) >= 0 && int(v0["metric"])
    <= 4294967295) && (!("table" in v0) || v0["table"] == null || ((type(v0["table"]) == int || (type(v0["table"])
    == string || type(v0["table"]) == double) && string(v0["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
    int(v0["table"]) >= 0 && int(v0["table"]) <= 4294967295) && (!("scope" in v0) || v0["scope"] == null || type(v0["scope"])
    == string && ["global", "link", "host"].exists(c, c.lowerAscii() == v0["scope"].lowerAscii())) && (!("mtu" in
    v0) || v0["mtu"] == null || ((type(v0["mtu"]) == int || (type(v0["mtu"]) == string || type(v0["mtu"]) == double)
    && string(v0["mtu"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (int(v0["mtu"]) == 0 || int(v0["mtu"]) >= 68
    && int(v0["mtu"]) <= 65536)) && (!("advmss" in v0) || v0["advmss"] == null || ((type(v0["advmss"]) == int ||
    (type(v0["advmss"]) == string || type(v0["advmss"]) == double) && string(v0["advmss"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(v0["advmss"]) >= 0 && int(v0["advmss"]) <= 65536))'
  expected: 'a list, each item {destination (required): default, a prefix without host bits, or an IP address; gateway:
    an IP address; source: an IP address; metric: an integer from 0 to 4294967295; table: an integer from 0 to 4294967295;
    scope: global or link or host; mtu: an integer from 68 to 65536; advmss: an integer from 0 to 65536}'
rules:
  condition: 'type(p["rules"]) == list && p["rules"].all(v0, type(v0) == map && v0.all(k, k in ["table", "source",
    "destination", "priority"]) && "table" in v0 && (((type(v0["table"]) == int || (type(v0["table"]) == string
    || type(v0["table"]) == double) && string(v0["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(v0["table"])
    >= 1 && int(v0["table"]) <= 4294967295) && (!("source" in v0) || v0["source"] == null || type(v0["source"])
    == string && (isCIDR(v0["source"]) ? cidr(v0["source"]) == cidr(v0["source"]).masked() : isIP(v0["source"])
    && !ip(v0["source"]).isUnspecified())) && (!("destination" in v0) || v0["destination"] == null || type(v0["destination"])
    == string && (isCIDR(v0["destination"]) ? cidr(v0["destination"]) == cidr(v0["destination"]).masked() : isIP(v0["destination"])
    && !ip(v0["destination"]).isUnspecified())) && (!("priority" in v0) || ((type(v0["priority"]) == int || (type(v0["priority"])
    == string || type(v0["priority"]) == double) && string(v0["priority"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(v0["priority"]) >= 0 && int(v0["priority"]) <= 4294967295))'
  expected: 'a list, each item {table (required): an integer from 1 to 4294967295; source: a prefix without host
    bits, or an IP address; destination: a prefix without host bits, or an IP address; priority: an integer from
    0 to 4294967295}'
sourceRouting:
  condition: (type(p["sourceRouting"]) == bool || (type(p["sourceRouting"]) == string || type(p["sourceRouting"])
    == int) && string(p["sourceRouting"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
spoofCheck:
  binding: true
  condition: p["spoofCheck"] == null || (type(p["spoofCheck"]) == bool || (type(p["spoofCheck"]) == string || type(p["spoofCheck"])
    == int) && string(p["spoofCheck"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
tlbDynamicLb:
  condition: p["tlbDynamicLb"] == null || (type(p["tlbDynamicLb"]) == bool || (type(p["tlbDynamicLb"]) == string
    || type(p["tlbDynamicLb"]) == int) && string(p["tlbDynamicLb"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
trust:
  condition: p["trust"] == null || (type(p["trust"]) == bool || (type(p["trust"]) == string || type(p["trust"])
    == int) && string(p["trust"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
  expected: true or false
txQueueLength:
  condition: p["txQueueLength"] == null || ((type(p["txQueueLength"]) == int || (type(p["txQueueLength"]) == string
    || type(p["txQueueLength"]) == double) && string(p["txQueueLength"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["txQueueLength"]) >= 0 && int(p["txQueueLength"]) <= 1000000
  expected: an integer from 0 to 1000000
upDelay:
  condition: (type(p["upDelay"]) == int || (type(p["upDelay"]) == string || type(p["upDelay"]) == double) && string(p["upDelay"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
  expected: a whole number
vlan:
  binding: true
  condition: p["vlan"] == null || ((type(p["vlan"]) == int || (type(p["vlan"]) == string || type(p["vlan"]) == double)
    && string(p["vlan"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["vlan"]) >= 0 && int(p["vlan"]) <= 4094
  expected: an integer from 0 to 4094
vlanProtocol:
  binding: true
  condition: p["vlanProtocol"] == null || type(p["vlanProtocol"]) == string && ["802.1Q", "802.1ad"].exists(c, c.lowerAscii()
    == p["vlanProtocol"].lowerAscii())
  expected: 802.1Q or 802.1ad
vlanQos:
  binding: true
  condition: p["vlanQos"] == null || (type(p["vlanQos"]) == int || (type(p["vlanQos"]) == string || type(p["vlanQos"])
    == double) && string(p["vlanQos"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
  expected: a whole number
vlanTrunk:
  binding: true
  condition: type(p["vlanTrunk"]) == list && p["vlanTrunk"].all(v0, (type(v0) == int || (type(v0) == string || type(v0)
    == double) && string(v0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) || type(v0) == string)
  expected: a list, each item a whole number or a string
vrf:
  condition: p["vrf"] == null || type(p["vrf"]) == map && p["vrf"].all(k, k in ["name", "table"]) && (!("name" in
    p["vrf"]) || (type(p["vrf"]["name"]) == string) && p["vrf"]["name"].matches("^[!-~]{1,15}$") && !p["vrf"]["name"].matches("[/:%]|^(lo|all|default|[.][.]?)$"))
    && (!("table" in p["vrf"]) || p["vrf"]["table"] == null || ((type(p["vrf"]["table"]) == int || (type(p["vrf"]["table"])
    == string || type(p["vrf"]["table"]) == double) && string(p["vrf"]["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
    && int(p["vrf"]["table"]) >= 1 && int(p["vrf"]["table"]) <= 4294967295)
  expected: '{name: an interface name of at most 15 characters, without /, : and %, and not lo; table: an integer
    from 1 to 4294967295}'
xmitHashPolicy:
  condition: p["xmitHashPolicy"] == null || type(p["xmitHashPolicy"]) == string && ["layer2", "layer3+4", "layer2+3",
    "encap2+3", "encap3+4", "vlan+srcmac"].exists(c, c.lowerAscii() == p["xmitHashPolicy"].lowerAscii())
  expected: layer2 or layer3+4 or layer2+3 or encap2+3 or encap3+4 or vlan+srcmac
