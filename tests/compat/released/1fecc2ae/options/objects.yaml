apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 1
  name: checked
  resourceVersion: '1006'
  uid: 02c34547-960c-48dc-9c9b-025cfcf16f5b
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
  creationTimestamp: '2027-01-01T20:18:43Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 5a1a5ca8-ef72-4552-b14f-aceabddb2e9c
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:43Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: b3f03c26-327c-47d7-baa0-29bdaec80685
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 1
  name: port
  resourceVersion: '1009'
  uid: 4587285d-fb8d-4751-8567-f151a0d89fc2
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
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1007'
  uid: b8a67587-10c7-4561-87a6-5f8571b1b516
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
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1010'
  uid: abf29fc7-f7de-496b-bbce-be6a357f0c62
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
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1033'
  uid: 0d88e5cb-816f-4b63-9b19-a461926f35ca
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
        resourceID: net.dragoman.dev/guard=0002735a-0000-4476-89e2-55ecd9b4b760.net.uplink0-mv.375903c4-2c4d-4794-9663-efeecf40d573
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
    resourceClaimName: checked-nic-dd739
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1026'
  uid: 0d88b1f2-bbc9-49d5-9181-2ee524bd80a6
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
  creationTimestamp: '2027-01-01T20:18:45Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1030'
  uid: 32f994c2-3bea-424d-aa6c-f9aa32147d79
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
        resourceID: net.dragoman.dev/guard=a41d00c3-4753-4ae1-a780-302c882a22d3.net.ports-port.8e1d3031-76b9-428e-a128-b511a9fac6f7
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
    resourceClaimName: port-nic-14d14
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:45Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"375903c4-2c4d-4794-9663-efeecf40d573"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-dd739
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: 0d88e5cb-816f-4b63-9b19-a461926f35ca
  resourceVersion: '1034'
  uid: 0002735a-0000-4476-89e2-55ecd9b4b760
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
        shareID: 375903c4-2c4d-4794-9663-efeecf40d573
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:46Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:46Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.5/24
          - 2001:db8::5/64
          mac: 4e:9e:5f:00:19:4b
          state:
            name: uplib4e2-1da170
            tag: macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan:
            mac: 4e:9e:5f:00:19:4b
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-1dh083rg/netns/cni-9b51f145-f49f-4047-bbcd-9972039a6691
        netnsCookie: 4:4026532801
        podName: checked
        podNamespace: default
        podUID: 0d88e5cb-816f-4b63-9b19-a461926f35ca
        sandbox: 96eff73472d84ba5a960a697884cb50a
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
        name: uplib4e2-1da170
        tag: macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplib4e2-1da170
        tag: macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
      pluginVersion: 0.1.4
      selectedByName: true
      shareID: 375903c4-2c4d-4794-9663-efeecf40d573
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: 4e:9e:5f:00:19:4b
        master: null
        mtu: 1500
        name: uplib4e2-1da170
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
        identity: tag:macvlan-47cdc9e9/0002735a-0000-4476-89e2-55ecd9b4b760/net/uplink0-mv/375903c4-2c4d-4794-9663-efeecf40d573
        link: uplib4e2-1da170
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 4e:9e:5f:00:19:4b
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 375903c4-2c4d-4794-9663-efeecf40d573
  reservedFor:
  - name: checked
    resource: pods
    uid: 0d88e5cb-816f-4b63-9b19-a461926f35ca
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-01T20:18:45Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"8e1d3031-76b9-428e-a128-b511a9fac6f7"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-14d14
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: 32f994c2-3bea-424d-aa6c-f9aa32147d79
  resourceVersion: '1027'
  uid: a41d00c3-4753-4ae1-a780-302c882a22d3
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
        shareID: 8e1d3031-76b9-428e-a128-b511a9fac6f7
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-01T20:18:46Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-01T20:18:46Z'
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
      apiVersion: status.dragoman.dev/v1
      attachment:
        attached:
          autoconfigured: []
          interface: net1
          ips:
          - 192.0.2.5/24
          - 2001:db8::5/64
          mac: 02:f5:06:16:75:04
          state:
            name: portb318-90ed9d
            tag: bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
        bootID: 39910549-d880-4f58-934e-95c559628bc2
        linkPlugins:
        - pending: false
          plan:
            mac: 02:f5:06:16:75:04
            outside: 9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-1dh083rg/netns/cni-e2c8b767-8c12-41e2-ac5e-301b7fc1ad32
        netnsCookie: 4:4026532734
        podName: port
        podNamespace: default
        podUID: 32f994c2-3bea-424d-aa6c-f9aa32147d79
        sandbox: a1c67a98ff194dd08e2bfaa3d9c0a8db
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
        name: portb318-90ed9d
        tag: bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: portb318-90ed9d
        tag: bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
      pluginVersion: 0.1.4
      private:
        create: false
        vlans: []
      shareID: 8e1d3031-76b9-428e-a128-b511a9fac6f7
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 02:f5:06:16:75:04
        master: null
        mtu: 1500
        name: portb318-90ed9d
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
        identity: tag:bridge-411849ac/a41d00c3-4753-4ae1-a780-302c882a22d3/net/ports-port/8e1d3031-76b9-428e-a128-b511a9fac6f7
        link: portb318-90ed9d
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:f5:06:16:75:04
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: 8e1d3031-76b9-428e-a128-b511a9fac6f7
  reservedFor:
  - name: port
    resource: pods
    uid: 32f994c2-3bea-424d-aa6c-f9aa32147d79
