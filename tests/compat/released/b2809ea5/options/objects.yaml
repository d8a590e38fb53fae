apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 1
  name: checked
  resourceVersion: '1006'
  uid: b5db06e1-be06-4b67-83ed-242bd1b71628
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
  creationTimestamp: '2027-01-03T07:48:20Z'
  generation: 1
  name: devices
  resourceVersion: '1003'
  uid: 99ab2b51-dbde-47c3-b140-6edd812fe256
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:20Z'
  generation: 1
  name: dummy
  resourceVersion: '1004'
  uid: 19ad5a1b-2aa3-4e31-bfdd-3ae8292a631a
spec:
  selectors:
  - cel:
      expression: device.driver == "net.dragoman.dev" && device.attributes["net.dragoman.dev"].deviceManager
        == "dummy"
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 1
  name: port
  resourceVersion: '1009'
  uid: 62c9a870-bbe8-499f-9bf6-cd9f6f6b14e8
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
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 1
  name: checked
  namespace: default
  resourceVersion: '1007'
  uid: 1635e798-36e7-49c0-93d6-9e4526616798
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
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 1
  name: port
  namespace: default
  resourceVersion: '1010'
  uid: 965ec9f2-b767-45c6-9650-dfd29ae310b3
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
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 2
  name: checked
  namespace: default
  resourceVersion: '1033'
  uid: 406def79-ee27-49e5-a440-efac2097e237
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
        resourceID: net.dragoman.dev/guard=c725f45c-fe01-46ba-bb36-da3f577de50e.net.uplink0-mv.a0d9d9be-7f18-4d3a-9319-f67f223baff8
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
    resourceClaimName: checked-nic-e16cb
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 1
  name: pinned
  namespace: default
  resourceVersion: '1025'
  uid: 40ab6683-a2a3-4ff5-b09e-96d7980a5b01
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
  creationTimestamp: '2027-01-03T07:48:22Z'
  generation: 2
  name: port
  namespace: default
  resourceVersion: '1030'
  uid: 6f9fb2d4-12fd-4b2f-844b-094244e496db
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
        resourceID: net.dragoman.dev/guard=fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8.net.ports-port.c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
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
    resourceClaimName: port-nic-a3689
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:22Z'
  generateName: checked-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"uplink0-mv","shareID":"a0d9d9be-7f18-4d3a-9319-f67f223baff8"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: checked-nic-e16cb
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: checked
    uid: 406def79-ee27-49e5-a440-efac2097e237
  resourceVersion: '1027'
  uid: c725f45c-fe01-46ba-bb36-da3f577de50e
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
        shareID: a0d9d9be-7f18-4d3a-9319-f67f223baff8
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:22Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:22Z'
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
          mac: a6:5a:6d:7e:39:c7
          state:
            name: uplia884-648e74
            tag: macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan:
            mac: a6:5a:6d:7e:39:c7
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-0cl42xpv/netns/cni-42341f0f-b68d-48f6-ab9e-0bfaf2c247c5
        netnsCookie: 7:4026532441
        podName: checked
        podNamespace: default
        podUID: 406def79-ee27-49e5-a440-efac2097e237
        sandbox: 1c24e4adc96d4d5d925f6a2472106925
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
        name: uplia884-648e74
        tag: macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
      distribution: dragoman-macvlan
      hostLink: null
      identity: tag:macvlan/uplink0-mv
      manager: macvlan
      plan:
        name: uplia884-648e74
        tag: macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
      pluginVersion: 0.1.5
      selectedByName: true
      shareID: a0d9d9be-7f18-4d3a-9319-f67f223baff8
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 18432
          - 0
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
        ifindex: 8
        kind: macvlan
        linkmode: 0
        mac: a6:5a:6d:7e:39:c7
        master: null
        mtu: 1500
        name: uplia884-648e74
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
        identity: tag:macvlan-47cdc9e9/c725f45c-fe01-46ba-bb36-da3f577de50e/net/uplink0-mv/a0d9d9be-7f18-4d3a-9319-f67f223baff8
        link: uplia884-648e74
    device: uplink0-mv
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: a6:5a:6d:7e:39:c7
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: a0d9d9be-7f18-4d3a-9319-f67f223baff8
  reservedFor:
  - name: checked
    resource: pods
    uid: 406def79-ee27-49e5-a440-efac2097e237
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  annotations:
    resource.kubernetes.io/pod-claim-name: nic
  creationTimestamp: '2027-01-03T07:48:22Z'
  generateName: port-nic-
  generation: 1
  labels: {}
  managedFields:
  - fieldsType: FieldsV1
    fieldsV1:
      f:status:
        f:devices:
          k:{"driver":"net.dragoman.dev","pool":"sandbox","device":"ports-port","shareID":"c6c3b613-3ed7-4b2b-80ec-b5f1274e3846"}: {}
    manager: net.dragoman.dev
    operation: Apply
    subresource: status
  name: port-nic-a3689
  namespace: default
  ownerReferences:
  - apiVersion: v1
    controller: true
    kind: Pod
    name: port
    uid: 6f9fb2d4-12fd-4b2f-844b-094244e496db
  resourceVersion: '1034'
  uid: fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8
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
        shareID: c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
    nodeSelector:
      nodeSelectorTerms:
      - matchFields:
        - key: metadata.name
          operator: In
          values:
          - sandbox
  devices:
  - conditions:
    - lastTransitionTime: '2027-01-03T07:48:23Z'
      message: the device is prepared
      reason: Prepared
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-03T07:48:23Z'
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
          mac: 02:47:d2:36:fd:38
          state:
            name: porte4d0-92a25a
            tag: bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
        bootID: cea6c5e1-d09b-414a-9b84-106eb18b4a42
        linkPlugins:
        - pending: false
          plan:
            mac: 02:47:d2:36:fd:38
            outside: 9
          type: sourceCheck
        - pending: false
          plan: {}
          type: policy
        netns: /tmp/dragoman-0cl42xpv/netns/cni-774e3e38-4d57-482a-91de-20b0b52ada05
        netnsCookie: 7:4026532446
        podName: port
        podNamespace: default
        podUID: 6f9fb2d4-12fd-4b2f-844b-094244e496db
        sandbox: 86a582b40c2941f897ec271f1b6fc125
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
        name: porte4d0-92a25a
        tag: bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
      distribution: dragoman-bridge
      hostLink: null
      identity: tag:bridge/ports-port
      manager: bridge
      plan:
        name: porte4d0-92a25a
        tag: bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
      pluginVersion: 0.1.5
      private:
        create: false
        vlans: []
      shareID: c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
      singleCdiSpec: true
      snapshot:
        addresses: []
        alias: dragoman:bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
        altnames: []
        broadcast: ff:ff:ff:ff:ff:ff
        ethtool:
          features:
          - 1339886057
          - 24878
        flags: 4096
        group: 0
        gso_max_segs: 65535
        identity: tag:bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
        ifindex: 10
        kind: veth
        linkmode: 0
        mac: 02:47:d2:36:fd:38
        master: null
        mtu: 1500
        name: porte4d0-92a25a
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
        identity: tag:bridge-411849ac/fdb18263-ba07-49a9-9fb6-c9f71a5e8ec8/net/ports-port/c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
        link: porte4d0-92a25a
    device: ports-port
    driver: net.dragoman.dev
    networkData:
      hardwareAddress: 02:47:d2:36:fd:38
      interfaceName: net1
      ips:
      - 192.0.2.5/24
      - 2001:db8::5/64
    pool: sandbox
    shareID: c6c3b613-3ed7-4b2b-80ec-b5f1274e3846
  reservedFor:
  - name: port
    resource: pods
    uid: 6f9fb2d4-12fd-4b2f-844b-094244e496db
