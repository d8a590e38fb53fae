apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: 0f5c0442-a528-45da-98f7-e616df7c0ae1
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: e19f6d4e-4081-4c02-bcb2-6a80cc18998c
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
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 69d9042e-4ef5-46db-b629-8890e1fe7074
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 6962b83d-6341-4faa-b63b-991526b5dd5c
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: 0ca09bb1-f7b1-4082-87e0-bc1cc66dbe9a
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
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: f27ce8c0-9f14-4fd0-9489-3c4fed93186f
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
      \n        ],\n        \"mac\": \"f6:f5:7a:d7:8e:e2\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"12:9c:d6:7d:87:cf\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"be:ab:82:e9:14:a4\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1066'
  uid: 361eb89a-38aa-4aeb-85dc-06a4d1ed88e7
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
        resourceID: net.dragoman.dev/guard=0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226.lan.uplink0-mv.8b416911-6bb6-4abf-a597-9914b9fdc8f1
      - health: Healthy
        resourceID: net.dragoman.dev/guard=0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226.wan.uplink1-mv.8aabd1b1-42c4-44fd-ac92-03ec6535ca77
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
    resourceClaimName: cache-nic-016d5
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"7a:19:51:f7:73:07\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"da:be:a1:0f:63:99\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1070'
  uid: 500ae04b-85bd-41fe-bb34-f8794f270c0d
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
        resourceID: net.dragoman.dev/guard=feeebc86-0f85-4a44-b8f5-b69fff44bf65.lan.uplink0-mv.0a70e743-d0bd-409b-af20-c02fd03776ea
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
    resourceClaimName: db-nic-4d9f0
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"9a:d2:19:76:b3:7f\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"82:ba:c6:25:27:44\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1073'
  uid: 05e2e9a5-e695-4bf5-9a9f-7cc645b49b1c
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
        resourceID: net.dragoman.dev/guard=4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc.lan.uplink0-mv.b3eaae3e-33ac-4e11-8660-4651c951fafd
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
    resourceClaimName: other-nic-10494
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"8e:b6:f8:f4:c6:de\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"4e:05:bc:7e:0a:37\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1063'
  uid: 1fca23b0-274a-43ac-b1fb-014ba30e34ee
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
        resourceID: net.dragoman.dev/guard=c7da29e5-ab39-4efc-be87-6bf92a902e6c.lan.uplink0-mv.1d488d50-6d81-45c5-9130-0d5f75a0d693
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
    resourceClaimName: replica-nic-429e4
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"ee:9d:42:0b:8d:80\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"4a:26:8c:4e:c6:e6\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"8e:77:18:90:af:b0\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1076'
  uid: a568a04d-43ef-4876-a839-f8398991b54f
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
        resourceID: net.dragoman.dev/guard=3c38c339-7d0c-46c2-95f3-c4c20ee3daef.lan.uplink0-mv.0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
      - health: Healthy
        resourceID: net.dragoman.dev/guard=3c38c339-7d0c-46c2-95f3-c4c20ee3daef.wan.uplink1-mv.984e078c-ad19-431e-afad-dc69895fdbd8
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
    resourceClaimName: web-nic-f7677
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"8b416911-6bb6-4abf-a597-9914b9fdc8f1"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"8aabd1b1-42c4-44fd-ac92-03ec6535ca77"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-016d5
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: 361eb89a-38aa-4aeb-85dc-06a4d1ed88e7
  resourceVersion: '1058'
  uid: 0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226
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
        shareID: 8b416911-6bb6-4abf-a597-9914b9fdc8f1
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 8aabd1b1-42c4-44fd-ac92-03ec6535ca77
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:36Z'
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
          mac: 12:9c:d6:7d:87:cf
          mtu: 1500
          state:
            mac: 12:9c:d6:7d:87:cf
            name: upli34ba-3f45ac
            tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-2a04fed9-d960-4a54-95a3-1479d369fa35
        netnsCookie: 7:4026532766
        podName: cache
        podNamespace: default
        podUID: 361eb89a-38aa-4aeb-85dc-06a4d1ed88e7
        sandbox: 0822b0fd6006405fad3c0f570673489a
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
        mac: 12:9c:d6:7d:87:cf
        name: upli34ba-3f45ac
        tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli34ba-3f45ac
        tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 8b416911-6bb6-4abf-a597-9914b9fdc8f1
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 12:9c:d6:7d:87:cf
        master: null
        mtu: 1500
        name: upli34ba-3f45ac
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
        identity: tag:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/lan/uplink0-mv/8b416911-6bb6-4abf-a597-9914b9fdc8f1
        link: upli34ba-3f45ac
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 12:9c:d6:7d:87:cf
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: 8b416911-6bb6-4abf-a597-9914b9fdc8f1
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:36Z'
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
          mac: be:ab:82:e9:14:a4
          mtu: 1500
          state:
            mac: be:ab:82:e9:14:a4
            name: uplife8a-51b874
            tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-2a04fed9-d960-4a54-95a3-1479d369fa35
        netnsCookie: 7:4026532766
        podName: cache
        podNamespace: default
        podUID: 361eb89a-38aa-4aeb-85dc-06a4d1ed88e7
        sandbox: 0822b0fd6006405fad3c0f570673489a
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
        mac: be:ab:82:e9:14:a4
        name: uplife8a-51b874
        tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: uplife8a-51b874
        tag: macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 8aabd1b1-42c4-44fd-ac92-03ec6535ca77
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: be:ab:82:e9:14:a4
        master: null
        mtu: 1500
        name: uplife8a-51b874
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
        identity: tag:macvlan-47cdc9e9/0bbdc4c2-0a47-4916-94f3-cf0f3f7a9226/wan/uplink1-mv/8aabd1b1-42c4-44fd-ac92-03ec6535ca77
        link: uplife8a-51b874
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: be:ab:82:e9:14:a4
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 8aabd1b1-42c4-44fd-ac92-03ec6535ca77
  reservedFor:
  - name: cache
    resource: pods
    uid: 361eb89a-38aa-4aeb-85dc-06a4d1ed88e7
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0a70e743-d0bd-409b-af20-c02fd03776ea"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-4d9f0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: 500ae04b-85bd-41fe-bb34-f8794f270c0d
  resourceVersion: '1067'
  uid: feeebc86-0f85-4a44-b8f5-b69fff44bf65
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
        shareID: 0a70e743-d0bd-409b-af20-c02fd03776ea
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:37Z'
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
          mac: da:be:a1:0f:63:99
          mtu: 1500
          state:
            mac: da:be:a1:0f:63:99
            name: upli6e50-13b048
            tag: macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-b670377d-2930-429b-9f20-5d2e65578d7a
        netnsCookie: 7:4026532963
        podName: db
        podNamespace: default
        podUID: 500ae04b-85bd-41fe-bb34-f8794f270c0d
        sandbox: 2b655df4addc4f08af17af97f407142f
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
        mac: da:be:a1:0f:63:99
        name: upli6e50-13b048
        tag: macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli6e50-13b048
        tag: macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 0a70e743-d0bd-409b-af20-c02fd03776ea
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: da:be:a1:0f:63:99
        master: null
        mtu: 1500
        name: upli6e50-13b048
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
        identity: tag:macvlan-47cdc9e9/feeebc86-0f85-4a44-b8f5-b69fff44bf65/lan/uplink0-mv/0a70e743-d0bd-409b-af20-c02fd03776ea
        link: upli6e50-13b048
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: da:be:a1:0f:63:99
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: 0a70e743-d0bd-409b-af20-c02fd03776ea
  reservedFor:
  - name: db
    resource: pods
    uid: 500ae04b-85bd-41fe-bb34-f8794f270c0d
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b3eaae3e-33ac-4e11-8660-4651c951fafd"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-10494
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: 05e2e9a5-e695-4bf5-9a9f-7cc645b49b1c
  resourceVersion: '1060'
  uid: 4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc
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
        shareID: b3eaae3e-33ac-4e11-8660-4651c951fafd
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:36Z'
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
          mac: 82:ba:c6:25:27:44
          mtu: 1500
          state:
            mac: 82:ba:c6:25:27:44
            name: uplia78c-f1d8cb
            tag: macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-3cede4ce-0357-494b-b2ac-e664023b99b2
        netnsCookie: 7:4026532898
        podName: other
        podNamespace: default
        podUID: 05e2e9a5-e695-4bf5-9a9f-7cc645b49b1c
        sandbox: 21e72e01b383460f9d74b94729174d4e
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
        mac: 82:ba:c6:25:27:44
        name: uplia78c-f1d8cb
        tag: macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplia78c-f1d8cb
        tag: macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: b3eaae3e-33ac-4e11-8660-4651c951fafd
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 82:ba:c6:25:27:44
        master: null
        mtu: 1500
        name: uplia78c-f1d8cb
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
        identity: tag:macvlan-47cdc9e9/4ddb7df4-d1ec-4d3d-a354-fe13c0f9e1fc/lan/uplink0-mv/b3eaae3e-33ac-4e11-8660-4651c951fafd
        link: uplia78c-f1d8cb
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 82:ba:c6:25:27:44
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: b3eaae3e-33ac-4e11-8660-4651c951fafd
  reservedFor:
  - name: other
    resource: pods
    uid: 05e2e9a5-e695-4bf5-9a9f-7cc645b49b1c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1d488d50-6d81-45c5-9130-0d5f75a0d693"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-429e4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: 1fca23b0-274a-43ac-b1fb-014ba30e34ee
  resourceVersion: '1054'
  uid: c7da29e5-ab39-4efc-be87-6bf92a902e6c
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
        shareID: 1d488d50-6d81-45c5-9130-0d5f75a0d693
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:36Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:36Z'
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
          mac: 4e:05:bc:7e:0a:37
          mtu: 1500
          state:
            mac: 4e:05:bc:7e:0a:37
            name: upli12be-9f4809
            tag: macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-73502f0a-4a24-4142-9e30-4ac5406b3c19
        netnsCookie: 7:4026532565
        podName: replica
        podNamespace: default
        podUID: 1fca23b0-274a-43ac-b1fb-014ba30e34ee
        sandbox: e79c63be13a14e6f8fb1c9a271d6eb0e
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
        mac: 4e:05:bc:7e:0a:37
        name: upli12be-9f4809
        tag: macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli12be-9f4809
        tag: macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 1d488d50-6d81-45c5-9130-0d5f75a0d693
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 4e:05:bc:7e:0a:37
        master: null
        mtu: 1500
        name: upli12be-9f4809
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
        identity: tag:macvlan-47cdc9e9/c7da29e5-ab39-4efc-be87-6bf92a902e6c/lan/uplink0-mv/1d488d50-6d81-45c5-9130-0d5f75a0d693
        link: upli12be-9f4809
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4e:05:bc:7e:0a:37
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: 1d488d50-6d81-45c5-9130-0d5f75a0d693
  reservedFor:
  - name: replica
    resource: pods
    uid: 1fca23b0-274a-43ac-b1fb-014ba30e34ee
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"0b7e0cd1-746e-4082-b48f-8fb3a0dd3221"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"984e078c-ad19-431e-afad-dc69895fdbd8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-f7677
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: a568a04d-43ef-4876-a839-f8398991b54f
  resourceVersion: '1077'
  uid: 3c38c339-7d0c-46c2-95f3-c4c20ee3daef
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
        shareID: 0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 984e078c-ad19-431e-afad-dc69895fdbd8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:37Z'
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
          mac: 4a:26:8c:4e:c6:e6
          mtu: 1500
          state:
            mac: 4a:26:8c:4e:c6:e6
            name: uplif62d-231392
            tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-ecc49a35-4b97-4bb5-9a1d-b43181846783
        netnsCookie: 7:4026532833
        podName: web
        podNamespace: default
        podUID: a568a04d-43ef-4876-a839-f8398991b54f
        sandbox: a9c594a7109a4deaa857ebb5956b1f2e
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
        mac: 4a:26:8c:4e:c6:e6
        name: uplif62d-231392
        tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplif62d-231392
        tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: 4a:26:8c:4e:c6:e6
        master: null
        mtu: 1500
        name: uplif62d-231392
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
        identity: tag:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/lan/uplink0-mv/0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
        link: uplif62d-231392
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4a:26:8c:4e:c6:e6
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: 0b7e0cd1-746e-4082-b48f-8fb3a0dd3221
  - conditions:
    - lastTransitionTime: '2027-01-08T00:47:37Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T00:47:37Z'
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
          mac: 8e:77:18:90:af:b0
          mtu: 1500
          state:
            mac: 8e:77:18:90:af:b0
            name: upli8003-cb0c22
            tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2z11dfzm/netns/cni-ecc49a35-4b97-4bb5-9a1d-b43181846783
        netnsCookie: 7:4026532833
        podName: web
        podNamespace: default
        podUID: a568a04d-43ef-4876-a839-f8398991b54f
        sandbox: a9c594a7109a4deaa857ebb5956b1f2e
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
        mac: 8e:77:18:90:af:b0
        name: upli8003-cb0c22
        tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli8003-cb0c22
        tag: macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 984e078c-ad19-431e-afad-dc69895fdbd8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 8e:77:18:90:af:b0
        master: null
        mtu: 1500
        name: upli8003-cb0c22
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
        identity: tag:macvlan-47cdc9e9/3c38c339-7d0c-46c2-95f3-c4c20ee3daef/wan/uplink1-mv/984e078c-ad19-431e-afad-dc69895fdbd8
        link: upli8003-cb0c22
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8e:77:18:90:af:b0
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: 984e078c-ad19-431e-afad-dc69895fdbd8
  reservedFor:
  - name: web
    resource: pods
    uid: a568a04d-43ef-4876-a839-f8398991b54f
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: 1857f13d-ca50-49a8-8b62-7212d6ae0803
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
  creationTimestamp: '2027-01-08T00:47:25Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: b61b81a1-97a7-4a13-9dc2-a271c2364adf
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
  creationTimestamp: '2027-01-08T00:47:34Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1078'
  uid: a5d9b836-3ea0-4e3b-8a26-e21e947ce466
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-08T00:47:34Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1080'
  uid: b60e3d7a-da51-4a12-ac3b-3b44e6faab45
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-08T00:47:34Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1079'
  uid: 0afc4862-418f-44f8-8a78-01f337e28ace
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
