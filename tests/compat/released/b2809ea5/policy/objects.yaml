apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: 1556a723-492e-4ae0-b76d-831c109ddba2
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: 73215fca-6fe4-481f-a3c4-952cc09d375d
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
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: c9ed834b-90b8-49f3-9358-71381806d4d9
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: ea749229-9676-4baf-9482-042c28843b44
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: e2cf6f4b-aa38-4c58-be72-79e7308f2467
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
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: 7a17b570-2849-400c-b3da-608d10a4ecd7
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
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"9a:69:f0:c8:1b:ba\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"c6:a6:23:94:8f:f5\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"72:94:11:35:2a:0a\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1080'
  uid: 21fdd7be-45c4-4e5d-8127-fa84dce7df4a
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
        resourceID: net.dragoman.dev/guard=df4ab761-7754-436f-b194-48d78b1ee70d.lan.uplink0-mv.21eb1534-385f-48e7-8bb6-e89c0e760401
      - health: Healthy
        resourceID: net.dragoman.dev/guard=df4ab761-7754-436f-b194-48d78b1ee70d.wan.uplink1-mv.eed74da1-dea2-4061-b715-536d6d2f5371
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
    resourceClaimName: cache-nic-9f284
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"52:47:98:6f:b6:3d\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"0a:c9:c2:be:15:6e\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1067'
  uid: 85a39114-f986-4b93-b1f9-266efebc439b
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
        resourceID: net.dragoman.dev/guard=9db4ffd9-1f33-43b0-bbe5-593dc713fa5e.lan.uplink0-mv.f9ac34fc-9585-4f5e-a167-114a02186b64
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
    resourceClaimName: db-nic-56f64
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"e6:a8:db:6f:64:0b\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"12:e7:82:61:5a:de\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1071'
  uid: e9cfc15f-2635-40db-baca-f2de31d130bd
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
        resourceID: net.dragoman.dev/guard=b2d4e094-df11-4576-acde-74df17c34fef.lan.uplink0-mv.4cd9e03a-2705-4a77-b237-b4c93ab5118d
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
    resourceClaimName: other-nic-7fa56
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"36:83:53:ee:4b:5e\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"82:0f:1d:89:30:20\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1074'
  uid: df3b989a-c541-4e8f-9cf4-49137d0d45b3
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
        resourceID: net.dragoman.dev/guard=c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11.lan.uplink0-mv.88faee38-e801-427a-889f-64b0b2362aec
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
    resourceClaimName: replica-nic-a67d2
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"0e:2d:45:b0:9e:62\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"fe:53:18:7b:9e:2c\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"ce:99:3f:b2:48:5d\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1077'
  uid: 5f1cdda7-6242-4ee8-9e08-86cf351c7bec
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
        resourceID: net.dragoman.dev/guard=15c43323-3649-4ed8-ab61-d74fa78e198a.lan.uplink0-mv.9c529765-33fd-408c-bde8-ef400152ffe2
      - health: Healthy
        resourceID: net.dragoman.dev/guard=15c43323-3649-4ed8-ab61-d74fa78e198a.wan.uplink1-mv.d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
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
    resourceClaimName: web-nic-51e8a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:16Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"21eb1534-385f-48e7-8bb6-e89c0e760401"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"eed74da1-dea2-4061-b715-536d6d2f5371"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-9f284
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: 21fdd7be-45c4-4e5d-8127-fa84dce7df4a
  resourceVersion: '1068'
  uid: df4ab761-7754-436f-b194-48d78b1ee70d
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
        shareID: 21eb1534-385f-48e7-8bb6-e89c0e760401
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: eed74da1-dea2-4061-b715-536d6d2f5371
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:19Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:19Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.30/24
          - 2001:db8:1::1e/64
          mac: c6:a6:23:94:8f:f5
          state:
            name: upli43e9-ddca7b
            tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-c5e6cfa7-f45c-42f7-b122-dafd17b801b7
        netnsCookie: 7:4026532700
        podName: cache
        podNamespace: default
        podUID: 21fdd7be-45c4-4e5d-8127-fa84dce7df4a
        sandbox: a96e0cde7be14f9faa4346370fc7dc81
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
        name: upli43e9-ddca7b
        tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli43e9-ddca7b
        tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: 21eb1534-385f-48e7-8bb6-e89c0e760401
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: c6:a6:23:94:8f:f5
        master: null
        mtu: 1500
        name: upli43e9-ddca7b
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
        identity: tag:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/lan/uplink0-mv/21eb1534-385f-48e7-8bb6-e89c0e760401
        link: upli43e9-ddca7b
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c6:a6:23:94:8f:f5
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: 21eb1534-385f-48e7-8bb6-e89c0e760401
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:19Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:19Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: wan
          ips:
          - 198.51.100.30/24
          - 2001:db8:2::1e/64
          mac: 72:94:11:35:2a:0a
          state:
            name: upli2f79-d1bf17
            tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-c5e6cfa7-f45c-42f7-b122-dafd17b801b7
        netnsCookie: 7:4026532700
        podName: cache
        podNamespace: default
        podUID: 21fdd7be-45c4-4e5d-8127-fa84dce7df4a
        sandbox: a96e0cde7be14f9faa4346370fc7dc81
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
        name: upli2f79-d1bf17
        tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli2f79-d1bf17
        tag: macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: eed74da1-dea2-4061-b715-536d6d2f5371
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: 72:94:11:35:2a:0a
        master: null
        mtu: 1500
        name: upli2f79-d1bf17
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
        identity: tag:macvlan-47cdc9e9/df4ab761-7754-436f-b194-48d78b1ee70d/wan/uplink1-mv/eed74da1-dea2-4061-b715-536d6d2f5371
        link: upli2f79-d1bf17
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 72:94:11:35:2a:0a
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: eed74da1-dea2-4061-b715-536d6d2f5371
  reservedFor:
  - name: cache
    resource: pods
    uid: 21fdd7be-45c4-4e5d-8127-fa84dce7df4a
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:17Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f9ac34fc-9585-4f5e-a167-114a02186b64"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-56f64
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: 85a39114-f986-4b93-b1f9-266efebc439b
  resourceVersion: '1055'
  uid: 9db4ffd9-1f33-43b0-bbe5-593dc713fa5e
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
        shareID: f9ac34fc-9585-4f5e-a167-114a02186b64
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:18Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.10/24
          - 2001:db8:1::a/64
          mac: 0a:c9:c2:be:15:6e
          state:
            name: uplid710-255b49
            tag: macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-ed2aa742-e5b4-4ffd-9fa4-b159e34b8ac7
        netnsCookie: 7:4026532379
        podName: db
        podNamespace: default
        podUID: 85a39114-f986-4b93-b1f9-266efebc439b
        sandbox: d3432d5270ca47cd84f841bdf8ba386d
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
        name: uplid710-255b49
        tag: macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid710-255b49
        tag: macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: f9ac34fc-9585-4f5e-a167-114a02186b64
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 0a:c9:c2:be:15:6e
        master: null
        mtu: 1500
        name: uplid710-255b49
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
        identity: tag:macvlan-47cdc9e9/9db4ffd9-1f33-43b0-bbe5-593dc713fa5e/lan/uplink0-mv/f9ac34fc-9585-4f5e-a167-114a02186b64
        link: uplid710-255b49
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 0a:c9:c2:be:15:6e
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: f9ac34fc-9585-4f5e-a167-114a02186b64
  reservedFor:
  - name: db
    resource: pods
    uid: 85a39114-f986-4b93-b1f9-266efebc439b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:17Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"4cd9e03a-2705-4a77-b237-b4c93ab5118d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-7fa56
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: e9cfc15f-2635-40db-baca-f2de31d130bd
  resourceVersion: '1057'
  uid: b2d4e094-df11-4576-acde-74df17c34fef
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
        shareID: 4cd9e03a-2705-4a77-b237-b4c93ab5118d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:18Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.40/24
          - 2001:db8:1::28/64
          mac: 12:e7:82:61:5a:de
          state:
            name: upli8c81-0dbd79
            tag: macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-b0b241bd-c5ca-4154-be6b-3651d6470c27
        netnsCookie: 7:4026532507
        podName: other
        podNamespace: default
        podUID: e9cfc15f-2635-40db-baca-f2de31d130bd
        sandbox: e61deaba11d64ce5a7437f7d43613590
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
        name: upli8c81-0dbd79
        tag: macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli8c81-0dbd79
        tag: macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: 4cd9e03a-2705-4a77-b237-b4c93ab5118d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 12:e7:82:61:5a:de
        master: null
        mtu: 1500
        name: upli8c81-0dbd79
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
        identity: tag:macvlan-47cdc9e9/b2d4e094-df11-4576-acde-74df17c34fef/lan/uplink0-mv/4cd9e03a-2705-4a77-b237-b4c93ab5118d
        link: upli8c81-0dbd79
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 12:e7:82:61:5a:de
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: 4cd9e03a-2705-4a77-b237-b4c93ab5118d
  reservedFor:
  - name: other
    resource: pods
    uid: e9cfc15f-2635-40db-baca-f2de31d130bd
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:17Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"88faee38-e801-427a-889f-64b0b2362aec"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-a67d2
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: df3b989a-c541-4e8f-9cf4-49137d0d45b3
  resourceVersion: '1059'
  uid: c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11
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
        shareID: 88faee38-e801-427a-889f-64b0b2362aec
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:18Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.11/24
          - 2001:db8:1::b/64
          mac: 82:0f:1d:89:30:20
          state:
            name: upli895e-1e580e
            tag: macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-25935af5-e1b9-45ef-b697-037d9e4e34f5
        netnsCookie: 7:4026532444
        podName: replica
        podNamespace: default
        podUID: df3b989a-c541-4e8f-9cf4-49137d0d45b3
        sandbox: fff9b23a2ed54937bd63d630c32486e0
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
        name: upli895e-1e580e
        tag: macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli895e-1e580e
        tag: macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: 88faee38-e801-427a-889f-64b0b2362aec
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 82:0f:1d:89:30:20
        master: null
        mtu: 1500
        name: upli895e-1e580e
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
        identity: tag:macvlan-47cdc9e9/c0b4e810-d8ee-4dec-ac99-c4e43b1a8b11/lan/uplink0-mv/88faee38-e801-427a-889f-64b0b2362aec
        link: upli895e-1e580e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:0f:1d:89:30:20
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: 88faee38-e801-427a-889f-64b0b2362aec
  reservedFor:
  - name: replica
    resource: pods
    uid: df3b989a-c541-4e8f-9cf4-49137d0d45b3
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:17Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"9c529765-33fd-408c-bde8-ef400152ffe2"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"d4f62980-6d9d-4fb9-bfb5-9dc534e7c138"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-51e8a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: 5f1cdda7-6242-4ee8-9e08-86cf351c7bec
  resourceVersion: '1060'
  uid: 15c43323-3649-4ed8-ab61-d74fa78e198a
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
        shareID: 9c529765-33fd-408c-bde8-ef400152ffe2
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:18Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: lan
          ips:
          - 192.0.2.20/24
          - 2001:db8:1::14/64
          mac: fe:53:18:7b:9e:2c
          state:
            name: uplibf6b-339544
            tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-03eed657-5361-4fcd-af30-e9fa87447369
        netnsCookie: 7:4026532637
        podName: web
        podNamespace: default
        podUID: 5f1cdda7-6242-4ee8-9e08-86cf351c7bec
        sandbox: 16e0935e723b40b99bc145f6f90b7907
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
        name: uplibf6b-339544
        tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplibf6b-339544
        tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: 9c529765-33fd-408c-bde8-ef400152ffe2
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: fe:53:18:7b:9e:2c
        master: null
        mtu: 1500
        name: uplibf6b-339544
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
        identity: tag:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/lan/uplink0-mv/9c529765-33fd-408c-bde8-ef400152ffe2
        link: uplibf6b-339544
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: fe:53:18:7b:9e:2c
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: 9c529765-33fd-408c-bde8-ef400152ffe2
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:18Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: wan
          ips:
          - 198.51.100.20/24
          - 2001:db8:2::14/64
          mac: ce:99:3f:b2:48:5d
          state:
            name: uplic444-998213
            tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-ncrmryes/netns/cni-03eed657-5361-4fcd-af30-e9fa87447369
        netnsCookie: 7:4026532637
        podName: web
        podNamespace: default
        podUID: 5f1cdda7-6242-4ee8-9e08-86cf351c7bec
        sandbox: 16e0935e723b40b99bc145f6f90b7907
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
        name: uplic444-998213
        tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: uplic444-998213
        tag: macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: ce:99:3f:b2:48:5d
        master: null
        mtu: 1500
        name: uplic444-998213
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
        identity: tag:macvlan-47cdc9e9/15c43323-3649-4ed8-ab61-d74fa78e198a/wan/uplink1-mv/d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
        link: uplic444-998213
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: ce:99:3f:b2:48:5d
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: d4f62980-6d9d-4fb9-bfb5-9dc534e7c138
  reservedFor:
  - name: web
    resource: pods
    uid: 5f1cdda7-6242-4ee8-9e08-86cf351c7bec
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: 2e485ef5-e687-44c4-bd19-016230ea41a1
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
  creationTimestamp: '2027-01-03T07:48:15Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: f1efdcf4-726f-4dcf-a2cb-efacc61f2a2c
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
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1062'
  uid: 9d71dba9-c70b-4470-b28b-0a1b16877463
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1063'
  uid: 3c6ef82a-406d-4b98-a40f-2ddaabbc0f43
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-03T07:48:16Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1061'
  uid: cdb36b5b-3924-44f2-aa0f-a63a2cedef56
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
