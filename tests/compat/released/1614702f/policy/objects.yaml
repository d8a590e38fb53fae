apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  labels:
    kubernetes.io/metadata.name: default
    team: shop
  name: default
  resourceVersion: '1008'
  uid: 6ff789eb-778f-452d-88f3-431508a07e2c
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: admin
  resourceVersion: '1007'
  uid: e79c00b1-cae5-4605-885e-b7376f956e98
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
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 90eda254-724d-4fae-88bc-7b726f28a4eb
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 7230ad8a-8271-4a24-9dc3-8a1a70792082
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: lan
  resourceVersion: '1005'
  uid: b0f38416-6504-439f-b831-eb09ee0b9c4c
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
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: wan
  resourceVersion: '1006'
  uid: 844c8659-fc23-4760-9e74-c86b46855f58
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
      \n        ],\n        \"mac\": \"86:b1:60:05:90:c8\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.30\"\
      ,\n            \"2001:db8:1::1e\"\n        ],\n        \"mac\": \"8e:f9:ae:d0:66:b8\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.30\",\n            \"2001:db8:2::1e\"\n        ],\n  \
      \      \"mac\": \"9e:b8:8b:47:64:94\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    app: cache
  name: cache
  namespace: default
  resourceVersion: '1073'
  uid: f54664d2-867e-46ac-966b-90569b43a84c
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
        resourceID: net.dragoman.dev/guard=439b3a8e-54e4-4638-9290-f6e63abfc122.lan.uplink0-mv.a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
      - health: Healthy
        resourceID: net.dragoman.dev/guard=439b3a8e-54e4-4638-9290-f6e63abfc122.wan.uplink1-mv.3d376309-34ad-47d6-89ba-e91776564b03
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
    resourceClaimName: cache-nic-515c5
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.2\"\
      \n        ],\n        \"mac\": \"9a:e2:d7:e4:7f:bc\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.10\"\
      ,\n            \"2001:db8:1::a\"\n        ],\n        \"mac\": \"66:e1:52:bf:87:52\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    app: db
  name: db
  namespace: default
  resourceVersion: '1067'
  uid: 348449c1-da6e-461b-a963-18d44f8a596b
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
        resourceID: net.dragoman.dev/guard=07aee95a-fccb-4ec1-9c6d-7bf3375ee931.lan.uplink0-mv.753c03ca-e014-41b2-bc36-310852802e74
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
    resourceClaimName: db-nic-ffa04
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.4\"\
      \n        ],\n        \"mac\": \"b2:be:74:69:d4:cf\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.40\"\
      ,\n            \"2001:db8:1::28\"\n        ],\n        \"mac\": \"62:dc:da:ce:ac:87\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    app: other
  name: other
  namespace: default
  resourceVersion: '1063'
  uid: 2f0aaa75-39f3-48cf-81ba-311b795b99bd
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
        resourceID: net.dragoman.dev/guard=4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d.lan.uplink0-mv.f4e26c5a-842c-4654-b717-f98efea7aabb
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
    resourceClaimName: other-nic-41b60
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.3\"\
      \n        ],\n        \"mac\": \"72:42:c0:1b:b4:8b\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.11\"\
      ,\n            \"2001:db8:1::b\"\n        ],\n        \"mac\": \"5e:27:b3:50:05:dd\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    }\n]"
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    app: db
  name: replica
  namespace: default
  resourceVersion: '1070'
  uid: 271b1f3f-78e2-4623-ac9d-dbb1c1055561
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
        resourceID: net.dragoman.dev/guard=6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd.lan.uplink0-mv.e0db02fa-77c0-4388-9522-0b709da73d23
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
    resourceClaimName: replica-nic-d626a
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    k8s.v1.cni.cncf.io/network-status: "[\n    {\n        \"name\": \"default\",\n\
      \        \"interface\": \"eth0\",\n        \"ips\": [\n            \"10.244.0.6\"\
      \n        ],\n        \"mac\": \"92:72:86:d1:8a:33\",\n        \"mtu\": 1500,\n\
      \        \"gateway\": [\n            \"10.244.0.1\"\n        ],\n        \"\
      dns\": {},\n        \"default\": true\n    },\n    {\n        \"name\": \"default/lan\"\
      ,\n        \"interface\": \"lan\",\n        \"ips\": [\n            \"192.0.2.20\"\
      ,\n            \"2001:db8:1::14\"\n        ],\n        \"mac\": \"c2:8e:1d:6a:cb:1d\"\
      ,\n        \"mtu\": 1500,\n        \"dns\": {}\n    },\n    {\n        \"name\"\
      : \"infra/wan\",\n        \"interface\": \"wan\",\n        \"ips\": [\n    \
      \        \"198.51.100.20\",\n            \"2001:db8:2::14\"\n        ],\n  \
      \      \"mac\": \"3e:28:6f:cb:b7:1b\",\n        \"mtu\": 1500,\n        \"dns\"\
      : {}\n    }\n]"
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    app: web
  name: web
  namespace: default
  resourceVersion: '1076'
  uid: a6768bfc-19b2-4b30-a6b7-4ddcbe1daa47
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
        resourceID: net.dragoman.dev/guard=0f7eafb5-89ae-452f-9070-1ee8623fee92.lan.uplink0-mv.adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
      - health: Healthy
        resourceID: net.dragoman.dev/guard=0f7eafb5-89ae-452f-9070-1ee8623fee92.wan.uplink1-mv.3c7a9557-17fd-4779-8287-3048f86b6205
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
    resourceClaimName: web-nic-7596c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:13Z'
  generateName: cache-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"3d376309-34ad-47d6-89ba-e91776564b03"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: cache-nic-515c5
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: cache
    uid: f54664d2-867e-46ac-966b-90569b43a84c
  resourceVersion: '1064'
  uid: 439b3a8e-54e4-4638-9290-f6e63abfc122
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
        shareID: a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 3d376309-34ad-47d6-89ba-e91776564b03
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:15Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:15Z'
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
          mac: 8e:f9:ae:d0:66:b8
          mtu: 1500
          state:
            mac: 8e:f9:ae:d0:66:b8
            name: upli7126-2668d0
            tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-16df0284-af68-4094-b39f-4686b64fff1f
        netnsCookie: 7:4026532504
        podName: cache
        podNamespace: default
        podUID: f54664d2-867e-46ac-966b-90569b43a84c
        sandbox: 897208219b41429990a8b04ffa8f5be1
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
        mac: 8e:f9:ae:d0:66:b8
        name: upli7126-2668d0
        tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli7126-2668d0
        tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 8e:f9:ae:d0:66:b8
        master: null
        mtu: 1500
        name: upli7126-2668d0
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
        identity: tag:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/lan/uplink0-mv/a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
        link: upli7126-2668d0
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 8e:f9:ae:d0:66:b8
      interfaceName: lan
      ips:
      - 192.0.2.30/24
      - 2001:db8:1::1e/64
    pool: sandbox
    shareID: a2c22a8b-dc42-453f-b96d-7b6ef22b6aa0
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:15Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:15Z'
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
          mac: 9e:b8:8b:47:64:94
          mtu: 1500
          state:
            mac: 9e:b8:8b:47:64:94
            name: upli5ea9-e20302
            tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-16df0284-af68-4094-b39f-4686b64fff1f
        netnsCookie: 7:4026532504
        podName: cache
        podNamespace: default
        podUID: f54664d2-867e-46ac-966b-90569b43a84c
        sandbox: 897208219b41429990a8b04ffa8f5be1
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
        mac: 9e:b8:8b:47:64:94
        name: upli5ea9-e20302
        tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli5ea9-e20302
        tag: macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: 3d376309-34ad-47d6-89ba-e91776564b03
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
        ifindex: 13
        kind: macvlan
        linkmode: 0
        mac: 9e:b8:8b:47:64:94
        master: null
        mtu: 1500
        name: upli5ea9-e20302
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
        identity: tag:macvlan-47cdc9e9/439b3a8e-54e4-4638-9290-f6e63abfc122/wan/uplink1-mv/3d376309-34ad-47d6-89ba-e91776564b03
        link: upli5ea9-e20302
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 9e:b8:8b:47:64:94
      interfaceName: wan
      ips:
      - 198.51.100.30/24
      - 2001:db8:2::1e/64
    pool: sandbox
    shareID: 3d376309-34ad-47d6-89ba-e91776564b03
  reservedFor:
  - name: cache
    resource: pods
    uid: f54664d2-867e-46ac-966b-90569b43a84c
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:13Z'
  generateName: db-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"753c03ca-e014-41b2-bc36-310852802e74"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: db-nic-ffa04
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: db
    uid: 348449c1-da6e-461b-a963-18d44f8a596b
  resourceVersion: '1054'
  uid: 07aee95a-fccb-4ec1-9c6d-7bf3375ee931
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
        shareID: 753c03ca-e014-41b2-bc36-310852802e74
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:14Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:14Z'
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
          mac: 66:e1:52:bf:87:52
          mtu: 1500
          state:
            mac: 66:e1:52:bf:87:52
            name: upli5286-e6d34d
            tag: macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-0c39202a-4fb9-4161-8660-4a96dfc2a552
        netnsCookie: 7:4026532309
        podName: db
        podNamespace: default
        podUID: 348449c1-da6e-461b-a963-18d44f8a596b
        sandbox: b9783cfc351d4f168ba4ceef00b92718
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
        mac: 66:e1:52:bf:87:52
        name: upli5286-e6d34d
        tag: macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli5286-e6d34d
        tag: macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: 753c03ca-e014-41b2-bc36-310852802e74
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 66:e1:52:bf:87:52
        master: null
        mtu: 1500
        name: upli5286-e6d34d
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
        identity: tag:macvlan-47cdc9e9/07aee95a-fccb-4ec1-9c6d-7bf3375ee931/lan/uplink0-mv/753c03ca-e014-41b2-bc36-310852802e74
        link: upli5286-e6d34d
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 66:e1:52:bf:87:52
      interfaceName: lan
      ips:
      - 192.0.2.10/24
      - 2001:db8:1::a/64
    pool: sandbox
    shareID: 753c03ca-e014-41b2-bc36-310852802e74
  reservedFor:
  - name: db
    resource: pods
    uid: 348449c1-da6e-461b-a963-18d44f8a596b
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:13Z'
  generateName: other-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"f4e26c5a-842c-4654-b717-f98efea7aabb"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: other-nic-41b60
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: other
    uid: 2f0aaa75-39f3-48cf-81ba-311b795b99bd
  resourceVersion: '1057'
  uid: 4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d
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
        shareID: f4e26c5a-842c-4654-b717-f98efea7aabb
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:14Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:14Z'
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
          mac: 62:dc:da:ce:ac:87
          mtu: 1500
          state:
            mac: 62:dc:da:ce:ac:87
            name: upli729d-8a1df1
            tag: macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-14d127f6-09fe-4a51-bb86-42368d9a35c5
        netnsCookie: 7:4026532437
        podName: other
        podNamespace: default
        podUID: 2f0aaa75-39f3-48cf-81ba-311b795b99bd
        sandbox: ab7ae4bf5e804945b205bc8bb3e1066d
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
        mac: 62:dc:da:ce:ac:87
        name: upli729d-8a1df1
        tag: macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli729d-8a1df1
        tag: macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: f4e26c5a-842c-4654-b717-f98efea7aabb
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
        ifindex: 9
        kind: macvlan
        linkmode: 0
        mac: 62:dc:da:ce:ac:87
        master: null
        mtu: 1500
        name: upli729d-8a1df1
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
        identity: tag:macvlan-47cdc9e9/4f7c6d6c-7f9b-4f9e-a5ab-7f0eb138291d/lan/uplink0-mv/f4e26c5a-842c-4654-b717-f98efea7aabb
        link: upli729d-8a1df1
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 62:dc:da:ce:ac:87
      interfaceName: lan
      ips:
      - 192.0.2.40/24
      - 2001:db8:1::28/64
    pool: sandbox
    shareID: f4e26c5a-842c-4654-b717-f98efea7aabb
  reservedFor:
  - name: other
    resource: pods
    uid: 2f0aaa75-39f3-48cf-81ba-311b795b99bd
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:13Z'
  generateName: replica-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"e0db02fa-77c0-4388-9522-0b709da73d23"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: replica-nic-d626a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: replica
    uid: 271b1f3f-78e2-4623-ac9d-dbb1c1055561
  resourceVersion: '1058'
  uid: 6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd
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
        shareID: e0db02fa-77c0-4388-9522-0b709da73d23
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:14Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:14Z'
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
          mac: 5e:27:b3:50:05:dd
          mtu: 1500
          state:
            mac: 5e:27:b3:50:05:dd
            name: upli300a-1bbb86
            tag: macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-c1891cc2-b14e-4093-ad49-f059e8bb3343
        netnsCookie: 7:4026532374
        podName: replica
        podNamespace: default
        podUID: 271b1f3f-78e2-4623-ac9d-dbb1c1055561
        sandbox: 7547751cbd9648cfb5c480fab2281232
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
        mac: 5e:27:b3:50:05:dd
        name: upli300a-1bbb86
        tag: macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli300a-1bbb86
        tag: macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: e0db02fa-77c0-4388-9522-0b709da73d23
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
        ifindex: 11
        kind: macvlan
        linkmode: 0
        mac: 5e:27:b3:50:05:dd
        master: null
        mtu: 1500
        name: upli300a-1bbb86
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
        identity: tag:macvlan-47cdc9e9/6f7dbe2f-14b0-4e6e-a904-8c5cbad0d7fd/lan/uplink0-mv/e0db02fa-77c0-4388-9522-0b709da73d23
        link: upli300a-1bbb86
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5e:27:b3:50:05:dd
      interfaceName: lan
      ips:
      - 192.0.2.11/24
      - 2001:db8:1::b/64
    pool: sandbox
    shareID: e0db02fa-77c0-4388-9522-0b709da73d23
  reservedFor:
  - name: replica
    resource: pods
    uid: 271b1f3f-78e2-4623-ac9d-dbb1c1055561
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:13Z'
  generateName: web-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c"}: {}
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink1-mv","shareID":"3c7a9557-17fd-4779-8287-3048f86b6205"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: web-nic-7596c
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: web
    uid: a6768bfc-19b2-4b30-a6b7-4ddcbe1daa47
  resourceVersion: '1077'
  uid: 0f7eafb5-89ae-452f-9070-1ee8623fee92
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
        shareID: adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
      - consumedCapacity:
          links: '1'
        device: uplink1-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: wan
        shareID: 3c7a9557-17fd-4779-8287-3048f86b6205
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:15Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:15Z'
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
          mac: c2:8e:1d:6a:cb:1d
          mtu: 1500
          state:
            mac: c2:8e:1d:6a:cb:1d
            name: upli2361-ce751a
            tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-af9bb66d-f727-4514-a2d1-4e7f856f072c
        netnsCookie: 7:4026532569
        podName: web
        podNamespace: default
        podUID: a6768bfc-19b2-4b30-a6b7-4ddcbe1daa47
        sandbox: 3629614f36c34e4d95c35a29a86c9b8f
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
        mac: c2:8e:1d:6a:cb:1d
        name: upli2361-ce751a
        tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli2361-ce751a
        tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
        ifindex: 12
        kind: macvlan
        linkmode: 0
        mac: c2:8e:1d:6a:cb:1d
        master: null
        mtu: 1500
        name: upli2361-ce751a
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
        identity: tag:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/lan/uplink0-mv/adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
        link: upli2361-ce751a
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: c2:8e:1d:6a:cb:1d
      interfaceName: lan
      ips:
      - 192.0.2.20/24
      - 2001:db8:1::14/64
    pool: sandbox
    shareID: adcf1c8d-6533-4e4c-b54c-ef7ca1469d7c
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:15Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:15Z'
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
          mac: 3e:28:6f:cb:b7:1b
          mtu: 1500
          state:
            mac: 3e:28:6f:cb:b7:1b
            name: upli5ba3-0690b3
            tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-b5x691te/netns/cni-af9bb66d-f727-4514-a2d1-4e7f856f072c
        netnsCookie: 7:4026532569
        podName: web
        podNamespace: default
        podUID: a6768bfc-19b2-4b30-a6b7-4ddcbe1daa47
        sandbox: 3629614f36c34e4d95c35a29a86c9b8f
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
        mac: 3e:28:6f:cb:b7:1b
        name: upli5ba3-0690b3
        tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink1-mv
      manager: macvlan
      plan:
        name: upli5ba3-0690b3
        tag: macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: 3c7a9557-17fd-4779-8287-3048f86b6205
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
        ifindex: 14
        kind: macvlan
        linkmode: 0
        mac: 3e:28:6f:cb:b7:1b
        master: null
        mtu: 1500
        name: upli5ba3-0690b3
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
        identity: tag:macvlan-47cdc9e9/0f7eafb5-89ae-452f-9070-1ee8623fee92/wan/uplink1-mv/3c7a9557-17fd-4779-8287-3048f86b6205
        link: upli5ba3-0690b3
    device: uplink1-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 3e:28:6f:cb:b7:1b
      interfaceName: wan
      ips:
      - 198.51.100.20/24
      - 2001:db8:2::14/64
    pool: sandbox
    shareID: 3c7a9557-17fd-4779-8287-3048f86b6205
  reservedFor:
  - name: web
    resource: pods
    uid: a6768bfc-19b2-4b30-a6b7-4ddcbe1daa47
---
apiVersion: k8s.cni.cncf.io/v1beta1
kind: MultiNetworkPolicy
metadata:
  annotations:
    k8s.v1.cni.cncf.io/policy-for: default/lan,infra/wan
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: cache
  namespace: default
  resourceVersion: '1010'
  uid: d7226257-233a-4e13-b0d1-559ef21c9336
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
  creationTimestamp: '2027-01-09T01:44:00Z'
  generation: 1
  name: db
  namespace: default
  resourceVersion: '1009'
  uid: d0bc6ee9-b23a-4843-92c5-c742890945f3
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
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: dcd71f096e2d3460cacb1b02
  name: dcd71f096e2d3460cacb1b02-0.net.dragoman.dev
  resourceVersion: '1079'
  uid: 5cc0c70e-0330-4e64-ae0e-4af951626cfa
spec:
  members:
  - 192.0.2.20 8080
  - 2001:db8:1::14 8080
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: e83fccd48903b4f28ff46672
  name: e83fccd48903b4f28ff46672-0.net.dragoman.dev
  resourceVersion: '1080'
  uid: 7f933040-d919-4513-a690-d09d96e5e991
spec:
  members:
  - 192.0.2.20
  - 2001:db8:1::14
  shard: 0
---
apiVersion: dragoman.dev/v1alpha1
kind: PeerSet
metadata:
  creationTimestamp: '2027-01-09T01:44:13Z'
  generation: 2
  labels:
    policy.dragoman.dev/driver: net.dragoman.dev
    policy.dragoman.dev/query: fefb9d4f2b74442acf31c1a8
  name: fefb9d4f2b74442acf31c1a8-0.net.dragoman.dev
  resourceVersion: '1078'
  uid: b2c99073-9958-47e3-949c-53c817e729f5
spec:
  members:
  - 192.0.2.20
  - 198.51.100.20
  - 2001:db8:1::14
  - 2001:db8:2::14
  shard: 0
