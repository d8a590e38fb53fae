apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: checked
  resourceVersion: '1006'
  uid: 377f8635-8cbe-45a4-a27f-748319eea1c5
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
  creationTimestamp: '2027-01-08T00:47:24Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: c1244ebd-e919-466f-94d3-d41d81331924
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
  uid: 1536fe2c-bfa3-45a2-9985-437f712b63e8
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: port
  resourceVersion: '1009'
  uid: 03637fa6-080d-497e-ada6-9864632b72d9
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
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1007'
  uid: e2de3578-64dd-4f5f-91a7-7731de61c876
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
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1010'
  uid: 4f53a64d-0bc6-4766-9512-2866d67027ea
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
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1033'
  uid: fba78466-f73a-4219-a61f-7991321d875f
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
        resourceID: net.dragoman.dev/guard=78d37e0d-02bf-437b-aa6f-ff2f6528b214.net.uplink0-mv.22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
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
    resourceClaimName: checked-nic-63f37
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1025'
  uid: 694a716e-1548-4fbd-8988-27162b0e4d3b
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
  creationTimestamp: '2027-01-08T00:47:35Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1030'
  uid: 956fc926-a5be-4d09-82d4-a91a29edb7c7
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
        resourceID: net.dragoman.dev/guard=86f23a83-0482-48ad-b4e0-aa1f3ebeb254.net.ports-port.c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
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
    resourceClaimName: port-nic-e5159
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"22a55927-0b6a-4c3c-bdd2-64e8e5b9c833"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-63f37
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: fba78466-f73a-4219-a61f-7991321d875f
  resourceVersion: '1034'
  uid: 78d37e0d-02bf-437b-aa6f-ff2f6528b214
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
        shareID: 22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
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
          mac: 5e:97:e6:a3:f4:a9
          mtu: 1500
          state:
            mac: 5e:97:e6:a3:f4:a9
            name: upli7653-e09641
            tag: macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan:
            mac: 5e:97:e6:a3:f4:a9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-fbnf3bes/netns/cni-5cd85190-03de-4e97-8fb8-60e664c79a98
        netnsCookie: 7:4026532566
        podName: checked
        podNamespace: default
        podUID: fba78466-f73a-4219-a61f-7991321d875f
        sandbox: 8d05fea14af440d7b99b4174aca96800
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
        mac: 5e:97:e6:a3:f4:a9
        name: upli7653-e09641
        tag: macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: upli7653-e09641
        tag: macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
      pluginVersion: 0.1.8
      selectedByName: true
      shareID: 22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
        ifindex: 10
        kind: macvlan
        linkmode: 0
        mac: 5e:97:e6:a3:f4:a9
        master: null
        mtu: 1500
        name: upli7653-e09641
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
        identity: tag:macvlan-47cdc9e9/78d37e0d-02bf-437b-aa6f-ff2f6528b214/net/uplink0-mv/22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
        link: upli7653-e09641
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 5e:97:e6:a3:f4:a9
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 22a55927-0b6a-4c3c-bdd2-64e8e5b9c833
  reservedFor:
  - name: checked
    resource: pods
    uid: fba78466-f73a-4219-a61f-7991321d875f
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-08T00:47:35Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"c8e2377f-c61c-4a7b-8e67-e91dfeb37a86"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-e5159
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: 956fc926-a5be-4d09-82d4-a91a29edb7c7
  resourceVersion: '1027'
  uid: 86f23a83-0482-48ad-b4e0-aa1f3ebeb254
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
        shareID: c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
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
          mac: 02:81:3f:d6:50:a2
          mtu: 1500
          state:
            name: portf00b-24470d
            tag: bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
        bootID: 3f062a63-e12f-4cd7-baf3-a4522b773cd4
        linkPlugins:
        - pending: false
          plan:
            mac: 02:81:3f:d6:50:a2
            outside: 8
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-fbnf3bes/netns/cni-0a243ebe-5284-4969-a510-ead0cad727e8
        netnsCookie: 7:4026532631
        podName: port
        podNamespace: default
        podUID: 956fc926-a5be-4d09-82d4-a91a29edb7c7
        sandbox: ebe870bd2ad24581b0b8c2110822fe69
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
        name: portf00b-24470d
        tag: bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: portf00b-24470d
        tag: bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
      pluginVersion: 0.1.8
      private:
        create: false
        vlans: []
      shareID: c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
        ifindex: 9
        kind: veth
        linkmode: 0
        mac: 02:81:3f:d6:50:a2
        master: null
        mtu: 1500
        name: portf00b-24470d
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
        identity: tag:bridge-411849ac/86f23a83-0482-48ad-b4e0-aa1f3ebeb254/net/ports-port/c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
        link: portf00b-24470d
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:81:3f:d6:50:a2
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: c8e2377f-c61c-4a7b-8e67-e91dfeb37a86
  reservedFor:
  - name: port
    resource: pods
    uid: 956fc926-a5be-4d09-82d4-a91a29edb7c7
