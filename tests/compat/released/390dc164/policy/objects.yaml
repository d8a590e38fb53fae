apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: b05253fd-bc90-49f8-bce0-955280c906de
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: 894f46b4-e289-4ed7-a178-ef217bc6bafe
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
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 8b8973a2-4b06-4777-8f12-d9e6e7c521db
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 90975cc1-2ef3-4f0b-a797-a00db9d94b76
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: 0b2a8852-8cae-4b6f-ac04-a42313fc3f11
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
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: c1af6f6b-ecc6-40c3-8102-910b749c3291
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
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"ea:ca:1b:42:8d:be\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"4a:80:3f:c1:9e:52\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"aa:be:f5:e4:ee:38\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-09T22:14:52Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1082'
  uid: 44a4bb12-a326-4567-9c62-06def038d8e3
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
        resourceID: net.dragoman.dev/guard=ed64f86b-8a5a-41b7-930a-e58aa2a54f0e.lan.uplink0-mv.3e4350e7-41e2-4a5f-87b3-367dae913ddb
      - health: Healthy
        resourceID: net.dragoman.dev/guard=ed64f86b-8a5a-41b7-930a-e58aa2a54f0e.wan.uplink1-mv.2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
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
    resourceClaimName: cache-nic-e6bb0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"a2:f1:20:6c:6d:13\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"ca:12:30:11:f6:48\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T22:14:52Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1072'
  uid: adcf5673-f727-4492-a64a-39ce9576c61f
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
        resourceID: net.dragoman.dev/guard=0fe01163-bd1f-427e-b3ba-b27fff4b5ea2.lan.uplink0-mv.bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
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
    resourceClaimName: db-nic-8dc33
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"9e:30:68:67:88:14\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"72:94:1f:4b:d4:a0\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T22:14:52Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1069'
  uid: 9d1fec62-809f-4337-a2c7-6e6db474bfac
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
        resourceID: net.dragoman.dev/guard=38f9e31b-bcd9-4f49-89c0-5cc4febea399.lan.uplink0-mv.f86d1479-3c45-4050-969a-03325a283b03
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
    resourceClaimName: other-nic-fbdb7
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"8e:d9:dd:1a:5c:bc\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"9a:05:26:02:b6:54\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T22:14:52Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1075'
  uid: 467d6ffd-c4c5-4501-9e78-2076575f3a87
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
        resourceID: net.dragoman.dev/guard=84b342d9-dbea-4136-a17a-032c5e9b5bfe.lan.uplink0-mv.685d91f5-e291-4d16-ac9a-bfb3c14e09e8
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
    resourceClaimName: replica-nic-2ade9
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"b2:8e:75:48:e5:26\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"ee:2f:28:18:ce:18\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"42:7c:52:4b:10:1d\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-09T22:14:52Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1078'
  uid: 0958f7c8-40bb-44d6-bd15-94b5579fdfb9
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
        resourceID: net.dragoman.dev/guard=7a4e1cca-c5c0-4070-bc05-c01eaa127b20.lan.uplink0-mv.a3ed1271-3221-4341-9a16-7187c4fcff32
      - health: Healthy
        resourceID: net.dragoman.dev/guard=7a4e1cca-c5c0-4070-bc05-c01eaa127b20.wan.uplink1-mv.5bd50ac1-961c-4d38-9423-41226be8365d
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
    resourceClaimName: web-nic-71d7e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:52Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"3e4350e7-41e2-4a5f-87b3-367dae913ddb"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-e6bb0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: 44a4bb12-a326-4567-9c62-06def038d8e3
  resourceVersion: '1066'
  uid: ed64f86b-8a5a-41b7-930a-e58aa2a54f0e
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
        shareID: 3e4350e7-41e2-4a5f-87b3-367dae913ddb
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:56Z'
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
          mac: 4a:80:3f:c1:9e:52
          mtu: 1500
          state:
            mac: 4a:80:3f:c1:9e:52
            name: upliff46-316e67
            tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-9552ebb7-823f-4aae-aeaa-b46c01c59d59
        netnsCookie: 7:4026533028
        podName: cache
        podNamespace: default
        podUID: 44a4bb12-a326-4567-9c62-06def038d8e3
        sandbox: b7ee84cc91e943d98baa71222fb20ea2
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
        mac: 4a:80:3f:c1:9e:52
        name: upliff46-316e67
        tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upliff46-316e67
        tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: 3e4350e7-41e2-4a5f-87b3-367dae913ddb
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 4a:80:3f:c1:9e:52
        master: null
        mtu: 1500
        name: upliff46-316e67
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
        identity: tag:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/lan/uplink0-mv/3e4350e7-41e2-4a5f-87b3-367dae913ddb
        link: upliff46-316e67
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:80:3f:c1:9e:52
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: 3e4350e7-41e2-4a5f-87b3-367dae913ddb
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:56Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:56Z'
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
          mac: aa:be:f5:e4:ee:38
          mtu: 1500
          state:
            mac: aa:be:f5:e4:ee:38
            name: upli21cf-bf8eb6
            tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-9552ebb7-823f-4aae-aeaa-b46c01c59d59
        netnsCookie: 7:4026533028
        podName: cache
        podNamespace: default
        podUID: 44a4bb12-a326-4567-9c62-06def038d8e3
        sandbox: b7ee84cc91e943d98baa71222fb20ea2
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
        mac: aa:be:f5:e4:ee:38
        name: upli21cf-bf8eb6
        tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli21cf-bf8eb6
        tag: macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: 2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: aa:be:f5:e4:ee:38
        master: null
        mtu: 1500
        name: upli21cf-bf8eb6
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
        identity: tag:macvlan-47cdc9e9/ed64f86b-8a5a-41b7-930a-e58aa2a54f0e/wan/uplink1-mv/2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
        link: upli21cf-bf8eb6
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: aa:be:f5:e4:ee:38
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 2bbfcb40-d9ce-4f46-933a-80ef60b4dbb7
  reservedFor:
  - name: cache
    resource: pods
    uid: 44a4bb12-a326-4567-9c62-06def038d8e3
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:52Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"bc9b3357-6968-4c08-bb05-0c8af0f2ba1c"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-8dc33
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: adcf5673-f727-4492-a64a-39ce9576c61f
  resourceVersion: '1059'
  uid: 0fe01163-bd1f-427e-b3ba-b27fff4b5ea2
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
        shareID: bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:54Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:54Z'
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
          mac: ca:12:30:11:f6:48
          mtu: 1500
          state:
            mac: ca:12:30:11:f6:48
            name: upli0a0b-f607b7
            tag: macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-b535520d-0c45-42ee-807c-c44b2891a664
        netnsCookie: 7:4026532837
        podName: db
        podNamespace: default
        podUID: adcf5673-f727-4492-a64a-39ce9576c61f
        sandbox: 0dd41dcf9d72452992daa950412a7121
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
        mac: ca:12:30:11:f6:48
        name: upli0a0b-f607b7
        tag: macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli0a0b-f607b7
        tag: macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: ca:12:30:11:f6:48
        master: null
        mtu: 1500
        name: upli0a0b-f607b7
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
        identity: tag:macvlan-47cdc9e9/0fe01163-bd1f-427e-b3ba-b27fff4b5ea2/lan/uplink0-mv/bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
        link: upli0a0b-f607b7
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ca:12:30:11:f6:48
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: bc9b3357-6968-4c08-bb05-0c8af0f2ba1c
  reservedFor:
  - name: db
    resource: pods
    uid: adcf5673-f727-4492-a64a-39ce9576c61f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:52Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f86d1479-3c45-4050-969a-03325a283b03"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-fbdb7
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: 9d1fec62-809f-4337-a2c7-6e6db474bfac
  resourceVersion: '1056'
  uid: 38f9e31b-bcd9-4f49-89c0-5cc4febea399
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
        shareID: f86d1479-3c45-4050-969a-03325a283b03
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:54Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:54Z'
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
          mac: 72:94:1f:4b:d4:a0
          mtu: 1500
          state:
            mac: 72:94:1f:4b:d4:a0
            name: upliea25-37fef1
            tag: macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-379d0291-fc4c-4be2-a853-5b49c98319ac
        netnsCookie: 7:4026532900
        podName: other
        podNamespace: default
        podUID: 9d1fec62-809f-4337-a2c7-6e6db474bfac
        sandbox: 3ef20339c96542ebbd784a1d216994bb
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
        mac: 72:94:1f:4b:d4:a0
        name: upliea25-37fef1
        tag: macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upliea25-37fef1
        tag: macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: f86d1479-3c45-4050-969a-03325a283b03
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 72:94:1f:4b:d4:a0
        master: null
        mtu: 1500
        name: upliea25-37fef1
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
        identity: tag:macvlan-47cdc9e9/38f9e31b-bcd9-4f49-89c0-5cc4febea399/lan/uplink0-mv/f86d1479-3c45-4050-969a-03325a283b03
        link: upliea25-37fef1
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 72:94:1f:4b:d4:a0
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: f86d1479-3c45-4050-969a-03325a283b03
  reservedFor:
  - name: other
    resource: pods
    uid: 9d1fec62-809f-4337-a2c7-6e6db474bfac
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:52Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"685d91f5-e291-4d16-ac9a-bfb3c14e09e8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-2ade9
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: 467d6ffd-c4c5-4501-9e78-2076575f3a87
  resourceVersion: '1055'
  uid: 84b342d9-dbea-4136-a17a-032c5e9b5bfe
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
        shareID: 685d91f5-e291-4d16-ac9a-bfb3c14e09e8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:54Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:54Z'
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
          mac: 9a:05:26:02:b6:54
          mtu: 1500
          state:
            mac: 9a:05:26:02:b6:54
            name: uplif0da-6a9298
            tag: macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-af1bf6be-46e8-411d-8366-59fb78f91041
        netnsCookie: 7:4026532772
        podName: replica
        podNamespace: default
        podUID: 467d6ffd-c4c5-4501-9e78-2076575f3a87
        sandbox: f29be9a04ba7408bb3936d5d95bb4980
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
        mac: 9a:05:26:02:b6:54
        name: uplif0da-6a9298
        tag: macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplif0da-6a9298
        tag: macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: 685d91f5-e291-4d16-ac9a-bfb3c14e09e8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 9a:05:26:02:b6:54
        master: null
        mtu: 1500
        name: uplif0da-6a9298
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
        identity: tag:macvlan-47cdc9e9/84b342d9-dbea-4136-a17a-032c5e9b5bfe/lan/uplink0-mv/685d91f5-e291-4d16-ac9a-bfb3c14e09e8
        link: uplif0da-6a9298
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9a:05:26:02:b6:54
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: 685d91f5-e291-4d16-ac9a-bfb3c14e09e8
  reservedFor:
  - name: replica
    resource: pods
    uid: 467d6ffd-c4c5-4501-9e78-2076575f3a87
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:14:52Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"a3ed1271-3221-4341-9a16-7187c4fcff32"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"5bd50ac1-961c-4d38-9423-41226be8365d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-71d7e
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: 0958f7c8-40bb-44d6-bd15-94b5579fdfb9
  resourceVersion: '1061'
  uid: 7a4e1cca-c5c0-4070-bc05-c01eaa127b20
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
        shareID: a3ed1271-3221-4341-9a16-7187c4fcff32
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 5bd50ac1-961c-4d38-9423-41226be8365d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:54Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:54Z'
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
          mac: ee:2f:28:18:ce:18
          mtu: 1500
          state:
            mac: ee:2f:28:18:ce:18
            name: upli2281-c5081f
            tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-e5e00492-e454-4fda-93aa-23f75c1a2a6e
        netnsCookie: 7:4026532965
        podName: web
        podNamespace: default
        podUID: 0958f7c8-40bb-44d6-bd15-94b5579fdfb9
        sandbox: c18779a3bb314db89bedc651009c7c61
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
        mac: ee:2f:28:18:ce:18
        name: upli2281-c5081f
        tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli2281-c5081f
        tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: a3ed1271-3221-4341-9a16-7187c4fcff32
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: ee:2f:28:18:ce:18
        master: null
        mtu: 1500
        name: upli2281-c5081f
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
        identity: tag:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/lan/uplink0-mv/a3ed1271-3221-4341-9a16-7187c4fcff32
        link: upli2281-c5081f
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ee:2f:28:18:ce:18
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: a3ed1271-3221-4341-9a16-7187c4fcff32
  - conditions:
    - lastTransitionTime: '2027-01-09T22:14:54Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:14:54Z'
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
          mac: 42:7c:52:4b:10:1d
          mtu: 1500
          state:
            mac: 42:7c:52:4b:10:1d
            name: upli4fa4-77360b
            tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-qcurpxg7/netns/cni-e5e00492-e454-4fda-93aa-23f75c1a2a6e
        netnsCookie: 7:4026532965
        podName: web
        podNamespace: default
        podUID: 0958f7c8-40bb-44d6-bd15-94b5579fdfb9
        sandbox: c18779a3bb314db89bedc651009c7c61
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
        mac: 42:7c:52:4b:10:1d
        name: upli4fa4-77360b
        tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli4fa4-77360b
        tag: macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: 5bd50ac1-961c-4d38-9423-41226be8365d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 42:7c:52:4b:10:1d
        master: null
        mtu: 1500
        name: upli4fa4-77360b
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
        identity: tag:macvlan-47cdc9e9/7a4e1cca-c5c0-4070-bc05-c01eaa127b20/wan/uplink1-mv/5bd50ac1-961c-4d38-9423-41226be8365d
        link: upli4fa4-77360b
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 42:7c:52:4b:10:1d
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: 5bd50ac1-961c-4d38-9423-41226be8365d
  reservedFor:
  - name: web
    resource: pods
    uid: 0958f7c8-40bb-44d6-bd15-94b5579fdfb9
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: b62a91b3-235a-46c7-a9df-ab5f7c7f4649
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
  creationTimestamp: '2027-01-09T22:14:49Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: 3b0c63c5-40b7-46a5-88b5-d2343710c43b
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
  creationTimestamp: '2027-01-09T22:14:50Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1062'
  uid: 64acb47c-4197-48bb-bc03-0460b6917aa9
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-09T22:14:50Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1064'
  uid: 93cb8679-89ed-4d21-a820-b1c88d5ece77
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-09T22:14:50Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1063'
  uid: 1772f8d9-4d2b-4474-a2c3-7aa968d39e74
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
