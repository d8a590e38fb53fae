apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: b365ac80-dd32-4a8e-958a-06ae9441bf6b
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: ff4aa55c-2821-42a7-bf58-0874da7135d5
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        reportAs:
          name: default/admin
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].parentIfName
        == "uplink0"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 5f4a890e-d5d9-4124-9434-e2d5f16756ed
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 0c5a6bee-d33f-4588-b14a-871969c884ba
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: a9231229-3952-4644-8a1a-9b734c57dc4f
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        reportAs:
          name: default/lan
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].parentIfName
        == "uplink0"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: 11e45321-ccaa-4490-a67a-913911766133
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        reportAs:
          name: infra/wan
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].parentIfName
        == "uplink1"
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"9a:dc:e7:17:f1:df\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"2e:90:9a:f8:f6:06\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"16:cd:61:23:36:de\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1071'
  uid: 6558386a-f224-4f02-bc4c-df79adf827a5
spec:
  containers:
  - image: any
    name: app
    ports: []
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: cache
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e.lan.uplink0-mv.a6282ac5-fe02-4263-9c2e-1dc4178494a1
      - health: Healthy
        resourceID: net.dragoman.dev/guard=8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e.wan.uplink1-mv.2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: cache-nic-a67bf
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"be:82:c8:19:12:7b\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"2e:fe:6f:76:b9:35\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1067'
  uid: cf70925b-99a7-4153-a0a8-f5b838edaacd
spec:
  containers:
  - image: any
    name: app
    ports:
    - containerPort: 5432
      name: sql
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: db
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=199054de-207f-4069-8abe-39bca31f5fd2.lan.uplink0-mv.3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: db-nic-4c2e0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"9e:fe:cc:59:9c:23\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"6e:d0:7f:e5:b9:f5\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1061'
  uid: c575ed2e-cdbb-4847-93f3-b88e570a87c7
spec:
  containers:
  - image: any
    name: app
    ports: []
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: other
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=34cec560-683d-48e4-a27d-b0f6eeb5b9ae.lan.uplink0-mv.fbb1e557-febd-4b0f-b356-9dbe2fedefb8
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: other-nic-3fafb
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"1e:d8:cf:e7:21:37\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"f2:06:10:8f:c2:40\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1064'
  uid: 866846c1-304e-401b-8f35-d9485e928f41
spec:
  containers:
  - image: any
    name: app
    ports:
    - containerPort: 5432
      name: sql
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: replica
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=d53351b6-0276-4fa6-818f-90ce4639eb54.lan.uplink0-mv.d755b402-6cac-4801-ae05-0bb77768e263
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.5
  podIPs:
  - ip: 10.244.0.5
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: replica-nic-6dcaf
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"52:37:ab:42:29:7d\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"fe:3e:54:cb:12:6b\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"86:1c:16:a2:01:a9\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1074'
  uid: 9b35f4e1-0d69-4ed6-9ad5-c701c1baff4d
spec:
  containers:
  - image: any
    name: app
    ports:
    - containerPort: 8080
      name: api
    resources:
      claims:
      - name: nic
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: web
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=39e4e574-5252-4cc2-bc7e-5e384349c687.lan.uplink0-mv.32266395-6064-4595-b432-b16867d4354d
      - health: Healthy
        resourceID: net.dragoman.dev/guard=39e4e574-5252-4cc2-bc7e-5e384349c687.wan.uplink1-mv.30021725-fffa-47c7-9038-944aec59df3a
    name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  resourceClaimStatuses:
  - name: nic
    resourceClaimName: web-nic-72841
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:55Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"a6282ac5-fe02-4263-9c2e-1dc4178494a1"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-a67bf
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: 6558386a-f224-4f02-bc4c-df79adf827a5
  resourceVersion: '1057'
  uid: 8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.30/24
          - 2001:db8:1::1e/64
          podIfName: lan
      requests:
      - lan
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 198.51.100.30/24
          - 2001:db8:2::1e/64
          podIfName: wan
      requests:
      - wan
    requests:
    - exactly:
        deviceClassName: lan
      name: lan
    - exactly:
        deviceClassName: wan
      name: wan
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: default/lan
        requests:
        - lan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: infra/wan
        requests:
        - wan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.30/24
            - 2001:db8:1::1e/64
            podIfName: lan
        requests:
        - lan
        source: FromClaim
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.51.100.30/24
            - 2001:db8:2::1e/64
            podIfName: wan
        requests:
        - wan
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: lan
        shareID: a6282ac5-fe02-4263-9c2e-1dc4178494a1
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: attached to pod default/cache
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: b29fda2d798d2bed20df249625b08cc5
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.30/24
          - 2001:db8:1::1e/64
          mac: 2e:90:9a:f8:f6:06
          state:
            name: upli0162-877a93
            tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-a575b117-4a04-478d-8e4f-a7309a1faef5
        netnsCookie: 7:4026532572
        podName: cache
        podNamespace: default
        podUID: 6558386a-f224-4f02-bc4c-df79adf827a5
        sandbox: 0c615bc4c6ab47bba60f4162648dc2b8
      config:
        addresses:
        - 192.0.2.30/24
        - 2001:db8:1::1e/64
        podIfName: lan
        reportAs:
          name: default/lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli0162-877a93
        tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli0162-877a93
        tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: a6282ac5-fe02-4263-9c2e-1dc4178494a1
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 2e:90:9a:f8:f6:06
        master: null
        mtu: 1500
        name: upli0162-877a93
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/lan/uplink0-mv/a6282ac5-fe02-4263-9c2e-1dc4178494a1
        link: upli0162-877a93
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2e:90:9a:f8:f6:06
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: a6282ac5-fe02-4263-9c2e-1dc4178494a1
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: attached to pod default/cache
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink1-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink1
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: b29fda2d798d2bed20df249625b08cc5
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: wan
          ips:
          - 198.51.100.30/24
          - 2001:db8:2::1e/64
          mac: 16:cd:61:23:36:de
          state:
            name: upli6f73-cad497
            tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-a575b117-4a04-478d-8e4f-a7309a1faef5
        netnsCookie: 7:4026532572
        podName: cache
        podNamespace: default
        podUID: 6558386a-f224-4f02-bc4c-df79adf827a5
        sandbox: 0c615bc4c6ab47bba60f4162648dc2b8
      config:
        addresses:
        - 198.51.100.30/24
        - 2001:db8:2::1e/64
        podIfName: wan
        reportAs:
          name: infra/wan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink1
      device:
        name: upli6f73-cad497
        tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli6f73-cad497
        tag: macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 16:cd:61:23:36:de
        master: null
        mtu: 1500
        name: upli6f73-cad497
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/8c1250fc-bed5-4c5b-afd4-4ca13b46cb5e/wan/uplink1-mv/2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
        link: upli6f73-cad497
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 16:cd:61:23:36:de
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 2e75dd0f-eea2-4088-8f6e-f71bbbd8d32c
  reservedFor:
  - name: cache
    resource: pods
    uid: 6558386a-f224-4f02-bc4c-df79adf827a5
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:55Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-4c2e0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: cf70925b-99a7-4153-a0a8-f5b838edaacd
  resourceVersion: '1055'
  uid: 199054de-207f-4069-8abe-39bca31f5fd2
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.10/24
          - 2001:db8:1::a/64
          podIfName: lan
      requests:
      - lan
    requests:
    - exactly:
        deviceClassName: lan
      name: lan
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: default/lan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.10/24
            - 2001:db8:1::a/64
            podIfName: lan
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: lan
        shareID: 3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:55Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:55Z'
      message: attached to pod default/db
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: 52da195b4c11134c34cddfb494c9aefa
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.10/24
          - 2001:db8:1::a/64
          mac: 2e:fe:6f:76:b9:35
          state:
            name: upli949e-df14c7
            tag: macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-be8a9a8f-d087-4cd8-acd4-097e8b2ded06
        netnsCookie: 7:4026532505
        podName: db
        podNamespace: default
        podUID: cf70925b-99a7-4153-a0a8-f5b838edaacd
        sandbox: ba06936e9f074a678ec4e2ce7ed3830f
      config:
        addresses:
        - 192.0.2.10/24
        - 2001:db8:1::a/64
        podIfName: lan
        reportAs:
          name: default/lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli949e-df14c7
        tag: macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli949e-df14c7
        tag: macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 2e:fe:6f:76:b9:35
        master: null
        mtu: 1500
        name: upli949e-df14c7
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/199054de-207f-4069-8abe-39bca31f5fd2/lan/uplink0-mv/3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
        link: upli949e-df14c7
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 2e:fe:6f:76:b9:35
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: 3f5f49a3-b9e1-4349-b2d1-d4c8fbe287b2
  reservedFor:
  - name: db
    resource: pods
    uid: cf70925b-99a7-4153-a0a8-f5b838edaacd
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:55Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"fbb1e557-febd-4b0f-b356-9dbe2fedefb8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-3fafb
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: c575ed2e-cdbb-4847-93f3-b88e570a87c7
  resourceVersion: '1053'
  uid: 34cec560-683d-48e4-a27d-b0f6eeb5b9ae
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.40/24
          - 2001:db8:1::28/64
          podIfName: lan
      requests:
      - lan
    requests:
    - exactly:
        deviceClassName: lan
      name: lan
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: default/lan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.40/24
            - 2001:db8:1::28/64
            podIfName: lan
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: lan
        shareID: fbb1e557-febd-4b0f-b356-9dbe2fedefb8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:55Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:55Z'
      message: attached to pod default/other
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: 35be679d220c2082e5af1c809298fdb6
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.40/24
          - 2001:db8:1::28/64
          mac: 6e:d0:7f:e5:b9:f5
          state:
            name: upli5873-14df22
            tag: macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-a87411f3-574b-463e-b3b5-9105dcdc929c
        netnsCookie: 7:4026532441
        podName: other
        podNamespace: default
        podUID: c575ed2e-cdbb-4847-93f3-b88e570a87c7
        sandbox: 47217934ea4e463fbf345bec7a77b500
      config:
        addresses:
        - 192.0.2.40/24
        - 2001:db8:1::28/64
        podIfName: lan
        reportAs:
          name: default/lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli5873-14df22
        tag: macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5873-14df22
        tag: macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: fbb1e557-febd-4b0f-b356-9dbe2fedefb8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 6e:d0:7f:e5:b9:f5
        master: null
        mtu: 1500
        name: upli5873-14df22
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/34cec560-683d-48e4-a27d-b0f6eeb5b9ae/lan/uplink0-mv/fbb1e557-febd-4b0f-b356-9dbe2fedefb8
        link: upli5873-14df22
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6e:d0:7f:e5:b9:f5
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: fbb1e557-febd-4b0f-b356-9dbe2fedefb8
  reservedFor:
  - name: other
    resource: pods
    uid: c575ed2e-cdbb-4847-93f3-b88e570a87c7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:55Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"d755b402-6cac-4801-ae05-0bb77768e263"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-6dcaf
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: 866846c1-304e-401b-8f35-d9485e928f41
  resourceVersion: '1075'
  uid: d53351b6-0276-4fa6-818f-90ce4639eb54
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.11/24
          - 2001:db8:1::b/64
          podIfName: lan
      requests:
      - lan
    requests:
    - exactly:
        deviceClassName: lan
      name: lan
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: default/lan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.11/24
            - 2001:db8:1::b/64
            podIfName: lan
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: lan
        shareID: d755b402-6cac-4801-ae05-0bb77768e263
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: attached to pod default/replica
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: c401e0018a79d623c1c02b125c369550
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.11/24
          - 2001:db8:1::b/64
          mac: f2:06:10:8f:c2:40
          state:
            name: uplicfe6-ee40c2
            tag: macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-695153ed-0eab-4dd3-9913-8366d0b4a0ee
        netnsCookie: 7:4026532637
        podName: replica
        podNamespace: default
        podUID: 866846c1-304e-401b-8f35-d9485e928f41
        sandbox: 2c620bf972854a4aa3b6b8451e66dc82
      config:
        addresses:
        - 192.0.2.11/24
        - 2001:db8:1::b/64
        podIfName: lan
        reportAs:
          name: default/lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: uplicfe6-ee40c2
        tag: macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplicfe6-ee40c2
        tag: macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: d755b402-6cac-4801-ae05-0bb77768e263
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: f2:06:10:8f:c2:40
        master: null
        mtu: 1500
        name: uplicfe6-ee40c2
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/d53351b6-0276-4fa6-818f-90ce4639eb54/lan/uplink0-mv/d755b402-6cac-4801-ae05-0bb77768e263
        link: uplicfe6-ee40c2
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: f2:06:10:8f:c2:40
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: d755b402-6cac-4801-ae05-0bb77768e263
  reservedFor:
  - name: replica
    resource: pods
    uid: 866846c1-304e-401b-8f35-d9485e928f41
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:55Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"32266395-6064-4595-b432-b16867d4354d"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"30021725-fffa-47c7-9038-944aec59df3a"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-72841
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: 9b35f4e1-0d69-4ed6-9ad5-c701c1baff4d
  resourceVersion: '1076'
  uid: 39e4e574-5252-4cc2-bc7e-5e384349c687
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.20/24
          - 2001:db8:1::14/64
          podIfName: lan
      requests:
      - lan
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 198.51.100.20/24
          - 2001:db8:2::14/64
          podIfName: wan
      requests:
      - wan
    requests:
    - exactly:
        deviceClassName: lan
      name: lan
    - exactly:
        deviceClassName: wan
      name: wan
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: default/lan
        requests:
        - lan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            reportAs:
              name: infra/wan
        requests:
        - wan
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.20/24
            - 2001:db8:1::14/64
            podIfName: lan
        requests:
        - lan
        source: FromClaim
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 198.51.100.20/24
            - 2001:db8:2::14/64
            podIfName: wan
        requests:
        - wan
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: lan
        shareID: 32266395-6064-4595-b432-b16867d4354d
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 30021725-fffa-47c7-9038-944aec59df3a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: attached to pod default/web
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink0-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink0
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: 4decdbb97cdbaf4e09e261296d2814d1
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.20/24
          - 2001:db8:1::14/64
          mac: fe:3e:54:cb:12:6b
          state:
            name: upli2717-9135fd
            tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-b47104b5-a414-439e-9888-07b032175f70
        netnsCookie: 7:4026532437
        podName: web
        podNamespace: default
        podUID: 9b35f4e1-0d69-4ed6-9ad5-c701c1baff4d
        sandbox: c099c646599a488ebdba019a64296707
      config:
        addresses:
        - 192.0.2.20/24
        - 2001:db8:1::14/64
        podIfName: lan
        reportAs:
          name: default/lan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        name: upli2717-9135fd
        tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli2717-9135fd
        tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 32266395-6064-4595-b432-b16867d4354d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: fe:3e:54:cb:12:6b
        master: null
        mtu: 1500
        name: upli2717-9135fd
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/lan/uplink0-mv/32266395-6064-4595-b432-b16867d4354d
        link: upli2717-9135fd
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fe:3e:54:cb:12:6b
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: 32266395-6064-4595-b432-b16867d4354d
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:56Z'
      message: attached to pod default/web
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          ifName:
            string: uplink1-mv
          mode:
            string: bridge
          parentIfName:
            string: uplink1
          parentMtu:
            int: 1500
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      allocationDigest: 4decdbb97cdbaf4e09e261296d2814d1
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: wan
          ips:
          - 198.51.100.20/24
          - 2001:db8:2::14/64
          mac: 86:1c:16:a2:01:a9
          state:
            name: upli253a-3dfb4f
            tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-d0yk69x6/netns/cni-b47104b5-a414-439e-9888-07b032175f70
        netnsCookie: 7:4026532437
        podName: web
        podNamespace: default
        podUID: 9b35f4e1-0d69-4ed6-9ad5-c701c1baff4d
        sandbox: c099c646599a488ebdba019a64296707
      config:
        addresses:
        - 198.51.100.20/24
        - 2001:db8:2::14/64
        podIfName: wan
        reportAs:
          name: infra/wan
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink1
      device:
        name: upli253a-3dfb4f
        tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli253a-3dfb4f
        tag: macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 30021725-fffa-47c7-9038-944aec59df3a
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 86:1c:16:a2:01:a9
        master: null
        mtu: 1500
        name: upli253a-3dfb4f
        neighbours: []
        offload_sizes:
          gro_ipv4_max_size: 65536
          gro_max_size: 65536
          gso_ipv4_max_size: 65536
          gso_max_size: 65536
        programs: []
        proto_down: 0
        queue_length: 1000
        routes: []
        rules: []
        sysctls: {}
        up: false
        version: 1
      target:
        identity: tag:macvlan-47cdc9e9/39e4e574-5252-4cc2-bc7e-5e384349c687/wan/uplink1-mv/30021725-fffa-47c7-9038-944aec59df3a
        link: upli253a-3dfb4f
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 86:1c:16:a2:01:a9
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: 30021725-fffa-47c7-9038-944aec59df3a
  reservedFor:
  - name: web
    resource: pods
    uid: 9b35f4e1-0d69-4ed6-9ad5-c701c1baff4d
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: 84f22286-c1e0-499b-b111-aa0756cf7b6f
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          team: shop
      podSelector:
        matchLabels:
          app: web
  podSelector:
    matchLabels:
      app: cache
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: lan
  creationTimestamp: '2027-01-05T06:04:54Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: f16eeacb-ef76-4a99-ae09-65d120f8116c
spec:
  egress:
  - ports:
    - port: api
    to:
    - podSelector:
        matchLabels:
          app: web
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
    ports:
    - port: 80
  - from:
    - ipBlock:
        cidr: 192.0.2.0/24
        except:
        - 192.0.2.128/25
    - ipBlock:
        cidr: 2001:db8:1::/64
        except:
        - 2001:db8:1::80/121
    ports:
    - port: sql
    - endPort: 7010
      port: 7000
      protocol: UDP
  podSelector:
    matchLabels:
      app: db
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1078'
  uid: fc806bcf-7f93-47c9-b43e-8d6f4ed49f94
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1079'
  uid: 75354749-edd5-4115-9011-0471564a2403
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-05T06:04:55Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1077'
  uid: ca295536-055b-4da6-a41b-b0f6bd01dd48
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
