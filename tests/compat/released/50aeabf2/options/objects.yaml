apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 1
  name: checked
  resourceVersion: '1006'
  uid: 61a417a6-aa9b-466e-acc7-2c2dd88bde38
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
  creationTimestamp: '2027-01-05T06:04:25Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 24da62e1-f83b-4bc0-b992-d5400b60d4af
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:25Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 3182874d-d98d-4349-ac2e-cfa3c8ed1d13
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 1
  name: port
  resourceVersion: '1009'
  uid: 3750de8c-583a-47cc-89b6-e9fb13c17f10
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
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1007'
  uid: 169d0806-42a0-45ec-88e2-b4e70ae6086c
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
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1010'
  uid: db3b0590-1e72-4c80-8156-1a01373eb3df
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
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1032'
  uid: dfb2091c-7122-476a-b7d7-5b9a72ac5fd8
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: nic
    securityContext: {}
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
        resourceID: net.dragoman.dev/guard=2f42bd1d-8dc9-484e-831e-b1a3c68d5576.net.uplink0-mv.5e82c70f-f6fe-48ba-b016-86d2f0addd5a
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
    resourceClaimName: checked-nic-2ca75
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1025'
  uid: 44813ce7-09bf-4196-8075-c910e9a36b00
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
  creationTimestamp: '2027-01-05T06:04:29Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1029'
  uid: a445204c-a9b2-434b-b65d-15c43545f522
spec:
  containers:
  - image: any
    name: app
    resources:
      claims:
      - name: nic
    securityContext: {}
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
        resourceID: net.dragoman.dev/guard=1bc392bc-b40d-4a02-8c29-2fb121f313b8.net.ports-port.75cd63a3-e245-41a2-8760-6d14259ebef7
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
    resourceClaimName: port-nic-6bab4
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:29Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"5e82c70f-f6fe-48ba-b016-86d2f0addd5a"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-2ca75
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: dfb2091c-7122-476a-b7d7-5b9a72ac5fd8
  resourceVersion: '1034'
  uid: 2f42bd1d-8dc9-484e-831e-b1a3c68d5576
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
        shareID: 5e82c70f-f6fe-48ba-b016-86d2f0addd5a
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:30Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:30Z'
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
          mac: d6:e5:a8:76:c6:a4
          state:
            name: upli10da-a62527
            tag: macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan:
            mac: d6:e5:a8:76:c6:a4
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-c96k9_74/netns/cni-b3ae2f89-45a8-4ab8-867a-dfb91d962439
        netnsCookie: 7:4026532371
        podName: checked
        podNamespace: default
        podUID: dfb2091c-7122-476a-b7d7-5b9a72ac5fd8
        sandbox: 5ee06f319c3b445a8df89852bcb024cf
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
        name: upli10da-a62527
        tag: macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli10da-a62527
        tag: macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
      pluginVersion: 0.1.7
      selectedByName: true
      shareID: 5e82c70f-f6fe-48ba-b016-86d2f0addd5a
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: d6:e5:a8:76:c6:a4
        master: null
        mtu: 1500
        name: upli10da-a62527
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
        identity: tag:macvlan-47cdc9e9/2f42bd1d-8dc9-484e-831e-b1a3c68d5576/net/uplink0-mv/5e82c70f-f6fe-48ba-b016-86d2f0addd5a
        link: upli10da-a62527
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d6:e5:a8:76:c6:a4
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 5e82c70f-f6fe-48ba-b016-86d2f0addd5a
  reservedFor:
  - name: checked
    resource: pods
    uid: dfb2091c-7122-476a-b7d7-5b9a72ac5fd8
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-05T06:04:29Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"75cd63a3-e245-41a2-8760-6d14259ebef7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-6bab4
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: a445204c-a9b2-434b-b65d-15c43545f522
  resourceVersion: '1033'
  uid: 1bc392bc-b40d-4a02-8c29-2fb121f313b8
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
        shareID: 75cd63a3-e245-41a2-8760-6d14259ebef7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-05T06:04:29Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T06:04:29Z'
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
          mac: 02:87:2e:e5:83:a4
          state:
            name: port1884-b754a0
            tag: bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
        bootID: 614d7132-cbcc-4313-867c-b04cc0398482
        linkPlugins:
        - pending: false
          plan:
            mac: 02:87:2e:e5:83:a4
            outside: 8
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-c96k9_74/netns/cni-e960e991-b5e7-4880-a302-324592645481
        netnsCookie: 7:4026532434
        podName: port
        podNamespace: default
        podUID: a445204c-a9b2-434b-b65d-15c43545f522
        sandbox: ab5b6dbf8207491b9f30254df7017d35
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
        name: port1884-b754a0
        tag: bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: port1884-b754a0
        tag: bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
      pluginVersion: 0.1.7
      private:
        create: false
        vlans: []
      shareID: 75cd63a3-e245-41a2-8760-6d14259ebef7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
        ifindex: 9
        kind: veth
        linkmode: 0
        mac: 02:87:2e:e5:83:a4
        master: null
        mtu: 1500
        name: port1884-b754a0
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
        identity: tag:bridge-411849ac/1bc392bc-b40d-4a02-8c29-2fb121f313b8/net/ports-port/75cd63a3-e245-41a2-8760-6d14259ebef7
        link: port1884-b754a0
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:87:2e:e5:83:a4
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 75cd63a3-e245-41a2-8760-6d14259ebef7
  reservedFor:
  - name: port
    resource: pods
    uid: a445204c-a9b2-434b-b65d-15c43545f522
