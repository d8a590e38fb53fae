apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 1
  name: checked
  resourceVersion: '1006'
  uid: 02d18a3d-35d4-4dcb-863d-930b92c05ff0
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        linkPlugins:
          sourceCheck: {}
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "macvlan"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:16Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: cf44a60b-a9ae-4c25-8506-83520ea742a0
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:16Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: c46fe4d0-d758-475d-ae35-e90c19ece074
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 1
  name: port
  resourceVersion: '1009'
  uid: c34262c5-3a74-443b-b5d0-37bb46bce6f3
spec:
  config:
  - opaque:
      driver: net.dragoman.dev
      parameters:
        linkPlugins:
          sourceCheck:
            addresses:
            - 192.0.2.76/31
            - 2001:db8::77
            macs:
            - 02:00:00:00:0b:ad
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "bridge"
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1007'
  uid: 1abb5830-213b-451e-88f8-c67f4c9ed6f1
spec:
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.5/24
            - 2001:db8::5/64
            podIfName: net1
      requests:
      - exactly:
          deviceClassName: checked
        name: net
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1010'
  uid: 408882a6-2130-4df9-988c-ac57ee003df3
spec:
  spec:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.5/24
            - 2001:db8::5/64
            podIfName: net1
      requests:
      - exactly:
          deviceClassName: port
        name: net
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1033'
  uid: a4638d38-2290-42b5-a68a-fb9d15e6e386
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: nic
    securityContext:
      capabilities:
        drop:
        - NET_RAW
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: checked
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=1ef9b730-d143-4730-86ee-c30924e82493.net.uplink0-mv.bea5fc47-d2c9-44c7-be8d-d816591f32e2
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
    resourceClaimName: checked-nic-3c50a
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1025'
  uid: 301d0f0c-167d-4d92-9411-cf5725f995b2
spec:
  containers:
  - image: any
    name: app
    resources:
      limits:
        numa.dragoman.dev/example.com_fast: '1'
  nodeName: sandbox
  resourceClaims: []
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - name: app
    ready: true
    restartCount: 0
    state:
      running: {}
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T01:44:17Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1030'
  uid: f2961c5c-0717-497b-9489-c458ae1605e1
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: nic
    securityContext:
      capabilities:
        drop:
        - NET_RAW
  nodeName: sandbox
  resourceClaims:
  - name: nic
    resourceClaimTemplateName: port
status:
  conditions:
  - status: 'True'
    type: PodScheduled
  containerStatuses:
  - allocatedResourcesStatus:
    - name: claim:nic
      resources:
      - health: Healthy
        resourceID: net.dragoman.dev/guard=66630b6e-67a0-4de7-9920-121c100f63a1.net.ports-port.22cd1473-8444-4b03-ac6e-54c88c62d1bb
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
    resourceClaimName: port-nic-4ef53
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:17Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"bea5fc47-d2c9-44c7-be8d-d816591f32e2"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-3c50a
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: a4638d38-2290-42b5-a68a-fb9d15e6e386
  resourceVersion: '1027'
  uid: 1ef9b730-d143-4730-86ee-c30924e82493
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.5/24
          - 2001:db8::5/64
          podIfName: net1
    requests:
    - exactly:
        deviceClassName: checked
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            linkPlugins:
              sourceCheck: {}
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.5/24
            - 2001:db8::5/64
            podIfName: net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: uplink0-mv
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: bea5fc47-d2c9-44c7-be8d-d816591f32e2
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:18Z'
      message: attached to pod default/checked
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
      allocationDigest: d6b912e38d7e99852e03fa39fbbef99e
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.5/24
          - 2001:db8::5/64
          mac: b2:9a:1e:24:f6:1c
          mtu: 1500
          state:
            mac: b2:9a:1e:24:f6:1c
            name: upli9b2d-916a32
            tag: macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan:
            mac: b2:9a:1e:24:f6:1c
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-iusn463n/netns/cni-fe0c4692-d060-4f10-9df3-1c05cdc7d7f2
        netnsCookie: 7:4026532497
        podName: checked
        podNamespace: default
        podUID: a4638d38-2290-42b5-a68a-fb9d15e6e386
        sandbox: c54379a35b2d47a5a1e1db3509938cee
      config:
        addresses:
        - 192.0.2.5/24
        - 2001:db8::5/64
        linkPlugins:
          sourceCheck: {}
        podIfName: net1
      consumedCapacity:
        links: '1'
      dependsOn:
      - uplink0
      device:
        mac: b2:9a:1e:24:f6:1c
        name: upli9b2d-916a32
        tag: macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli9b2d-916a32
        tag: macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
      pluginVersion: 0.1.9
      selectedByName: true
      shareID: bea5fc47-d2c9-44c7-be8d-d816591f32e2
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: b2:9a:1e:24:f6:1c
        master: null
        mtu: 1500
        name: upli9b2d-916a32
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
        identity: tag:macvlan-47cdc9e9/1ef9b730-d143-4730-86ee-c30924e82493/net/uplink0-mv/bea5fc47-d2c9-44c7-be8d-d816591f32e2
        link: upli9b2d-916a32
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: b2:9a:1e:24:f6:1c
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: bea5fc47-d2c9-44c7-be8d-d816591f32e2
  reservedFor:
  - name: checked
    resource: pods
    uid: a4638d38-2290-42b5-a68a-fb9d15e6e386
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T01:44:17Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"22cd1473-8444-4b03-ac6e-54c88c62d1bb"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-4ef53
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: f2961c5c-0717-497b-9489-c458ae1605e1
  resourceVersion: '1034'
  uid: 66630b6e-67a0-4de7-9920-121c100f63a1
spec:
  devices:
    config:
    - opaque:
        driver: net.dragoman.dev
        parameters:
          addresses:
          - 192.0.2.5/24
          - 2001:db8::5/64
          podIfName: net1
    requests:
    - exactly:
        deviceClassName: port
      name: net
status:
  allocation:
    devices:
      config:
      - opaque:
          driver: net.dragoman.dev
          parameters:
            linkPlugins:
              sourceCheck:
                addresses:
                - 192.0.2.76/31
                - 2001:db8::77
                macs:
                - 02:00:00:00:0b:ad
        source: FromClass
      - opaque:
          driver: net.dragoman.dev
          parameters:
            addresses:
            - 192.0.2.5/24
            - 2001:db8::5/64
            podIfName: net1
        source: FromClaim
      results:
      - consumedCapacity:
          links: '1'
        device: ports-port
        driver: net.dragoman.dev
        pool: sandbox
        request: net
        shareID: 22cd1473-8444-4b03-ac6e-54c88c62d1bb
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T01:44:18Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T01:44:18Z'
      message: attached to pod default/port
      reason: Attached
      status: 'True'
      type: NetworkReady
    data:
      advertised:
        allowMultipleAllocations: true
        attributes:
          entry:
            string: ports
          hasUplink:
            bool: false
          ifName:
            string: ports-port
          parentIfName:
            string: br0
        capacity:
          links:
            policy:
              default: '1'
              valid_values:
              - '1'
            value: '1000'
      allocationDigest: 2722499a46f7026f2eda7080928322b1
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.5/24
          - 2001:db8::5/64
          mac: 02:8a:b6:fc:64:fe
          mtu: 1500
          state:
            name: portcba6-5a9733
            tag: bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
        bootID: 6a9e0836-82c1-41e3-88e7-7d33ad41586b
        linkPlugins:
        - pending: false
          plan:
            mac: 02:8a:b6:fc:64:fe
            outside: 9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-iusn463n/netns/cni-062aae03-4e55-4192-b84c-3e8726b2f55e
        netnsCookie: 7:4026532434
        podName: port
        podNamespace: default
        podUID: f2961c5c-0717-497b-9489-c458ae1605e1
        sandbox: ed915ad5581e4bdbbd89c0708763c1b9
      config:
        addresses:
        - 192.0.2.5/24
        - 2001:db8::5/64
        linkPlugins:
          sourceCheck:
            addresses:
            - 192.0.2.76/31
            - 2001:db8::77/128
            macs:
            - 02:00:00:00:0b:ad
        podIfName: net1
      consumedCapacity:
        links: '1'
      device:
        name: portcba6-5a9733
        tag: bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: portcba6-5a9733
        tag: bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
      pluginVersion: 0.1.9
      private:
        create: false
        vlans: []
      shareID: 22cd1473-8444-4b03-ac6e-54c88c62d1bb
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 02:8a:b6:fc:64:fe
        master: null
        mtu: 1500
        name: portcba6-5a9733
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
        identity: tag:bridge-411849ac/66630b6e-67a0-4de7-9920-121c100f63a1/net/ports-port/22cd1473-8444-4b03-ac6e-54c88c62d1bb
        link: portcba6-5a9733
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:8a:b6:fc:64:fe
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 22cd1473-8444-4b03-ac6e-54c88c62d1bb
  reservedFor:
  - name: port
    resource: pods
    uid: f2961c5c-0717-497b-9489-c458ae1605e1
