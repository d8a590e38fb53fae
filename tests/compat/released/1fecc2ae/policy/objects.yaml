apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: 5b23c364-31d7-45ad-a8bc-7f9c6c836f06
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: 4b6ff887-d23b-4e6b-8fbc-4c36b43b1ebb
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
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 1b2b69c2-da24-453f-8e56-e01176325ed2
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 60853be1-4093-4dea-9a67-ad8e3eb44978
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: 48d487ac-fbb8-4d4f-933e-c2cfb4f29eb6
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
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: f0906f4a-6beb-4e29-9ec8-5b99fb9e299b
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
      \n        ],\n        \"mac\": \"02:f0:1e:8a:14:bb\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"e2:6e:83:d9:4e:86\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"6a:9c:ea:4f:3a:60\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-01T20:18:39Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1074'
  uid: 011b8bdd-94ab-4562-8e2e-94b5d4d84864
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
        resourceID: net.dragoman.dev/guard=da7a45aa-4212-45cd-b442-334be400f1c2.lan.uplink0-mv.151f3253-4917-490c-9134-939975e32481
      - health: Healthy
        resourceID: net.dragoman.dev/guard=da7a45aa-4212-45cd-b442-334be400f1c2.wan.uplink1-mv.5ce835da-1afb-4eea-9d21-165895fcbc15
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
    resourceClaimName: cache-nic-1a673
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"aa:1a:53:ee:9f:02\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"26:ad:09:00:c1:78\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-01T20:18:39Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1064'
  uid: 098da8c0-e9b9-495c-85b3-ec9ce3e57c1d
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
        resourceID: net.dragoman.dev/guard=1a77e7eb-00a8-4fe2-ad1e-f5e14394242f.lan.uplink0-mv.765fdd68-9b06-479c-9782-56f2d0b4d958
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
    resourceClaimName: db-nic-908be
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"f6:e6:99:eb:46:16\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"1a:ef:5a:d0:81:95\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-01T20:18:39Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1068'
  uid: b365eeb9-5496-4a15-ab57-76d7936ff8ac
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
        resourceID: net.dragoman.dev/guard=632458ce-b5a8-4db1-867a-d4d256772f46.lan.uplink0-mv.b70d5853-a501-44fb-91bf-3af33cea6a0f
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
    resourceClaimName: other-nic-39529
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.5\"\
      \n        ],\n        \"mac\": \"1a:b7:9d:39:30:8f\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"72:b2:b3:83:96:fd\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-01T20:18:39Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1071'
  uid: 1d1dcc24-3da1-46bc-825f-1167e8ccd3dc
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
        resourceID: net.dragoman.dev/guard=da630309-ef92-42a3-9996-98bfbc35d3d6.lan.uplink0-mv.537735ea-bf73-4896-9799-dd1cad46cae5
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
    resourceClaimName: replica-nic-1ed5b
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"86:c3:e1:79:f4:93\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"92:b1:46:37:8c:ec\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"32:25:dd:0d:49:43\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-01T20:18:39Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1077'
  uid: fead9529-bc98-4e7a-abd2-95c658cf401a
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
        resourceID: net.dragoman.dev/guard=62d8dad4-c77c-4caf-85f1-691e1a7ce70f.lan.uplink0-mv.84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
      - health: Healthy
        resourceID: net.dragoman.dev/guard=62d8dad4-c77c-4caf-85f1-691e1a7ce70f.wan.uplink1-mv.c24656fb-9e4a-42c6-878f-35551b2d4374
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
    resourceClaimName: web-nic-f7123
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:39Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"151f3253-4917-490c-9134-939975e32481"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"5ce835da-1afb-4eea-9d21-165895fcbc15"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-1a673
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: 011b8bdd-94ab-4562-8e2e-94b5d4d84864
  resourceVersion: '1058'
  uid: da7a45aa-4212-45cd-b442-334be400f1c2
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
        shareID: 151f3253-4917-490c-9134-939975e32481
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 5ce835da-1afb-4eea-9d21-165895fcbc15
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:41Z'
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
          mac: e2:6e:83:d9:4e:86
          state:
            name: uplifb97-6531fd
            tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-1d48bab9-c429-4de0-bdf2-04cd9b974408
        netnsCookie: 4:4026532869
        podName: cache
        podNamespace: default
        podUID: 011b8bdd-94ab-4562-8e2e-94b5d4d84864
        sandbox: 25f80b992f7541bd9d8a70032b48e931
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
        name: uplifb97-6531fd
        tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplifb97-6531fd
        tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 151f3253-4917-490c-9134-939975e32481
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: e2:6e:83:d9:4e:86
        master: null
        mtu: 1500
        name: uplifb97-6531fd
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
        identity: tag:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/lan/uplink0-mv/151f3253-4917-490c-9134-939975e32481
        link: uplifb97-6531fd
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: e2:6e:83:d9:4e:86
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: 151f3253-4917-490c-9134-939975e32481
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:41Z'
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
          mac: 6a:9c:ea:4f:3a:60
          state:
            name: upli1ea6-6863b7
            tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-1d48bab9-c429-4de0-bdf2-04cd9b974408
        netnsCookie: 4:4026532869
        podName: cache
        podNamespace: default
        podUID: 011b8bdd-94ab-4562-8e2e-94b5d4d84864
        sandbox: 25f80b992f7541bd9d8a70032b48e931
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
        name: upli1ea6-6863b7
        tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli1ea6-6863b7
        tag: macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 5ce835da-1afb-4eea-9d21-165895fcbc15
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 6a:9c:ea:4f:3a:60
        master: null
        mtu: 1500
        name: upli1ea6-6863b7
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
        identity: tag:macvlan-47cdc9e9/da7a45aa-4212-45cd-b442-334be400f1c2/wan/uplink1-mv/5ce835da-1afb-4eea-9d21-165895fcbc15
        link: upli1ea6-6863b7
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 6a:9c:ea:4f:3a:60
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 5ce835da-1afb-4eea-9d21-165895fcbc15
  reservedFor:
  - name: cache
    resource: pods
    uid: 011b8bdd-94ab-4562-8e2e-94b5d4d84864
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:39Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"765fdd68-9b06-479c-9782-56f2d0b4d958"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-908be
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: 098da8c0-e9b9-495c-85b3-ec9ce3e57c1d
  resourceVersion: '1055'
  uid: 1a77e7eb-00a8-4fe2-ad1e-f5e14394242f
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
        shareID: 765fdd68-9b06-479c-9782-56f2d0b4d958
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:40Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:40Z'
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
          mac: 26:ad:09:00:c1:78
          state:
            name: uplid1ee-8ad0ba
            tag: macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-63e99db6-4fda-4fc6-af7d-48dae6d4a8d8
        netnsCookie: 4:4026532669
        podName: db
        podNamespace: default
        podUID: 098da8c0-e9b9-495c-85b3-ec9ce3e57c1d
        sandbox: bd2a63f53cce4e0dbd988160202ff02d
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
        name: uplid1ee-8ad0ba
        tag: macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplid1ee-8ad0ba
        tag: macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 765fdd68-9b06-479c-9782-56f2d0b4d958
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 26:ad:09:00:c1:78
        master: null
        mtu: 1500
        name: uplid1ee-8ad0ba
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
        identity: tag:macvlan-47cdc9e9/1a77e7eb-00a8-4fe2-ad1e-f5e14394242f/lan/uplink0-mv/765fdd68-9b06-479c-9782-56f2d0b4d958
        link: uplid1ee-8ad0ba
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 26:ad:09:00:c1:78
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: 765fdd68-9b06-479c-9782-56f2d0b4d958
  reservedFor:
  - name: db
    resource: pods
    uid: 098da8c0-e9b9-495c-85b3-ec9ce3e57c1d
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:39Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"b70d5853-a501-44fb-91bf-3af33cea6a0f"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-39529
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: b365eeb9-5496-4a15-ab57-76d7936ff8ac
  resourceVersion: '1056'
  uid: 632458ce-b5a8-4db1-867a-d4d256772f46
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
        shareID: b70d5853-a501-44fb-91bf-3af33cea6a0f
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:41Z'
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
          mac: 1a:ef:5a:d0:81:95
          state:
            name: uplice8f-f97b6a
            tag: macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-4f4fe235-b24f-4d27-b4c5-0d48c801cfd8
        netnsCookie: 4:4026532737
        podName: other
        podNamespace: default
        podUID: b365eeb9-5496-4a15-ab57-76d7936ff8ac
        sandbox: 6e816ebf52b34763a925db62bdee0be9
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
        name: uplice8f-f97b6a
        tag: macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplice8f-f97b6a
        tag: macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: b70d5853-a501-44fb-91bf-3af33cea6a0f
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 1a:ef:5a:d0:81:95
        master: null
        mtu: 1500
        name: uplice8f-f97b6a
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
        identity: tag:macvlan-47cdc9e9/632458ce-b5a8-4db1-867a-d4d256772f46/lan/uplink0-mv/b70d5853-a501-44fb-91bf-3af33cea6a0f
        link: uplice8f-f97b6a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 1a:ef:5a:d0:81:95
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: b70d5853-a501-44fb-91bf-3af33cea6a0f
  reservedFor:
  - name: other
    resource: pods
    uid: b365eeb9-5496-4a15-ab57-76d7936ff8ac
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:39Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"537735ea-bf73-4896-9799-dd1cad46cae5"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-1ed5b
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: 1d1dcc24-3da1-46bc-825f-1167e8ccd3dc
  resourceVersion: '1061'
  uid: da630309-ef92-42a3-9996-98bfbc35d3d6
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
        shareID: 537735ea-bf73-4896-9799-dd1cad46cae5
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:41Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:41Z'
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
          mac: 72:b2:b3:83:96:fd
          state:
            name: upli6d9a-ea544e
            tag: macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-f9c6d1a1-3dde-4e11-8fc9-1e24ad13bfea
        netnsCookie: 4:4026532936
        podName: replica
        podNamespace: default
        podUID: 1d1dcc24-3da1-46bc-825f-1167e8ccd3dc
        sandbox: 65ae4be19e6f4085b14309d1964fbcd8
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
        name: upli6d9a-ea544e
        tag: macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli6d9a-ea544e
        tag: macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 537735ea-bf73-4896-9799-dd1cad46cae5
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: 72:b2:b3:83:96:fd
        master: null
        mtu: 1500
        name: upli6d9a-ea544e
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
        identity: tag:macvlan-47cdc9e9/da630309-ef92-42a3-9996-98bfbc35d3d6/lan/uplink0-mv/537735ea-bf73-4896-9799-dd1cad46cae5
        link: upli6d9a-ea544e
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 72:b2:b3:83:96:fd
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: 537735ea-bf73-4896-9799-dd1cad46cae5
  reservedFor:
  - name: replica
    resource: pods
    uid: 1d1dcc24-3da1-46bc-825f-1167e8ccd3dc
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:39Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"c24656fb-9e4a-42c6-878f-35551b2d4374"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-f7123
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: fead9529-bc98-4e7a-abd2-95c658cf401a
  resourceVersion: '1065'
  uid: 62d8dad4-c77c-4caf-85f1-691e1a7ce70f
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
        shareID: 84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: c24656fb-9e4a-42c6-878f-35551b2d4374
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:42Z'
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
          mac: 92:b1:46:37:8c:ec
          state:
            name: upli5613-835a40
            tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-166a1a8f-af5f-4d44-9c2c-cd2860451f4b
        netnsCookie: 4:4026532802
        podName: web
        podNamespace: default
        podUID: fead9529-bc98-4e7a-abd2-95c658cf401a
        sandbox: 6716fbd9dc044cbb8a986e0a469e7706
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
        name: upli5613-835a40
        tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5613-835a40
        tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 92:b1:46:37:8c:ec
        master: null
        mtu: 1500
        name: upli5613-835a40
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
        identity: tag:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/lan/uplink0-mv/84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
        link: upli5613-835a40
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 92:b1:46:37:8c:ec
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: 84d54598-6b4a-4e46-bf1a-b1cbd0c0cde7
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:42Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:42Z'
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
          mac: 32:25:dd:0d:49:43
          state:
            name: uplie97b-8d86f1
            tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-3v35jx2e/netns/cni-166a1a8f-af5f-4d44-9c2c-cd2860451f4b
        netnsCookie: 4:4026532802
        podName: web
        podNamespace: default
        podUID: fead9529-bc98-4e7a-abd2-95c658cf401a
        sandbox: 6716fbd9dc044cbb8a986e0a469e7706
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
        name: uplie97b-8d86f1
        tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: uplie97b-8d86f1
        tag: macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: c24656fb-9e4a-42c6-878f-35551b2d4374
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 32:25:dd:0d:49:43
        master: null
        mtu: 1500
        name: uplie97b-8d86f1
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
        identity: tag:macvlan-47cdc9e9/62d8dad4-c77c-4caf-85f1-691e1a7ce70f/wan/uplink1-mv/c24656fb-9e4a-42c6-878f-35551b2d4374
        link: uplie97b-8d86f1
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 32:25:dd:0d:49:43
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: c24656fb-9e4a-42c6-878f-35551b2d4374
  reservedFor:
  - name: web
    resource: pods
    uid: fead9529-bc98-4e7a-abd2-95c658cf401a
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: 5dddcd67-5644-4456-aec5-d50d832dfec1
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
  creationTimestamp: '2027-01-01T20:18:37Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: a82df5a8-d845-4690-be49-44bf059b9096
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
  creationTimestamp: '2027-01-01T20:18:38Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1079'
  uid: 96ba36a8-58cb-4377-a4dd-d66661892ba9
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-01T20:18:38Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1080'
  uid: 195b4146-21b8-450e-b3a3-71c50ebec610
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-01T20:18:38Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1081'
  uid: 2eb781db-8eae-454d-8502-946531bb4e7b
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
