apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1007'
  uid: e8eadd8c-223b-4713-b9ed-134406bff416
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 6ef2ba7e-7f47-44f5-b5ab-a0ad5e2c7fff
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: f05666b9-b694-4169-8c53-41f81988a2e7
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: 27740495-1d39-4781-8874-19d2a2914003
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
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: b0aa70c7-5b51-43f5-86a2-49b3d622d922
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
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"5a:eb:f2:13:60:4b\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"aa:ee:24:34:42:b2\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"02:55:23:21:35:41\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2026-12-30T10:58:05Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1068'
  uid: cd2a5d61-0599-48b2-a3f8-a1cece8b8fe5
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
        resourceID: net.dragoman.dev/device=eb71e6df-0bd1-430c-9e9d-68bf42ad16e4.lan.uplink0-mv.998238f3-b40f-4910-be4a-8b10c0c7afa4
      - health: Healthy
        resourceID: net.dragoman.dev/device=eb71e6df-0bd1-430c-9e9d-68bf42ad16e4.wan.uplink1-mv.5432206b-a051-40b1-92a0-dd49005d96a3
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
    resourceClaimName: cache-nic-23889
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"36:46:c6:ed:a3:5a\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"c6:66:54:f6:e7:c1\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2026-12-30T10:58:05Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1074'
  uid: 07bb5c08-588f-42b3-bdc3-b78e3643979e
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
        resourceID: net.dragoman.dev/device=b8e1a7cd-6275-477b-b09a-a0d2d3e04537.lan.uplink0-mv.47056581-2ab2-477d-b2b6-c0a1e2020874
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
    resourceClaimName: db-nic-4fe0c
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"06:42:75:b2:71:62\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"fa:0e:11:9b:a4:04\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2026-12-30T10:58:05Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1064'
  uid: 7b35cd33-6750-41ae-944b-3656da4aca5b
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
        resourceID: net.dragoman.dev/device=d3ff7c77-5223-4602-ab43-dca4583347e8.lan.uplink0-mv.e66cfd23-a504-4710-9e94-aafbbc242a87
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
    resourceClaimName: other-nic-a4d02
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"2e:af:d3:8d:d5:c3\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"4a:8c:1b:75:d9:ce\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2026-12-30T10:58:05Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1071'
  uid: fca70f75-27a8-472f-af19-c8417a86b11b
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
        resourceID: net.dragoman.dev/device=b9f0a092-bb67-4c50-b66c-a28d3a27462f.lan.uplink0-mv.1ed06bac-bdac-4bb3-a6ac-700f2089b728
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
    resourceClaimName: replica-nic-0405a
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"9a:81:12:87:02:03\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"d2:95:2e:a4:2a:7f\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"8a:f4:1e:9f:db:f2\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2026-12-30T10:58:05Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1077'
  uid: 210f7e53-e5f3-4b9e-87f9-dd9a1b0efc81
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
        resourceID: net.dragoman.dev/device=b378d43b-74dd-4b6f-9dc9-ea5944bea869.lan.uplink0-mv.d053f04d-6baa-4e52-87a4-18b528d3094d
      - health: Healthy
        resourceID: net.dragoman.dev/device=b378d43b-74dd-4b6f-9dc9-ea5944bea869.wan.uplink1-mv.3b818ea4-8d85-4ac2-9687-90fb485e02ce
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
    resourceClaimName: web-nic-88ea0
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T10:58:05Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"998238f3-b40f-4910-be4a-8b10c0c7afa4"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"5432206b-a051-40b1-92a0-dd49005d96a3"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-23889
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: cd2a5d61-0599-48b2-a3f8-a1cece8b8fe5
  resourceVersion: '1054'
  uid: eb71e6df-0bd1-430c-9e9d-68bf42ad16e4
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
        shareID: 998238f3-b40f-4910-be4a-8b10c0c7afa4
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 5432206b-a051-40b1-92a0-dd49005d96a3
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: lan
          ips:
          - 192.0.2.30/24
          - 2001:db8:1::1e/64
          mac: aa:ee:24:34:42:b2
          state:
            name: uplid517-e0b9b2
            tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-bf275915-3ce5-4180-9b8d-760a50eddaa2
        netnsCookie: 7:4026532379
        podName: cache
        podNamespace: default
        podUID: cd2a5d61-0599-48b2-a3f8-a1cece8b8fe5
        sandbox: 2d124ca802304d8ca65e4d6a1579203e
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
        name: uplid517-e0b9b2
        tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid517-e0b9b2
        tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: 998238f3-b40f-4910-be4a-8b10c0c7afa4
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: aa:ee:24:34:42:b2
        master: null
        mtu: 1500
        name: uplid517-e0b9b2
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
        identity: tag:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/lan/uplink0-mv/998238f3-b40f-4910-be4a-8b10c0c7afa4
        link: uplid517-e0b9b2
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: aa:ee:24:34:42:b2
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: 998238f3-b40f-4910-be4a-8b10c0c7afa4
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: wan
          ips:
          - 198.51.100.30/24
          - 2001:db8:2::1e/64
          mac: 02:55:23:21:35:41
          state:
            name: uplibd16-ea2d04
            tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-bf275915-3ce5-4180-9b8d-760a50eddaa2
        netnsCookie: 7:4026532379
        podName: cache
        podNamespace: default
        podUID: cd2a5d61-0599-48b2-a3f8-a1cece8b8fe5
        sandbox: 2d124ca802304d8ca65e4d6a1579203e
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
        name: uplibd16-ea2d04
        tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: uplibd16-ea2d04
        tag: macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: 5432206b-a051-40b1-92a0-dd49005d96a3
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: 02:55:23:21:35:41
        master: null
        mtu: 1500
        name: uplibd16-ea2d04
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
        identity: tag:macvlan-47cdc9e9/eb71e6df-0bd1-430c-9e9d-68bf42ad16e4/wan/uplink1-mv/5432206b-a051-40b1-92a0-dd49005d96a3
        link: uplibd16-ea2d04
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:55:23:21:35:41
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 5432206b-a051-40b1-92a0-dd49005d96a3
  reservedFor:
  - name: cache
    resource: pods
    uid: cd2a5d61-0599-48b2-a3f8-a1cece8b8fe5
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T10:58:05Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"47056581-2ab2-477d-b2b6-c0a1e2020874"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-4fe0c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: 07bb5c08-588f-42b3-bdc3-b78e3643979e
  resourceVersion: '1056'
  uid: b8e1a7cd-6275-477b-b09a-a0d2d3e04537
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
        shareID: 47056581-2ab2-477d-b2b6-c0a1e2020874
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: lan
          ips:
          - 192.0.2.10/24
          - 2001:db8:1::a/64
          mac: c6:66:54:f6:e7:c1
          state:
            name: upli327c-06ac3f
            tag: macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-3f151d47-c9ce-4828-abb8-773100d9219a
        netnsCookie: 7:4026532442
        podName: db
        podNamespace: default
        podUID: 07bb5c08-588f-42b3-bdc3-b78e3643979e
        sandbox: 57ac794af3c8416d8c57b733e2eafb1f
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
        name: upli327c-06ac3f
        tag: macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli327c-06ac3f
        tag: macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: 47056581-2ab2-477d-b2b6-c0a1e2020874
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: c6:66:54:f6:e7:c1
        master: null
        mtu: 1500
        name: upli327c-06ac3f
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
        identity: tag:macvlan-47cdc9e9/b8e1a7cd-6275-477b-b09a-a0d2d3e04537/lan/uplink0-mv/47056581-2ab2-477d-b2b6-c0a1e2020874
        link: upli327c-06ac3f
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:66:54:f6:e7:c1
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: 47056581-2ab2-477d-b2b6-c0a1e2020874
  reservedFor:
  - name: db
    resource: pods
    uid: 07bb5c08-588f-42b3-bdc3-b78e3643979e
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T10:58:05Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"e66cfd23-a504-4710-9e94-aafbbc242a87"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-a4d02
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: 7b35cd33-6750-41ae-944b-3656da4aca5b
  resourceVersion: '1058'
  uid: d3ff7c77-5223-4602-ab43-dca4583347e8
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
        shareID: e66cfd23-a504-4710-9e94-aafbbc242a87
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: lan
          ips:
          - 192.0.2.40/24
          - 2001:db8:1::28/64
          mac: fa:0e:11:9b:a4:04
          state:
            name: uplid01b-32ed5a
            tag: macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-330a3119-1ef9-4ef5-9ed5-3527b6af67a4
        netnsCookie: 7:4026532509
        podName: other
        podNamespace: default
        podUID: 7b35cd33-6750-41ae-944b-3656da4aca5b
        sandbox: 6d67d72c5652465aa972da0366747a51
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
        name: uplid01b-32ed5a
        tag: macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid01b-32ed5a
        tag: macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: e66cfd23-a504-4710-9e94-aafbbc242a87
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: fa:0e:11:9b:a4:04
        master: null
        mtu: 1500
        name: uplid01b-32ed5a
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
        identity: tag:macvlan-47cdc9e9/d3ff7c77-5223-4602-ab43-dca4583347e8/lan/uplink0-mv/e66cfd23-a504-4710-9e94-aafbbc242a87
        link: uplid01b-32ed5a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fa:0e:11:9b:a4:04
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: e66cfd23-a504-4710-9e94-aafbbc242a87
  reservedFor:
  - name: other
    resource: pods
    uid: 7b35cd33-6750-41ae-944b-3656da4aca5b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T10:58:05Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1ed06bac-bdac-4bb3-a6ac-700f2089b728"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-0405a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: fca70f75-27a8-472f-af19-c8417a86b11b
  resourceVersion: '1061'
  uid: b9f0a092-bb67-4c50-b66c-a28d3a27462f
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
        shareID: 1ed06bac-bdac-4bb3-a6ac-700f2089b728
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: lan
          ips:
          - 192.0.2.11/24
          - 2001:db8:1::b/64
          mac: 4a:8c:1b:75:d9:ce
          state:
            name: upli6e7b-b01a8e
            tag: macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-d5084b79-371f-4667-9406-ee6b9b4ad683
        netnsCookie: 7:4026532572
        podName: replica
        podNamespace: default
        podUID: fca70f75-27a8-472f-af19-c8417a86b11b
        sandbox: a3d8a7601ad4428ba5613b8b28f38b1d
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
        name: upli6e7b-b01a8e
        tag: macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli6e7b-b01a8e
        tag: macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: 1ed06bac-bdac-4bb3-a6ac-700f2089b728
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 4a:8c:1b:75:d9:ce
        master: null
        mtu: 1500
        name: upli6e7b-b01a8e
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
        identity: tag:macvlan-47cdc9e9/b9f0a092-bb67-4c50-b66c-a28d3a27462f/lan/uplink0-mv/1ed06bac-bdac-4bb3-a6ac-700f2089b728
        link: upli6e7b-b01a8e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:8c:1b:75:d9:ce
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: 1ed06bac-bdac-4bb3-a6ac-700f2089b728
  reservedFor:
  - name: replica
    resource: pods
    uid: fca70f75-27a8-472f-af19-c8417a86b11b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2026-12-30T10:58:05Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"d053f04d-6baa-4e52-87a4-18b528d3094d"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"3b818ea4-8d85-4ac2-9687-90fb485e02ce"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-88ea0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: 210f7e53-e5f3-4b9e-87f9-dd9a1b0efc81
  resourceVersion: '1065'
  uid: b378d43b-74dd-4b6f-9dc9-ea5944bea869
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
        shareID: d053f04d-6baa-4e52-87a4-18b528d3094d
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 3b818ea4-8d85-4ac2-9687-90fb485e02ce
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: lan
          ips:
          - 192.0.2.20/24
          - 2001:db8:1::14/64
          mac: d2:95:2e:a4:2a:7f
          state:
            name: upli5507-f99611
            tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-95821d51-36fb-4e8f-ae34-45967097b17f
        netnsCookie: 7:4026532637
        podName: web
        podNamespace: default
        podUID: 210f7e53-e5f3-4b9e-87f9-dd9a1b0efc81
        sandbox: 115f1603f671434aada2e0698d65f2aa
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
        name: upli5507-f99611
        tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5507-f99611
        tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: d053f04d-6baa-4e52-87a4-18b528d3094d
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: d2:95:2e:a4:2a:7f
        master: null
        mtu: 1500
        name: upli5507-f99611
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
        identity: tag:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/lan/uplink0-mv/d053f04d-6baa-4e52-87a4-18b528d3094d
        link: upli5507-f99611
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d2:95:2e:a4:2a:7f
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: d053f04d-6baa-4e52-87a4-18b528d3094d
  - conditions:
    - lastTransitionTime: '2026-12-30T10:58:06Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T10:58:06Z'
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
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '16'
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          interface: wan
          ips:
          - 198.51.100.20/24
          - 2001:db8:2::14/64
          mac: 8a:f4:1e:9f:db:f2
          state:
            name: upli2e97-27de89
            tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
        bootID: 9630dc3e-d0fc-47ef-b3be-d555da296f0d
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-zs0lccy1/netns/cni-95821d51-36fb-4e8f-ae34-45967097b17f
        netnsCookie: 7:4026532637
        podName: web
        podNamespace: default
        podUID: 210f7e53-e5f3-4b9e-87f9-dd9a1b0efc81
        sandbox: 115f1603f671434aada2e0698d65f2aa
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
        name: upli2e97-27de89
        tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli2e97-27de89
        tag: macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
      pluginVersion: 0.1.2
      selectedByName: true
      shareID: 3b818ea4-8d85-4ac2-9687-90fb485e02ce
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 8a:f4:1e:9f:db:f2
        master: null
        mtu: 1500
        name: upli2e97-27de89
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
        identity: tag:macvlan-47cdc9e9/b378d43b-74dd-4b6f-9dc9-ea5944bea869/wan/uplink1-mv/3b818ea4-8d85-4ac2-9687-90fb485e02ce
        link: upli2e97-27de89
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8a:f4:1e:9f:db:f2
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: 3b818ea4-8d85-4ac2-9687-90fb485e02ce
  reservedFor:
  - name: web
    resource: pods
    uid: 210f7e53-e5f3-4b9e-87f9-dd9a1b0efc81
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1009'
  uid: 3d14c5c3-c0b9-47ab-b9af-92d27b1e2d7c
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
  creationTimestamp: '2026-12-30T10:57:55Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1008'
  uid: f4930fc3-643a-43dd-ba8d-f315a86121b3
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
  creationTimestamp: '2026-12-30T10:58:03Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1080'
  uid: c6c2e7dc-bdf5-45bd-8dbc-0cb8dfec3da4
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2026-12-30T10:58:03Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1079'
  uid: 760d786e-3cac-4147-8cf3-d4be40f700fd
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2026-12-30T10:58:03Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1078'
  uid: 0aab1347-d641-447f-b58d-1e985366e70a
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
