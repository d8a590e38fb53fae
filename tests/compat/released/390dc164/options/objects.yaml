apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  name: checked
  resourceVersion: '1007'
  uid: 3f708919-ae7a-4fab-87f2-f2c530ed7a54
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
  creationTimestamp: '2027-01-09T22:14:57Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 8ff4053a-4aeb-4ba2-ac62-1d11ec75abb6
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:14:57Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 62bda9c4-709a-434e-94f3-8cfcc2f3231a
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  name: port
  resourceVersion: '1010'
  uid: 3a409259-3811-4036-a597-924d4313a60a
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
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1008'
  uid: 324bad30-65dd-4cc7-864c-1192e0229521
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
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1011'
  uid: bec0d7d9-93e0-497a-aa48-7b7aba71a2a3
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
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1034'
  uid: 8a9b4a16-69f8-4f03-87c4-d8151dc70039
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
        resourceID: net.dragoman.dev/guard=5ff86c05-3a67-4cb9-b27b-48d21c1cff68.net.uplink0-mv.1feceb13-112c-4092-884d-206e1dd78b9b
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
    resourceClaimName: checked-nic-ae425
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1026'
  uid: 7bcb074a-b34c-45d5-a227-4cedf97d339d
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
  creationTimestamp: '2027-01-09T22:15:00Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1031'
  uid: 3e1ddf57-8b81-44af-8ba9-9ca2f45c0539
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
        resourceID: net.dragoman.dev/guard=24dadcdc-af2c-4b17-bf39-65a5b596ae98.net.ports-port.dae7b385-5dff-40ca-98b3-a78e51631d3d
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
    resourceClaimName: port-nic-03137
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:15:00Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"1feceb13-112c-4092-884d-206e1dd78b9b"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-ae425
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: 8a9b4a16-69f8-4f03-87c4-d8151dc70039
  resourceVersion: '1028'
  uid: 5ff86c05-3a67-4cb9-b27b-48d21c1cff68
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
        shareID: 1feceb13-112c-4092-884d-206e1dd78b9b
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:02Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:02Z'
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
          mac: d6:b4:20:bc:0d:68
          mtu: 1500
          state:
            mac: d6:b4:20:bc:0d:68
            name: upli4f8b-6b9ac4
            tag: macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan:
            mac: d6:b4:20:bc:0d:68
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2jxzlrk5/netns/cni-17d920b1-b540-413f-9421-e8447cc74902
        netnsCookie: 7:4026533635
        podName: checked
        podNamespace: default
        podUID: 8a9b4a16-69f8-4f03-87c4-d8151dc70039
        sandbox: 8a80fad962e44a40b02c9327863a2089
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
        mac: d6:b4:20:bc:0d:68
        name: upli4f8b-6b9ac4
        tag: macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli4f8b-6b9ac4
        tag: macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
      pluginVersion: 0.1.10
      selectedByName: true
      shareID: 1feceb13-112c-4092-884d-206e1dd78b9b
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: d6:b4:20:bc:0d:68
        master: null
        mtu: 1500
        name: upli4f8b-6b9ac4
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
        identity: tag:macvlan-47cdc9e9/5ff86c05-3a67-4cb9-b27b-48d21c1cff68/net/uplink0-mv/1feceb13-112c-4092-884d-206e1dd78b9b
        link: upli4f8b-6b9ac4
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: d6:b4:20:bc:0d:68
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 1feceb13-112c-4092-884d-206e1dd78b9b
  reservedFor:
  - name: checked
    resource: pods
    uid: 8a9b4a16-69f8-4f03-87c4-d8151dc70039
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-09T22:15:00Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"dae7b385-5dff-40ca-98b3-a78e51631d3d"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-03137
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: 3e1ddf57-8b81-44af-8ba9-9ca2f45c0539
  resourceVersion: '1027'
  uid: 24dadcdc-af2c-4b17-bf39-65a5b596ae98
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
        shareID: dae7b385-5dff-40ca-98b3-a78e51631d3d
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-09T22:15:02Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-09T22:15:02Z'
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
          mac: 02:08:25:71:2d:3b
          mtu: 1500
          state:
            name: portb3c8-d48104
            tag: bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
        bootID: 105e5f94-a646-43f1-823b-d2a9ab1a43f6
        linkPlugins:
        - pending: false
          plan:
            mac: 02:08:25:71:2d:3b
            outside: 9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-2jxzlrk5/netns/cni-33fd852e-e1ce-46e5-bb0e-56c917b09774
        netnsCookie: 7:4026533573
        podName: port
        podNamespace: default
        podUID: 3e1ddf57-8b81-44af-8ba9-9ca2f45c0539
        sandbox: bad66fb7edde40d394acad51f7887bb3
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
        name: portb3c8-d48104
        tag: bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: portb3c8-d48104
        tag: bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
      pluginVersion: 0.1.10
      private:
        create: false
        vlans: []
      shareID: dae7b385-5dff-40ca-98b3-a78e51631d3d
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 02:08:25:71:2d:3b
        master: null
        mtu: 1500
        name: portb3c8-d48104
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
        identity: tag:bridge-411849ac/24dadcdc-af2c-4b17-bf39-65a5b596ae98/net/ports-port/dae7b385-5dff-40ca-98b3-a78e51631d3d
        link: portb3c8-d48104
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:08:25:71:2d:3b
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: dae7b385-5dff-40ca-98b3-a78e51631d3d
  reservedFor:
  - name: port
    resource: pods
    uid: 3e1ddf57-8b81-44af-8ba9-9ca2f45c0539
