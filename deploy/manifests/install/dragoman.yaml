# Rendered from deploy/chart by `python -m tests.cluster manifests`. Do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: dragoman
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
# Source: dragoman/templates/settings.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  namespace: "dragoman"
  name: dragoman-settings
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: settings
data:
  settings.yaml: |
    blockedPlugins: []
    monitoring:
      listen: 127.0.0.1:9473
    paths:
      cdiDir: /var/run/cdi
      kubeletRoot: /var/lib/kubelet
      nriSocket: /var/run/nri/nri.sock
      proc: /host/proc
      runDir: /run/dragoman
      runtimeSocket: /run/containerd/containerd.sock
      stateDir: /var/lib/dragoman
      sys: /host/sys
---
# Source: dragoman/templates/agent.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  namespace: "dragoman"
  name: dragoman-agent
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: agent
  annotations: {dragoman.dev/crds: kept}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dragoman
      app.kubernetes.io/instance: "dragoman"
      app.kubernetes.io/component: agent
  minReadySeconds: 30
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 10%
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: agent
        app.kubernetes.io/instance: dragoman
        app.kubernetes.io/name: dragoman
      annotations:
        # Covers the settings that need a restart. The agent reloads the others.
        checksum/settings: 06ca4c903957aa2c36b8b996d7be83d9e30965fa026fc6824591a20bbb5f9330
    spec:
      serviceAccountName: dragoman-agent
      hostNetwork: true
      hostPID: false
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      priorityClassName: system-node-critical
      tolerations:
      - operator: Exists
      containers:
        - name: agent
          image: "dragoman:0.1.11"
          imagePullPolicy: IfNotPresent
          args: [agent]
          env:
            - {name: DRAGOMAN_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: DRAGOMAN_POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
            - {name: DRAGOMAN_DRIVER_NAME, value: "net.dragoman.dev"}
          # Two agents share the host's network during an update. A declared port would keep the new pod from being
          # scheduled, and an HTTP probe would reach the old one.
          startupProbe:
            exec: {command: [dragoman-probe, healthz]}
            failureThreshold: 150
            periodSeconds: 2
            timeoutSeconds: 10
          readinessProbe:
            exec: {command: [dragoman-probe, readyz]}
            periodSeconds: 10
            timeoutSeconds: 10
          livenessProbe:
            exec: {command: [dragoman-probe, healthz]}
            periodSeconds: 60
            timeoutSeconds: 10
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests:
              cpu: 20m
              memory: 160Mi
          securityContext:
            capabilities:
              add:
              - NET_ADMIN
              - NET_BROADCAST
              - NET_RAW
              - SYS_ADMIN
              drop:
              - ALL
            readOnlyRootFilesystem: true
            runAsUser: 0
            seLinuxOptions:
              type: spc_t
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - {name: settings, mountPath: /etc/dragoman, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - name: boot-id
              mountPath: "/host/proc/sys/kernel/random"
              readOnly: true
            - name: cdi
              mountPath: "/var/run/cdi"
            - name: kubelet-plugin
              mountPath: "/var/lib/kubelet/plugins/net.dragoman.dev"
            - name: kubelet-registry
              mountPath: "/var/lib/kubelet/plugins_registry"
            - name: net-sysctls
              mountPath: "/host/proc/sys/net"
            - name: netns
              mountPath: "/var/run/netns"
              readOnly: true
              mountPropagation: HostToContainer
            - name: nri
              mountPath: "/var/run/nri"
              readOnly: true
            - name: pod-resources
              mountPath: "/var/lib/kubelet/pod-resources"
              readOnly: true
            - name: run
              mountPath: "/run/dragoman"
            - name: runtime
              mountPath: "/run/containerd"
              readOnly: true
              mountPropagation: HostToContainer
            - name: state
              mountPath: "/var/lib/dragoman"
            - name: sysfs
              mountPath: "/host/sys"
      volumes:
        - name: settings
          configMap: {name: dragoman-settings}
        - name: tmp
          emptyDir: {}
        - name: boot-id
          hostPath: {path: "/proc/sys/kernel/random", type: Directory}
        - name: cdi
          hostPath: {path: "/var/run/cdi", type: DirectoryOrCreate}
        - name: kubelet-plugin
          hostPath: {path: "/var/lib/kubelet/plugins/net.dragoman.dev", type: DirectoryOrCreate}
        - name: kubelet-registry
          hostPath: {path: "/var/lib/kubelet/plugins_registry", type: Directory}
        - name: net-sysctls
          hostPath: {path: "/proc/sys/net", type: Directory}
        - name: netns
          hostPath: {path: "/var/run/netns", type: DirectoryOrCreate}
        - name: nri
          hostPath: {path: "/var/run/nri", type: DirectoryOrCreate}
        - name: pod-resources
          hostPath: {path: "/var/lib/kubelet/pod-resources", type: Directory}
        - name: run
          hostPath: {path: "/run/dragoman", type: DirectoryOrCreate}
        - name: runtime
          hostPath: {path: "/run/containerd", type: DirectoryOrCreate}
        - name: state
          hostPath: {path: "/var/lib/dragoman", type: DirectoryOrCreate}
        - name: sysfs
          hostPath: {path: "/sys", type: Directory}
---
# Source: dragoman/templates/controller.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  namespace: "dragoman"
  name: dragoman-controller
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: controller
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dragoman
      app.kubernetes.io/instance: "dragoman"
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: dragoman
        app.kubernetes.io/name: dragoman
      annotations:
        checksum/settings: fbebe12b6fc70c4b27cc3c3844948818c3e9026f068fe190fd081390e1c95c83
    spec:
      serviceAccountName: dragoman-controller
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      priorityClassName: system-cluster-critical
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 10
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 10
      containers:
        - name: controller
          image: "dragoman:0.1.11"
          imagePullPolicy: IfNotPresent
          args: [controller, "--listen=:8080"]
          env:
            - {name: DRAGOMAN_PATHS__STATE_DIR, value: /tmp/dragoman}
            - {name: DRAGOMAN_DRIVER_NAME, value: "net.dragoman.dev"}
          ports:
            - {name: metrics, containerPort: 8080}
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            timeoutSeconds: 10
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - {name: settings, mountPath: /etc/dragoman, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap: {name: dragoman-settings}
        - name: tmp
          emptyDir: {}
---
# Source: dragoman/templates/admission.yaml
# Tells the policies of other releases that this driver exists. Neither the resource nor the account does.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dragoman-driver-name
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: driver-name
rules:
  - apiGroups: [dragoman.dev]
    resources: [drivers]
    resourceNames: ["net.dragoman.dev"]
    verbs: [use]
---
# Source: dragoman/templates/admission.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dragoman-driver-name
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: driver-name
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dragoman-driver-name}
subjects:
  - {kind: ServiceAccount, name: dragoman-releases, namespace: kube-system}
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-parameters
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: parameters
spec:
  # The agent checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      # Their specs are immutable, and an older claim must still be able to lose its finalizer.
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deviceclasses]
  # Most claims have no parameters, and then cost the API server one expression. Variables cannot be used here.
  matchConditions:
    - name: has-opaque-configuration
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([]).exists(c, has(c.opaque))
  variables:
    - name: config
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([])
    - name: parameters
      expression: >-
        variables.config.filter(c, has(c.opaque) && c.opaque.driver == "net.dragoman.dev")
        .map(c, c.opaque.parameters)
    - name: ofClass
      expression: 'request.kind.kind == "DeviceClass" ? variables.parameters : []'
    # A required parameter needs no value, and neither does one source of addresses beside another.
    - name: empty
      expression: >-
        variables.ofClass.map(p, ["locked", "linkPlugins", "addressFrom", "addresses", "dhcp", "forwarding", "guid", "ipamClaim", "mac", "maxTxRate", "minTxRate", "portIsolation", "preserveDefaultVlan", "rateLimit", "requestedAddresses", "spoofCheck", "vlan", "vlanProtocol", "vlanQos", "vlanTrunk"]
        .filter(k, k in p && (p[k] == null || p[k] == []) && !p.?allowed[?k].?required.hasValue() &&
        !(k in ["addresses", "addressFrom", "dhcp"] &&
        ["addresses", "addressFrom", "dhcp"].exists(s, s in p && p[s] != null && p[s] != []))) +
        ["namespaces"].filter(k, k in p && p[k] == null) +
        ["namespaceSelector"].filter(k, k in p && p[k] == null) +
        [["rateLimit", "ingress"], ["rateLimit", "egress"], ["linkPlugins", "sourceCheck"]]
        .filter(k, k[0] in p && type(p[k[0]]) == map && k[1] in p[k[0]] && p[k[0]][k[1]] == null &&
        !p.?allowed[?k[0]].?required.hasValue()).map(k, k.join("."))
        ).filter(keys, size(keys) > 0)
  validations:
    - expression: size(variables.empty) == 0
      messageExpression: >-
        "parameter " + variables.empty[0][0] + " is empty, which would lift a restriction: give it a value, or remove it"
    - expression: >-
        variables.ofClass.all(p, p.?allowed.orValue({}).all(n, [p.allowed[n]].all(rule,
        (["values", "min", "max", "within"].all(k, !(k in rule)) ||
        ["values", "min", "max", "within"].exists(k, k in rule && rule[k] != null)) &&
        !("min" in rule && "max" in rule && (rule.min == null) != (rule.max == null)))))
      message: a rule under allowed has a key without a value (null), which would widen it
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "locked" in p || "allowed" in p)
      message: locked and allowed belong to the parameters of a device class
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "namespaces" in p)
      message: namespaces belongs to the parameters of a device class
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "namespaceSelector" in p)
      message: namespaceSelector belongs to the parameters of a device class
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "reportAs" in p)
      message: reportAs belongs to the parameters of a device class
    - expression: >-
        variables.parameters.all(p, !("addressFrom" in p) || (type(p["addressFrom"]) == map &&
        p["addressFrom"].all(v0, type(p["addressFrom"][v0]) == string)) && size(p["addressFrom"]) <= 1)
      message: >-
        parameter addressFrom must be a map with one entry, such as {pool: storage}
    - expression: >-
        variables.parameters.all(p, !("addresses" in p) || (type(p["addresses"]) == list && p["addresses"].all(v0,
        type(v0) == string && isCIDR(v0))) && size(p["addresses"]) <= 16)
      message: >-
        parameter addresses must be a list of at most 16 addresses such as 192.0.2.1/24
    - expression: >-
        variables.parameters.all(p, !("allMembersActive" in p) || (type(p["allMembersActive"]) == bool ||
        (type(p["allMembersActive"]) == string || type(p["allMembersActive"]) == int) &&
        string(p["allMembersActive"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter allMembersActive must be true or false
    - expression: >-
        variables.parameters.all(p, !("allMulticast" in p) || p["allMulticast"] == null || (type(p["allMulticast"]) ==
        bool || (type(p["allMulticast"]) == string || type(p["allMulticast"]) == int) &&
        string(p["allMulticast"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter allMulticast must be true or false
    - expression: >-
        variables.parameters.all(p, !("allowed" in p) || type(p["allowed"]) == map && p["allowed"].all(v0,
        type(p["allowed"][v0]) == map && p["allowed"][v0].all(k, k in ["values", "min", "max", "within", "required"])
        && (!("values" in p["allowed"][v0]) || p["allowed"][v0]["values"] == null || type(p["allowed"][v0]["values"])
        == list && p["allowed"][v0]["values"].all(v1, true)) && (!("min" in p["allowed"][v0]) ||
        p["allowed"][v0]["min"] == null || (type(p["allowed"][v0]["min"]) == int || (type(p["allowed"][v0]["min"]) ==
        string || type(p["allowed"][v0]["min"]) == double) &&
        string(p["allowed"][v0]["min"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
        ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))) && (!("max" in
        p["allowed"][v0]) || p["allowed"][v0]["max"] == null || (type(p["allowed"][v0]["max"]) == int ||
        (type(p["allowed"][v0]["max"]) == string || type(p["allowed"][v0]["max"]) == double) &&
        string(p["allowed"][v0]["max"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
        ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))) && (!("within"
        in p["allowed"][v0]) || p["allowed"][v0]["within"] == null || type(p["allowed"][v0]["within"]) == list &&
        p["allowed"][v0]["within"].all(v1, type(v1) == string && (isCIDR(v1) ? cidr(v1) == cidr(v1).masked() :
        isIP(v1) && !ip(v1).isUnspecified()))) && (!("required" in p["allowed"][v0]) ||
        (type(p["allowed"][v0]["required"]) == bool || (type(p["allowed"][v0]["required"]) == string ||
        type(p["allowed"][v0]["required"]) == int) &&
        string(p["allowed"][v0]["required"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))))
      message: >-
        parameter allowed must be a map, each value {values: a list, each item any value; min: an integer or a rate;
        max: an integer or a rate; within: a list, each item a prefix without host bits, or an IP address; required:
        true or false}
    - expression: >-
        variables.parameters.all(p, !("bondMode" in p) || type(p["bondMode"]) == string && ["balance-rr",
        "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"].exists(c, c.lowerAscii()
        == p["bondMode"].lowerAscii()))
      message: >-
        parameter bondMode must be balance-rr or active-backup or balance-xor or broadcast or 802.3ad or balance-tlb
        or balance-alb
    - expression: >-
        variables.parameters.all(p, !("clusterNetworks" in p) || type(p["clusterNetworks"]) == list &&
        p["clusterNetworks"].all(v0, type(v0) == string && (isCIDR(v0) ? cidr(v0) == cidr(v0).masked() : isIP(v0) &&
        !ip(v0).isUnspecified())))
      message: >-
        parameter clusterNetworks must be a list, each item a prefix without host bits, or an IP address
    - expression: >-
        variables.parameters.all(p, !("confineRoutes" in p) || (type(p["confineRoutes"]) == bool ||
        (type(p["confineRoutes"]) == string || type(p["confineRoutes"]) == int) &&
        string(p["confineRoutes"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter confineRoutes must be true or false
    - expression: >-
        variables.parameters.all(p, !("detachEbpf" in p) || (type(p["detachEbpf"]) == bool || (type(p["detachEbpf"])
        == string || type(p["detachEbpf"]) == int) &&
        string(p["detachEbpf"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter detachEbpf must be true or false
    - expression: >-
        variables.parameters.all(p, !("detectConflicts" in p) || (type(p["detectConflicts"]) == bool ||
        (type(p["detectConflicts"]) == string || type(p["detectConflicts"]) == int) &&
        string(p["detectConflicts"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter detectConflicts must be true or false
    - expression: >-
        variables.parameters.all(p, !("dhcp" in p) || (type(p["dhcp"]) == bool || (type(p["dhcp"]) == string ||
        type(p["dhcp"]) == int) &&
        string(p["dhcp"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter dhcp must be true or false
    - expression: >-
        variables.parameters.all(p, !("dhcpDefaultRoute" in p) || p["dhcpDefaultRoute"] == null ||
        type(p["dhcpDefaultRoute"]) == string && ["preferred", "fallback"].exists(c, c.lowerAscii() ==
        p["dhcpDefaultRoute"].lowerAscii()))
      message: >-
        parameter dhcpDefaultRoute must be preferred or fallback
    - expression: >-
        variables.parameters.all(p, !("dhcpSendHostname" in p) || (type(p["dhcpSendHostname"]) == bool ||
        (type(p["dhcpSendHostname"]) == string || type(p["dhcpSendHostname"]) == int) &&
        string(p["dhcpSendHostname"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter dhcpSendHostname must be true or false
    - expression: >-
        variables.parameters.all(p, !("downDelay" in p) || (type(p["downDelay"]) == int || (type(p["downDelay"]) ==
        string || type(p["downDelay"]) == double) && string(p["downDelay"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      message: >-
        parameter downDelay must be a whole number
    - expression: >-
        variables.parameters.all(p, !("driver" in p) || p["driver"] == null || type(p["driver"]) == string &&
        ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == p["driver"].lowerAscii()))
      message: >-
        parameter driver must be kernel or vfio-pci
    - expression: >-
        variables.parameters.all(p, !("ethtool" in p) || p["ethtool"] == null || type(p["ethtool"]) == map &&
        p["ethtool"].all(k, k in ["features", "privateFlags", "rings", "channels"]) && (!("features" in p["ethtool"])
        || type(p["ethtool"]["features"]) == map && p["ethtool"]["features"].all(v0,
        (type(p["ethtool"]["features"][v0]) == bool || (type(p["ethtool"]["features"][v0]) == string ||
        type(p["ethtool"]["features"][v0]) == int) &&
        string(p["ethtool"]["features"][v0]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))))
        && (!("privateFlags" in p["ethtool"]) || type(p["ethtool"]["privateFlags"]) == map &&
        p["ethtool"]["privateFlags"].all(v0, (type(p["ethtool"]["privateFlags"][v0]) == bool ||
        (type(p["ethtool"]["privateFlags"][v0]) == string || type(p["ethtool"]["privateFlags"][v0]) == int) &&
        string(p["ethtool"]["privateFlags"][v0]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))))
        && (!("rings" in p["ethtool"]) || p["ethtool"]["rings"] == null || type(p["ethtool"]["rings"]) == map &&
        p["ethtool"]["rings"].all(k, k in ["rx", "rxMini", "rxJumbo", "tx"]) && (!("rx" in p["ethtool"]["rings"]) ||
        p["ethtool"]["rings"]["rx"] == null || (type(p["ethtool"]["rings"]["rx"]) == int ||
        (type(p["ethtool"]["rings"]["rx"]) == string || type(p["ethtool"]["rings"]["rx"]) == double) &&
        string(p["ethtool"]["rings"]["rx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("rxMini" in
        p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxMini"] == null || (type(p["ethtool"]["rings"]["rxMini"]) ==
        int || (type(p["ethtool"]["rings"]["rxMini"]) == string || type(p["ethtool"]["rings"]["rxMini"]) == double) &&
        string(p["ethtool"]["rings"]["rxMini"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("rxJumbo" in
        p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxJumbo"] == null || (type(p["ethtool"]["rings"]["rxJumbo"])
        == int || (type(p["ethtool"]["rings"]["rxJumbo"]) == string || type(p["ethtool"]["rings"]["rxJumbo"]) ==
        double) && string(p["ethtool"]["rings"]["rxJumbo"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("tx" in
        p["ethtool"]["rings"]) || p["ethtool"]["rings"]["tx"] == null || (type(p["ethtool"]["rings"]["tx"]) == int ||
        (type(p["ethtool"]["rings"]["tx"]) == string || type(p["ethtool"]["rings"]["tx"]) == double) &&
        string(p["ethtool"]["rings"]["tx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))) && (!("channels" in p["ethtool"])
        || p["ethtool"]["channels"] == null || type(p["ethtool"]["channels"]) == map &&
        p["ethtool"]["channels"].all(k, k in ["rx", "tx", "other", "combined"]) && (!("rx" in
        p["ethtool"]["channels"]) || p["ethtool"]["channels"]["rx"] == null || (type(p["ethtool"]["channels"]["rx"])
        == int || (type(p["ethtool"]["channels"]["rx"]) == string || type(p["ethtool"]["channels"]["rx"]) == double)
        && string(p["ethtool"]["channels"]["rx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("tx" in
        p["ethtool"]["channels"]) || p["ethtool"]["channels"]["tx"] == null || (type(p["ethtool"]["channels"]["tx"])
        == int || (type(p["ethtool"]["channels"]["tx"]) == string || type(p["ethtool"]["channels"]["tx"]) == double)
        && string(p["ethtool"]["channels"]["tx"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("other" in
        p["ethtool"]["channels"]) || p["ethtool"]["channels"]["other"] == null ||
        (type(p["ethtool"]["channels"]["other"]) == int || (type(p["ethtool"]["channels"]["other"]) == string ||
        type(p["ethtool"]["channels"]["other"]) == double) &&
        string(p["ethtool"]["channels"]["other"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("combined" in
        p["ethtool"]["channels"]) || p["ethtool"]["channels"]["combined"] == null ||
        (type(p["ethtool"]["channels"]["combined"]) == int || (type(p["ethtool"]["channels"]["combined"]) == string ||
        type(p["ethtool"]["channels"]["combined"]) == double) &&
        string(p["ethtool"]["channels"]["combined"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))))
      message: >-
        parameter ethtool must be {features: a map, each value true or false; privateFlags: a map, each value true or
        false; rings: {rx: a whole number; rxMini: a whole number; rxJumbo: a whole number; tx: a whole number};
        channels: {rx: a whole number; tx: a whole number; other: a whole number; combined: a whole number}}
    - expression: >-
        variables.parameters.all(p, !("failOverMac" in p) || p["failOverMac"] == null || type(p["failOverMac"]) ==
        string && ["none", "active", "follow"].exists(c, c.lowerAscii() == p["failOverMac"].lowerAscii()))
      message: >-
        parameter failOverMac must be none or active or follow
    - expression: >-
        variables.parameters.all(p, !("forwarding" in p) || p["forwarding"] == null || (type(p["forwarding"]) == bool
        || (type(p["forwarding"]) == string || type(p["forwarding"]) == int) &&
        string(p["forwarding"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter forwarding must be true or false
    - expression: >-
        variables.parameters.all(p, !("gatewayAddresses" in p) || type(p["gatewayAddresses"]) == list &&
        p["gatewayAddresses"].all(v0, type(v0) == string && isCIDR(v0)))
      message: >-
        parameter gatewayAddresses must be a list, each item an address with a prefix length
    - expression: >-
        variables.parameters.all(p, !("groIPv4MaxSize" in p) || p["groIPv4MaxSize"] == null ||
        ((type(p["groIPv4MaxSize"]) == int || (type(p["groIPv4MaxSize"]) == string || type(p["groIPv4MaxSize"]) ==
        double) && string(p["groIPv4MaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["groIPv4MaxSize"]) >=
        1 && int(p["groIPv4MaxSize"]) <= 524280)
      message: >-
        parameter groIPv4MaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("groMaxSize" in p) || p["groMaxSize"] == null || ((type(p["groMaxSize"]) == int
        || (type(p["groMaxSize"]) == string || type(p["groMaxSize"]) == double) &&
        string(p["groMaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["groMaxSize"]) >= 1 &&
        int(p["groMaxSize"]) <= 524280)
      message: >-
        parameter groMaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("gsoIPv4MaxSize" in p) || p["gsoIPv4MaxSize"] == null ||
        ((type(p["gsoIPv4MaxSize"]) == int || (type(p["gsoIPv4MaxSize"]) == string || type(p["gsoIPv4MaxSize"]) ==
        double) && string(p["gsoIPv4MaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["gsoIPv4MaxSize"]) >=
        1 && int(p["gsoIPv4MaxSize"]) <= 524280)
      message: >-
        parameter gsoIPv4MaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("gsoMaxSize" in p) || p["gsoMaxSize"] == null || ((type(p["gsoMaxSize"]) == int
        || (type(p["gsoMaxSize"]) == string || type(p["gsoMaxSize"]) == double) &&
        string(p["gsoMaxSize"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["gsoMaxSize"]) >= 1 &&
        int(p["gsoMaxSize"]) <= 524280)
      message: >-
        parameter gsoMaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("guid" in p) || p["guid"] == null || (type(p["guid"]) == string) &&
        string(p["guid"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){7}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){3}|(0x)?[0-9a-fA-F]{16})$"))
      message: >-
        parameter guid must be a GUID of eight bytes such as 02:00:00:00:00:00:00:01
    - expression: >-
        variables.parameters.all(p, !("hairpin" in p) || (type(p["hairpin"]) == bool || (type(p["hairpin"]) == string
        || type(p["hairpin"]) == int) &&
        string(p["hairpin"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter hairpin must be true or false
    - expression: >-
        variables.parameters.all(p, !("inherit" in p) || type(p["inherit"]) == list && p["inherit"].all(v0, type(v0)
        == string && ["addresses", "neighbours", "routes"].exists(c, c.lowerAscii() == v0.lowerAscii())))
      message: >-
        parameter inherit must be a list, each item addresses or neighbours or routes
    - expression: >-
        variables.parameters.all(p, !("interfaceSysctlIPv4" in p) || (type(p["interfaceSysctlIPv4"]) == map &&
        p["interfaceSysctlIPv4"].all(v0, (type(p["interfaceSysctlIPv4"][v0]) == string ||
        type(p["interfaceSysctlIPv4"][v0]) == bool || type(p["interfaceSysctlIPv4"][v0]) == int) &&
        string(p["interfaceSysctlIPv4"][v0]).matches("^([\\s\\S]*)$"))) && p["interfaceSysctlIPv4"].all(k,
        k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv4"][k] != ""))
      message: >-
        parameter interfaceSysctlIPv4 must be a map from names such as arp_filter to numbers
    - expression: >-
        variables.parameters.all(p, !("interfaceSysctlIPv6" in p) || (type(p["interfaceSysctlIPv6"]) == map &&
        p["interfaceSysctlIPv6"].all(v0, (type(p["interfaceSysctlIPv6"][v0]) == string ||
        type(p["interfaceSysctlIPv6"][v0]) == bool || type(p["interfaceSysctlIPv6"][v0]) == int) &&
        string(p["interfaceSysctlIPv6"][v0]).matches("^([\\s\\S]*)$"))) && p["interfaceSysctlIPv6"].all(k,
        k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv6"][k] != ""))
      message: >-
        parameter interfaceSysctlIPv6 must be a map from names such as arp_filter to numbers
    - expression: >-
        variables.parameters.all(p, !("ipamClaim" in p) || p["ipamClaim"] == null || type(p["ipamClaim"]) == map &&
        p["ipamClaim"].all(k, k in ["name", "network"]) && (!("name" in p["ipamClaim"]) || p["ipamClaim"]["name"] ==
        null || type(p["ipamClaim"]["name"]) == string) && (!("network" in p["ipamClaim"]) ||
        p["ipamClaim"]["network"] == null || type(p["ipamClaim"]["network"]) == string))
      message: >-
        parameter ipamClaim must be {name: a string; network: a string}
    - expression: >-
        variables.parameters.all(p, !("keepClusterRoutes" in p) || (type(p["keepClusterRoutes"]) == bool ||
        (type(p["keepClusterRoutes"]) == string || type(p["keepClusterRoutes"]) == int) &&
        string(p["keepClusterRoutes"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter keepClusterRoutes must be true or false
    - expression: >-
        variables.parameters.all(p, !("lacpRate" in p) || p["lacpRate"] == null || type(p["lacpRate"]) == string &&
        ["slow", "fast"].exists(c, c.lowerAscii() == p["lacpRate"].lowerAscii()))
      message: >-
        parameter lacpRate must be slow or fast
    - expression: >-
        variables.parameters.all(p, !("leaveDown" in p) || (type(p["leaveDown"]) == bool || (type(p["leaveDown"]) ==
        string || type(p["leaveDown"]) == int) &&
        string(p["leaveDown"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter leaveDown must be true or false
    - expression: >-
        variables.parameters.all(p, !("linkPlugins" in p) || ((((p["linkPlugins"] == null || type(p["linkPlugins"]) ==
        map && p["linkPlugins"].all(v0, p["linkPlugins"][v0] == null || type(p["linkPlugins"][v0]) == map &&
        p["linkPlugins"][v0].all(v1, true))) && (type(p["linkPlugins"]) != map || !("nodeAccess" in p["linkPlugins"])
        || p["linkPlugins"]["nodeAccess"] == null || type(p["linkPlugins"]["nodeAccess"]) == map &&
        p["linkPlugins"]["nodeAccess"].all(k, k in ["enabled"]) && (!("enabled" in p["linkPlugins"]["nodeAccess"]) ||
        (type(p["linkPlugins"]["nodeAccess"]["enabled"]) == bool || (type(p["linkPlugins"]["nodeAccess"]["enabled"])
        == string || type(p["linkPlugins"]["nodeAccess"]["enabled"]) == int) &&
        string(p["linkPlugins"]["nodeAccess"]["enabled"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))))
        && (type(p["linkPlugins"]) != map || !("policy" in p["linkPlugins"]) || p["linkPlugins"]["policy"] == null ||
        type(p["linkPlugins"]["policy"]) == map && p["linkPlugins"]["policy"].all(k, k in []))) &&
        (type(p["linkPlugins"]) != map || !("sourceCheck" in p["linkPlugins"]) || p["linkPlugins"]["sourceCheck"] ==
        null || type(p["linkPlugins"]["sourceCheck"]) == map && p["linkPlugins"]["sourceCheck"].all(k, k in
        ["addresses", "routed", "macs", "router", "dhcpServer", "netRaw"]) && (!("addresses" in
        p["linkPlugins"]["sourceCheck"]) || type(p["linkPlugins"]["sourceCheck"]["addresses"]) == list &&
        p["linkPlugins"]["sourceCheck"]["addresses"].all(v0, type(v0) == string && (isCIDR(v0) ? cidr(v0) ==
        cidr(v0).masked() : isIP(v0) && !ip(v0).isUnspecified()))) && (!("routed" in p["linkPlugins"]["sourceCheck"])
        || type(p["linkPlugins"]["sourceCheck"]["routed"]) == list &&
        p["linkPlugins"]["sourceCheck"]["routed"].all(v0, type(v0) == string && (isCIDR(v0) ? cidr(v0) ==
        cidr(v0).masked() : isIP(v0) && !ip(v0).isUnspecified()))) && (!("macs" in p["linkPlugins"]["sourceCheck"]) ||
        type(p["linkPlugins"]["sourceCheck"]["macs"]) == list && p["linkPlugins"]["sourceCheck"]["macs"].all(v0,
        (type(v0) == string) &&
        string(v0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")))
        && (!("router" in p["linkPlugins"]["sourceCheck"]) || (type(p["linkPlugins"]["sourceCheck"]["router"]) == bool
        || (type(p["linkPlugins"]["sourceCheck"]["router"]) == string ||
        type(p["linkPlugins"]["sourceCheck"]["router"]) == int) &&
        string(p["linkPlugins"]["sourceCheck"]["router"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
        && (!("dhcpServer" in p["linkPlugins"]["sourceCheck"]) || (type(p["linkPlugins"]["sourceCheck"]["dhcpServer"])
        == bool || (type(p["linkPlugins"]["sourceCheck"]["dhcpServer"]) == string ||
        type(p["linkPlugins"]["sourceCheck"]["dhcpServer"]) == int) &&
        string(p["linkPlugins"]["sourceCheck"]["dhcpServer"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
        && (!("netRaw" in p["linkPlugins"]["sourceCheck"]) || p["linkPlugins"]["sourceCheck"]["netRaw"] == null ||
        type(p["linkPlugins"]["sourceCheck"]["netRaw"]) == string && ["allow", "refuse"].exists(c, c.lowerAscii() ==
        p["linkPlugins"]["sourceCheck"]["netRaw"].lowerAscii())))) && (type(p["linkPlugins"]) != map || !("rdma" in
        p["linkPlugins"]) || p["linkPlugins"]["rdma"] == null || type(p["linkPlugins"]["rdma"]) == map &&
        p["linkPlugins"]["rdma"].all(k, k in ["deviceLists", "tos", "trafficClass"]) && (!("deviceLists" in
        p["linkPlugins"]["rdma"]) || type(p["linkPlugins"]["rdma"]["deviceLists"]) == list &&
        p["linkPlugins"]["rdma"]["deviceLists"].all(v0, type(v0) == string && ["nccl", "ucx", "nvshmem"].exists(c,
        c.lowerAscii() == v0.lowerAscii()))) && (!("tos" in p["linkPlugins"]["rdma"]) ||
        p["linkPlugins"]["rdma"]["tos"] == null || (type(p["linkPlugins"]["rdma"]["tos"]) == int ||
        (type(p["linkPlugins"]["rdma"]["tos"]) == string || type(p["linkPlugins"]["rdma"]["tos"]) == double) &&
        string(p["linkPlugins"]["rdma"]["tos"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (!("trafficClass" in
        p["linkPlugins"]["rdma"]) || p["linkPlugins"]["rdma"]["trafficClass"] == null ||
        (type(p["linkPlugins"]["rdma"]["trafficClass"]) == int || (type(p["linkPlugins"]["rdma"]["trafficClass"]) ==
        string || type(p["linkPlugins"]["rdma"]["trafficClass"]) == double) &&
        string(p["linkPlugins"]["rdma"]["trafficClass"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))))
      message: >-
        parameter linkPlugins must be a map, each value a map, each value any value; nodeAccess: {enabled: true or
        false}; policy: {}; sourceCheck: {addresses: a list, each item a prefix without host bits, or an IP address;
        routed: a list, each item a prefix without host bits, or an IP address; macs: a list, each item a MAC address
        such as 02:00:00:00:00:01; router: true or false; dhcpServer: true or false; netRaw: allow or refuse}; rdma:
        {deviceLists: a list, each item nccl or ucx or nvshmem; tos: a whole number; trafficClass: a whole number}
    - expression: >-
        variables.parameters.all(p, !("linkState" in p) || p["linkState"] == null || type(p["linkState"]) == string &&
        ["auto", "enable", "disable"].exists(c, c.lowerAscii() == p["linkState"].lowerAscii()))
      message: >-
        parameter linkState must be auto or enable or disable
    - expression: >-
        variables.parameters.all(p, !("locked" in p) || type(p["locked"]) == list && p["locked"].all(v0, type(v0) ==
        string))
      message: >-
        parameter locked must be a list, each item a string
    - expression: >-
        variables.parameters.all(p, !("mac" in p) || p["mac"] == null || ((type(p["mac"]) == string) &&
        string(p["mac"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$"))
        && p["mac"].findAll("[0-9a-fA-F]{2}").join(":").matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$") &&
        !p["mac"].findAll("[0-9a-fA-F]{2}").join(":").matches("^[0:]+$"))
      message: >-
        parameter mac must be a unicast MAC address such as 02:00:00:00:00:01
    - expression: >-
        variables.parameters.all(p, !("maxTxRate" in p) || p["maxTxRate"] == null || (type(p["maxTxRate"]) == int ||
        (type(p["maxTxRate"]) == string || type(p["maxTxRate"]) == double) &&
        string(p["maxTxRate"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
        ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$")))
      message: >-
        parameter maxTxRate must be whole Mbit/s such as 500 or 10Gbit
    - expression: >-
        variables.parameters.all(p, !("members" in p) || type(p["members"]) == list && p["members"].all(v0, type(v0)
        == string))
      message: >-
        parameter members must be a list, each item a string
    - expression: >-
        variables.parameters.all(p, !("miimon" in p) || (type(p["miimon"]) == int || (type(p["miimon"]) == string ||
        type(p["miimon"]) == double) && string(p["miimon"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      message: >-
        parameter miimon must be a whole number
    - expression: >-
        variables.parameters.all(p, !("minTxRate" in p) || p["minTxRate"] == null || (type(p["minTxRate"]) == int ||
        (type(p["minTxRate"]) == string || type(p["minTxRate"]) == double) &&
        string(p["minTxRate"]).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
        ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$")))
      message: >-
        parameter minTxRate must be whole Mbit/s such as 500 or 10Gbit
    - expression: >-
        variables.parameters.all(p, !("mtu" in p) || p["mtu"] == null || ((type(p["mtu"]) == int || (type(p["mtu"]) ==
        string || type(p["mtu"]) == double) && string(p["mtu"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
        int(p["mtu"]) >= 68 && int(p["mtu"]) <= 65536)
      message: >-
        parameter mtu must be an integer from 68 to 65536
    - expression: >-
        variables.parameters.all(p, !("namespaceSelector" in p) || p["namespaceSelector"] == null ||
        type(p["namespaceSelector"]) == map && p["namespaceSelector"].all(k, k in ["matchLabels", "matchExpressions"])
        && (!("matchLabels" in p["namespaceSelector"]) || type(p["namespaceSelector"]["matchLabels"]) == map &&
        p["namespaceSelector"]["matchLabels"].all(v0, type(p["namespaceSelector"]["matchLabels"][v0]) == string)) &&
        (!("matchExpressions" in p["namespaceSelector"]) || type(p["namespaceSelector"]["matchExpressions"]) == list
        && p["namespaceSelector"]["matchExpressions"].all(v0, type(v0) == map && v0.all(k, k in ["key", "operator",
        "values"]) && "key" in v0 && (type(v0["key"]) == string) && "operator" in v0 && (type(v0["operator"]) ==
        string && ["In", "NotIn", "Exists", "DoesNotExist"].exists(c, c.lowerAscii() == v0["operator"].lowerAscii()))
        && (!("values" in v0) || type(v0["values"]) == list && v0["values"].all(v1, type(v1) == string)))))
      message: >-
        parameter namespaceSelector must be {matchLabels: a map, each value a string; matchExpressions: a list, each
        item {key (required): a string; operator (required): In or NotIn or Exists or DoesNotExist; values: a list,
        each item a string}}
    - expression: >-
        variables.parameters.all(p, !("namespaces" in p) || p["namespaces"] == null || type(p["namespaces"]) == list
        && p["namespaces"].all(v0, (type(v0) == string) && v0.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")))
      message: >-
        parameter namespaces must be a list, each item the name of a namespace
    - expression: >-
        variables.parameters.all(p, !("needVhostNet" in p) || p["needVhostNet"] == null || (type(p["needVhostNet"]) ==
        bool || (type(p["needVhostNet"]) == string || type(p["needVhostNet"]) == int) &&
        string(p["needVhostNet"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter needVhostNet must be true or false
    - expression: >-
        variables.parameters.all(p, !("neighbours" in p) || type(p["neighbours"]) == list && p["neighbours"].all(v0,
        type(v0) == map && v0.all(k, k in ["address", "mac"]) && "address" in v0 && (type(v0["address"]) == string &&
        isIP(v0["address"])) && "mac" in v0 && ((type(v0["mac"]) == string) &&
        string(v0["mac"]).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12}|[0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){19}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){9}|(0x)?[0-9a-fA-F]{40})$"))))
      message: >-
        parameter neighbours must be a list, each item {address (required): an IP address; mac (required): a MAC
        address such as 02:00:00:00:00:01}
    - expression: >-
        variables.parameters.all(p, !("parentRdma" in p) || (type(p["parentRdma"]) == bool || (type(p["parentRdma"])
        == string || type(p["parentRdma"]) == int) &&
        string(p["parentRdma"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter parentRdma must be true or false
    - expression: >-
        variables.parameters.all(p, !("podIfName" in p) || p["podIfName"] == null || (type(p["podIfName"]) == string)
        && p["podIfName"].matches("^[!-~]{1,15}$") && !p["podIfName"].matches("[/:%]|^(lo|all|default|[.][.]?)$"))
      message: >-
        parameter podIfName must be an interface name of at most 15 characters, without /, : and %, and not lo
    - expression: >-
        variables.parameters.all(p, !("podSysctls" in p) || (type(p["podSysctls"]) == map && p["podSysctls"].all(v0,
        (type(p["podSysctls"][v0]) == string || type(p["podSysctls"][v0]) == bool || type(p["podSysctls"][v0]) == int)
        && string(p["podSysctls"][v0]).matches("^([\\s\\S]*)$"))) && p["podSysctls"].all(k,
        k.matches("^net([.][A-Za-z0-9_-]{1,64}){2,5}$") && p["podSysctls"][k] != ""))
      message: >-
        parameter podSysctls must be a map with keys such as net.core.somaxconn
    - expression: >-
        variables.parameters.all(p, !("portIsolation" in p) || (type(p["portIsolation"]) == bool ||
        (type(p["portIsolation"]) == string || type(p["portIsolation"]) == int) &&
        string(p["portIsolation"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter portIsolation must be true or false
    - expression: >-
        variables.parameters.all(p, !("preserveDefaultVlan" in p) || p["preserveDefaultVlan"] == null ||
        (type(p["preserveDefaultVlan"]) == bool || (type(p["preserveDefaultVlan"]) == string ||
        type(p["preserveDefaultVlan"]) == int) &&
        string(p["preserveDefaultVlan"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter preserveDefaultVlan must be true or false
    - expression: >-
        variables.parameters.all(p, !("promiscuous" in p) || p["promiscuous"] == null || (type(p["promiscuous"]) ==
        bool || (type(p["promiscuous"]) == string || type(p["promiscuous"]) == int) &&
        string(p["promiscuous"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter promiscuous must be true or false
    - expression: >-
        variables.parameters.all(p, !("promiscuousBridge" in p) || (type(p["promiscuousBridge"]) == bool ||
        (type(p["promiscuousBridge"]) == string || type(p["promiscuousBridge"]) == int) &&
        string(p["promiscuousBridge"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter promiscuousBridge must be true or false
    - expression: >-
        variables.parameters.all(p, !("rateLimit" in p) || p["rateLimit"] == null || type(p["rateLimit"]) == map &&
        p["rateLimit"].all(k, k in ["ingress", "egress", "ingressBurst", "egressBurst"]) && (!("ingress" in
        p["rateLimit"]) || p["rateLimit"]["ingress"] == null || ((type(p["rateLimit"]["ingress"]) == int ||
        (type(p["rateLimit"]["ingress"]) == string || type(p["rateLimit"]["ingress"]) == double ||
        type(p["rateLimit"]["ingress"]) == double) &&
        string(p["rateLimit"]["ingress"]).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
        ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(p["rateLimit"]["ingress"]) == string ||
        double(p["rateLimit"]["ingress"]) >= 8000.0 && double(p["rateLimit"]["ingress"]) <= 1000000000000000.0)) &&
        (!("egress" in p["rateLimit"]) || p["rateLimit"]["egress"] == null || ((type(p["rateLimit"]["egress"]) == int
        || (type(p["rateLimit"]["egress"]) == string || type(p["rateLimit"]["egress"]) == double ||
        type(p["rateLimit"]["egress"]) == double) &&
        string(p["rateLimit"]["egress"]).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
        ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(p["rateLimit"]["egress"]) == string ||
        double(p["rateLimit"]["egress"]) >= 8000.0 && double(p["rateLimit"]["egress"]) <= 1000000000000000.0)) &&
        (!("ingressBurst" in p["rateLimit"]) || p["rateLimit"]["ingressBurst"] == null ||
        ((type(p["rateLimit"]["ingressBurst"]) == int || (type(p["rateLimit"]["ingressBurst"]) == string ||
        type(p["rateLimit"]["ingressBurst"]) == double) &&
        string(p["rateLimit"]["ingressBurst"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
        int(p["rateLimit"]["ingressBurst"]) >= 1 && int(p["rateLimit"]["ingressBurst"]) <= 4294967295) &&
        (!("egressBurst" in p["rateLimit"]) || p["rateLimit"]["egressBurst"] == null ||
        ((type(p["rateLimit"]["egressBurst"]) == int || (type(p["rateLimit"]["egressBurst"]) == string ||
        type(p["rateLimit"]["egressBurst"]) == double) &&
        string(p["rateLimit"]["egressBurst"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
        int(p["rateLimit"]["egressBurst"]) >= 1 && int(p["rateLimit"]["egressBurst"]) <= 4294967295))
      message: >-
        parameter rateLimit must be {ingress: bits per second from 8k to 1P, such as 100M; egress: bits per second
        from 8k to 1P, such as 100M; ingressBurst: an integer from 1 to 4294967295; egressBurst: an integer from 1 to
        4294967295}
    - expression: >-
        variables.parameters.all(p, !("removeDefaultRoute" in p) || (type(p["removeDefaultRoute"]) == bool ||
        (type(p["removeDefaultRoute"]) == string || type(p["removeDefaultRoute"]) == int) &&
        string(p["removeDefaultRoute"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter removeDefaultRoute must be true or false
    - expression: >-
        variables.parameters.all(p, !("reportAs" in p) || p["reportAs"] == null || type(p["reportAs"]) == map &&
        p["reportAs"].all(k, k in ["name", "dns"]) && (!("name" in p["reportAs"]) || type(p["reportAs"]["name"]) ==
        string) && (!("dns" in p["reportAs"]) || p["reportAs"]["dns"] == null || type(p["reportAs"]["dns"]) == map &&
        p["reportAs"]["dns"].all(k, k in ["nameservers", "domain", "search", "options"]) && (!("nameservers" in
        p["reportAs"]["dns"]) || type(p["reportAs"]["dns"]["nameservers"]) == list &&
        p["reportAs"]["dns"]["nameservers"].all(v0, type(v0) == string)) && (!("domain" in p["reportAs"]["dns"]) ||
        p["reportAs"]["dns"]["domain"] == null || type(p["reportAs"]["dns"]["domain"]) == string) && (!("search" in
        p["reportAs"]["dns"]) || type(p["reportAs"]["dns"]["search"]) == list &&
        p["reportAs"]["dns"]["search"].all(v0, type(v0) == string)) && (!("options" in p["reportAs"]["dns"]) ||
        type(p["reportAs"]["dns"]["options"]) == list && p["reportAs"]["dns"]["options"].all(v0, type(v0) ==
        string))))
      message: >-
        parameter reportAs must be {name: a string; dns: {nameservers: a list, each item a string; domain: a string;
        search: a list, each item a string; options: a list, each item a string}}
    - expression: >-
        variables.parameters.all(p, !("requestedAddresses" in p) || type(p["requestedAddresses"]) == list &&
        p["requestedAddresses"].all(v0, type(v0) == string && (isIP(v0) || isCIDR(v0))))
      message: >-
        parameter requestedAddresses must be a list, each item an IP address
    - expression: >-
        variables.parameters.all(p, !("resourceName" in p) || p["resourceName"] == null || type(p["resourceName"]) ==
        string)
      message: >-
        parameter resourceName must be a string
    - expression: >-
        variables.parameters.all(p, !("routes" in p) || type(p["routes"]) == list && p["routes"].all(v0, type(v0) ==
        map && v0.all(k, k in ["destination", "gateway", "source", "metric", "table", "scope", "mtu", "advmss"]) &&
        "destination" in v0 && (type(v0["destination"]) == string && (v0["destination"].lowerAscii() == "default" ||
        (isCIDR(v0["destination"]) ? cidr(v0["destination"]) == cidr(v0["destination"]).masked() :
        isIP(v0["destination"]) && !ip(v0["destination"]).isUnspecified()))) && (!("gateway" in v0) || v0["gateway"]
        == null || type(v0["gateway"]) == string && isIP(v0["gateway"])) && (!("source" in v0) || v0["source"] == null
        || type(v0["source"]) == string && isIP(v0["source"])) && (!("metric" in v0) || v0["metric"] == null ||
        ((type(v0["metric"]) == int || (type(v0["metric"]) == string || type(v0["metric"]) == double) &&
        string(v0["metric"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(v0["metric"]) >= 0 && int(v0["metric"]) <=
        4294967295) && (!("table" in v0) || v0["table"] == null || ((type(v0["table"]) == int || (type(v0["table"]) ==
        string || type(v0["table"]) == double) && string(v0["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
        int(v0["table"]) >= 0 && int(v0["table"]) <= 4294967295) && (!("scope" in v0) || v0["scope"] == null ||
        type(v0["scope"]) == string && ["global", "link", "host"].exists(c, c.lowerAscii() ==
        v0["scope"].lowerAscii())) && (!("mtu" in v0) || v0["mtu"] == null || ((type(v0["mtu"]) == int ||
        (type(v0["mtu"]) == string || type(v0["mtu"]) == double) &&
        string(v0["mtu"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && (int(v0["mtu"]) == 0 || int(v0["mtu"]) >= 68 &&
        int(v0["mtu"]) <= 65536)) && (!("advmss" in v0) || v0["advmss"] == null || ((type(v0["advmss"]) == int ||
        (type(v0["advmss"]) == string || type(v0["advmss"]) == double) &&
        string(v0["advmss"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(v0["advmss"]) >= 0 && int(v0["advmss"]) <=
        65536)))
      message: >-
        parameter routes must be a list, each item {destination (required): default, a prefix without host bits, or an
        IP address; gateway: an IP address; source: an IP address; metric: an integer from 0 to 4294967295; table: an
        integer from 0 to 4294967295; scope: global or link or host; mtu: an integer from 68 to 65536; advmss: an
        integer from 0 to 65536}
    - expression: >-
        variables.parameters.all(p, !("rules" in p) || type(p["rules"]) == list && p["rules"].all(v0, type(v0) == map
        && v0.all(k, k in ["table", "source", "destination", "priority"]) && "table" in v0 && (((type(v0["table"]) ==
        int || (type(v0["table"]) == string || type(v0["table"]) == double) &&
        string(v0["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(v0["table"]) >= 1 && int(v0["table"]) <=
        4294967295) && (!("source" in v0) || v0["source"] == null || type(v0["source"]) == string &&
        (isCIDR(v0["source"]) ? cidr(v0["source"]) == cidr(v0["source"]).masked() : isIP(v0["source"]) &&
        !ip(v0["source"]).isUnspecified())) && (!("destination" in v0) || v0["destination"] == null ||
        type(v0["destination"]) == string && (isCIDR(v0["destination"]) ? cidr(v0["destination"]) ==
        cidr(v0["destination"]).masked() : isIP(v0["destination"]) && !ip(v0["destination"]).isUnspecified())) &&
        (!("priority" in v0) || ((type(v0["priority"]) == int || (type(v0["priority"]) == string ||
        type(v0["priority"]) == double) && string(v0["priority"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) &&
        int(v0["priority"]) >= 0 && int(v0["priority"]) <= 4294967295)))
      message: >-
        parameter rules must be a list, each item {table (required): an integer from 1 to 4294967295; source: a prefix
        without host bits, or an IP address; destination: a prefix without host bits, or an IP address; priority: an
        integer from 0 to 4294967295}
    - expression: >-
        variables.parameters.all(p, !("sourceRouting" in p) || (type(p["sourceRouting"]) == bool ||
        (type(p["sourceRouting"]) == string || type(p["sourceRouting"]) == int) &&
        string(p["sourceRouting"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter sourceRouting must be true or false
    - expression: >-
        variables.parameters.all(p, !("spoofCheck" in p) || p["spoofCheck"] == null || (type(p["spoofCheck"]) == bool
        || (type(p["spoofCheck"]) == string || type(p["spoofCheck"]) == int) &&
        string(p["spoofCheck"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter spoofCheck must be true or false
    - expression: >-
        variables.parameters.all(p, !("tlbDynamicLb" in p) || p["tlbDynamicLb"] == null || (type(p["tlbDynamicLb"]) ==
        bool || (type(p["tlbDynamicLb"]) == string || type(p["tlbDynamicLb"]) == int) &&
        string(p["tlbDynamicLb"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter tlbDynamicLb must be true or false
    - expression: >-
        variables.parameters.all(p, !("trust" in p) || p["trust"] == null || (type(p["trust"]) == bool ||
        (type(p["trust"]) == string || type(p["trust"]) == int) &&
        string(p["trust"]).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$")))
      message: >-
        parameter trust must be true or false
    - expression: >-
        variables.parameters.all(p, !("txQueueLength" in p) || p["txQueueLength"] == null ||
        ((type(p["txQueueLength"]) == int || (type(p["txQueueLength"]) == string || type(p["txQueueLength"]) ==
        double) && string(p["txQueueLength"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["txQueueLength"]) >= 0
        && int(p["txQueueLength"]) <= 1000000)
      message: >-
        parameter txQueueLength must be an integer from 0 to 1000000
    - expression: >-
        variables.parameters.all(p, !("upDelay" in p) || (type(p["upDelay"]) == int || (type(p["upDelay"]) == string
        || type(p["upDelay"]) == double) && string(p["upDelay"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      message: >-
        parameter upDelay must be a whole number
    - expression: >-
        variables.parameters.all(p, !("vlan" in p) || p["vlan"] == null || ((type(p["vlan"]) == int ||
        (type(p["vlan"]) == string || type(p["vlan"]) == double) &&
        string(p["vlan"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["vlan"]) >= 0 && int(p["vlan"]) <= 4094)
      message: >-
        parameter vlan must be an integer from 0 to 4094
    - expression: >-
        variables.parameters.all(p, !("vlanProtocol" in p) || p["vlanProtocol"] == null || type(p["vlanProtocol"]) ==
        string && ["802.1Q", "802.1ad"].exists(c, c.lowerAscii() == p["vlanProtocol"].lowerAscii()))
      message: >-
        parameter vlanProtocol must be 802.1Q or 802.1ad
    - expression: >-
        variables.parameters.all(p, !("vlanQos" in p) || p["vlanQos"] == null || (type(p["vlanQos"]) == int ||
        (type(p["vlanQos"]) == string || type(p["vlanQos"]) == double) &&
        string(p["vlanQos"]).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      message: >-
        parameter vlanQos must be a whole number
    - expression: >-
        variables.parameters.all(p, !("vlanTrunk" in p) || type(p["vlanTrunk"]) == list && p["vlanTrunk"].all(v0,
        (type(v0) == int || (type(v0) == string || type(v0) == double) &&
        string(v0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) || type(v0) == string))
      message: >-
        parameter vlanTrunk must be a list, each item a whole number or a string
    - expression: >-
        variables.parameters.all(p, !("vrf" in p) || p["vrf"] == null || type(p["vrf"]) == map && p["vrf"].all(k, k in
        ["name", "table"]) && (!("name" in p["vrf"]) || (type(p["vrf"]["name"]) == string) &&
        p["vrf"]["name"].matches("^[!-~]{1,15}$") && !p["vrf"]["name"].matches("[/:%]|^(lo|all|default|[.][.]?)$")) &&
        (!("table" in p["vrf"]) || p["vrf"]["table"] == null || ((type(p["vrf"]["table"]) == int ||
        (type(p["vrf"]["table"]) == string || type(p["vrf"]["table"]) == double) &&
        string(p["vrf"]["table"]).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(p["vrf"]["table"]) >= 1 &&
        int(p["vrf"]["table"]) <= 4294967295))
      message: >-
        parameter vrf must be {name: an interface name of at most 15 characters, without /, : and %, and not lo;
        table: an integer from 1 to 4294967295}
    - expression: >-
        variables.parameters.all(p, !("xmitHashPolicy" in p) || p["xmitHashPolicy"] == null ||
        type(p["xmitHashPolicy"]) == string && ["layer2", "layer3+4", "layer2+3", "encap2+3", "encap3+4",
        "vlan+srcmac"].exists(c, c.lowerAscii() == p["xmitHashPolicy"].lowerAscii()))
      message: >-
        parameter xmitHashPolicy must be layer2 or layer3+4 or layer2+3 or encap2+3 or encap3+4 or vlan+srcmac
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-known-keys
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: known-keys
spec:
  # The agent checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      # Their specs are immutable, and an older claim must still be able to lose its finalizer.
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deviceclasses]
  # Most claims have no parameters, and then cost the API server one expression. Variables cannot be used here.
  matchConditions:
    - name: has-opaque-configuration
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([]).exists(c, has(c.opaque))
  variables:
    - name: config
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([])
    - name: parameters
      expression: >-
        variables.config.filter(c, has(c.opaque) && c.opaque.driver == "net.dragoman.dev")
        .map(c, c.opaque.parameters)
    - name: known
      expression: >-
        ["addressFrom", "addresses", "allMembersActive", "allMulticast", "allowed", "bondMode", "clusterNetworks",
        "confineRoutes", "detachEbpf", "detectConflicts", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "downDelay",
        "driver", "ethtool", "failOverMac", "forwarding", "gatewayAddresses", "groIPv4MaxSize", "groMaxSize",
        "gsoIPv4MaxSize", "gsoMaxSize", "guid", "hairpin", "inherit", "interfaceSysctlIPv4", "interfaceSysctlIPv6",
        "ipamClaim", "keepClusterRoutes", "lacpRate", "leaveDown", "linkPlugins", "linkState", "locked", "mac",
        "maxTxRate", "members", "miimon", "minTxRate", "mtu", "namespaceSelector", "namespaces", "needVhostNet",
        "neighbours", "parentRdma", "podIfName", "podSysctls", "portIsolation", "preserveDefaultVlan", "promiscuous",
        "promiscuousBridge", "rateLimit", "removeDefaultRoute", "reportAs", "requestedAddresses", "resourceName",
        "routes", "rules", "sourceRouting", "spoofCheck", "tlbDynamicLb", "trust", "txQueueLength", "upDelay", "vlan",
        "vlanProtocol", "vlanQos", "vlanTrunk", "vrf", "xmitHashPolicy"]
    - name: unknown
      expression: >-
        variables.parameters.map(p, (p.map(k, k) +
        (p.?locked.orValue([]).filter(n, n != "*") + p.?allowed.orValue({}).map(n, n)).map(n, n.split(".")[0]))
        .filter(k, !(k in variables.known))).filter(keys, size(keys) > 0)
  validations:
    - expression: size(variables.unknown) == 0
      messageExpression: >-
        "parameter " + variables.unknown[0][0] + " is unknown: correct it, or, if a third-party manager takes it, " +
        "add it to the chart's admission.extraParameters"
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-driver-name
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: driver-name
spec:
  # The agent checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      # Their specs are immutable, and an older claim must still be able to lose its finalizer.
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [deviceclasses]
  # Most claims have no parameters, and then cost the API server one expression. Variables cannot be used here.
  matchConditions:
    - name: has-opaque-configuration
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([]).exists(c, has(c.opaque))
  variables:
    - name: config
      expression: >-
        dyn(object).?spec.?config.or(dyn(object).?spec.?devices.?config)
        .or(dyn(object).?spec.?spec.?devices.?config).orValue([])
    - name: parameters
      expression: >-
        variables.config.filter(c, has(c.opaque) && c.opaque.driver == "net.dragoman.dev")
        .map(c, c.opaque.parameters)
    - name: selectors
      expression: dyn(object).?spec.?selectors.orValue([]).map(s, s.?cel.?expression.orValue("").replace("'", '"'))
    # A class that selects a driver's devices spells that driver as it means to.
    - name: others
      expression: >-
        variables.config.filter(c, has(c.opaque)).map(c, c.opaque.driver)
        .filter(d, !(d in ["net.dragoman.dev"]))
        .filter(d, !variables.selectors.exists(s, s.contains('"' + d + '"')))
    - name: similar
      expression: >-
        variables.others.filter(d,
        d.lowerAscii() == "dragoman.dev" ||
        d.lowerAscii().matches("^net[.]dragoman([.][^.]*)?$") ||
        d.lowerAscii().replace("-", "").replace(".", "").matches(
        "^(netdrago(mand(ev.?.?|(e.?|.?e|.?)v.?|(e.?.?|.?e.?|.?.?e|.?.?|.?.?)v|e.?.?|(e.?|.?e|.?).?|ve.?|.?ve)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna)d(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma(n.?.?|.?n.?|.?.?n|.?.?|.?.?)|(m.?|.?m|.?)a(n.?|.?n|.?)|(m.?.?|.?m.?|.?.?m|.?.?|.?.?)an|m.?(n.?|.?n|.?)|(m.?|.?m|.?).?n|am(n.?|.?n|.?)|.?amn|mna.?|(m.?|.?m|.?)na)dev|man.?(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna).?ev|madn(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma.?|(m.?|.?m|.?)a|m.?|am)dnev|maned(v.?|.?v|.?)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna)edv)|(netd(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)drag|net.?rag|nedtrag|netrdag)o(mand(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna)dev|man.?ev|madnev|manedv)|(netd(ra(g.?.?|.?g.?|.?.?g|.?.?|.?.?)|(r.?|.?r|.?)a(g.?|.?g|.?)|(r.?.?|.?r.?|.?.?r|.?.?|.?.?)ag|r.?(g.?|.?g|.?)|(r.?|.?r|.?).?g|ar(g.?|.?g|.?)|.?arg|rga.?|(r.?|.?r|.?)ga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)d(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne(t.?.?|.?t.?|.?.?t|.?.?|.?.?)|(n.?|.?n|.?)e(t.?|.?t|.?)|(n.?.?|.?n.?|.?.?n|.?.?|.?.?)et|n.?(t.?|.?t|.?)|(n.?|.?n|.?).?t|en(t.?|.?t|.?)|.?ent|nte.?|(n.?|.?n|.?)te)drag|net.?(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte).?rag|nedt(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne.?|(n.?|.?n|.?)e|n.?|en)dtrag|netrd(ag.?|(a.?|.?a|.?)g|a.?|ga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)rdag)omandev|netdrag.?(mand(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna)dev|man.?ev|madnev|manedv)|(netd(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)drag|net.?rag|nedtrag|netrdag).?mandev|netdraog(mand(ev.?|(e.?|.?e|.?)v|e.?|ve)|(ma(n.?|.?n|.?)|(m.?|.?m|.?)an|m.?n|amn|mna)dev|man.?ev|madnev|manedv)|(netd(ra.?|(r.?|.?r|.?)a|r.?|ar)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)dra|net.?ra|nedtra|netrda)ogmandev|netdragmo(and(ev.?|(e.?|.?e|.?)v|e.?|ve)|(an.?|(a.?|.?a|.?)n|a.?|na)dev|an.?ev|adnev|anedv)|(netd(ra(g.?|.?g|.?)|(r.?|.?r|.?)ag|r.?g|arg|rga)|(ne(t.?|.?t|.?)|(n.?|.?n|.?)et|n.?t|ent|nte)drag|net.?rag|nedtrag|netrdag)moandev)$"))
    # The cost limit of an expression allows two lookups, and that of a message none.
    - name: suspects
      expression: >-
        variables.similar.all(d, d == variables.similar[0]) ? variables.similar[?0].optMap(d, [d]).orValue([]) :
        [variables.similar[0], variables.similar.filter(d, d != variables.similar[0])[0]]
    # Every release registers its driver's name with RBAC, the only other objects that a policy can search.
    - name: misspelt
      expression: >-
        variables.suspects.exists(d, !authorizer.serviceAccount("kube-system", "dragoman-releases")
        .group("dragoman.dev").resource("drivers").name(d).check("use").allowed())
  validations:
    - expression: "!variables.misspelt"
      messageExpression: >-
        "opaque.driver " + variables.suspects.join(" or ") + " looks like a misspelling of net.dragoman.dev" +
        ": correct it, or, if it is another driver, add it to the chart's thirdPartyNames"
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-parameters
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: parameters
spec:
  policyName: dragoman-parameters
  validationActions: ["Deny"]
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-known-keys
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: known-keys
spec:
  policyName: dragoman-known-keys
  validationActions: ["Warn"]
---
# Source: dragoman/templates/admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-driver-name
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: driver-name
spec:
  policyName: dragoman-driver-name
  validationActions: ["Deny"]
---
# Source: dragoman/templates/network-admission.yaml
# Refuses the mistakes that an apply adds to a Network. One that the stored Network has already blocks no edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-network-spec
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: network-spec
spec:
  # The controller checks everything again, so an error in this policy need not block anyone.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [dragoman.dev]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [networks]
  validations:
  - expression: '("ranges" in variables.specs[0] && variables.specs[0]["ranges"] !=
      null ? size(variables.specs[0]["ranges"]) : 0) <= 64 || oldObject != null && ("ranges"
      in variables.specs[0] && variables.specs[0]["ranges"] != null ? size(variables.specs[0]["ranges"])
      : 0) <= ("ranges" in variables.specs[1] && variables.specs[1]["ranges"] != null
      ? size(variables.specs[1]["ranges"]) : 0)'
    messageExpression: '"spec.ranges: can have at most 64 items, not " + string(("ranges"
      in variables.specs[0] && variables.specs[0]["ranges"] != null ? size(variables.specs[0]["ranges"])
      : 0))'
  - expression: '("gateways" in variables.specs[0] && variables.specs[0]["gateways"]
      != null ? size(variables.specs[0]["gateways"]) : 0) <= 64 || oldObject != null
      && ("gateways" in variables.specs[0] && variables.specs[0]["gateways"] != null
      ? size(variables.specs[0]["gateways"]) : 0) <= ("gateways" in variables.specs[1]
      && variables.specs[1]["gateways"] != null ? size(variables.specs[1]["gateways"])
      : 0)'
    messageExpression: '"spec.gateways: can have at most 64 items, not " + string(("gateways"
      in variables.specs[0] && variables.specs[0]["gateways"] != null ? size(variables.specs[0]["gateways"])
      : 0))'
  - expression: '("exclude" in variables.specs[0] && variables.specs[0]["exclude"] !=
      null ? size(variables.specs[0]["exclude"]) : 0) <= 16384 || oldObject != null
      && ("exclude" in variables.specs[0] && variables.specs[0]["exclude"] != null ?
      size(variables.specs[0]["exclude"]) : 0) <= ("exclude" in variables.specs[1] &&
      variables.specs[1]["exclude"] != null ? size(variables.specs[1]["exclude"]) :
      0)'
    messageExpression: '"spec.exclude: can have at most 16384 items, not " + string(("exclude"
      in variables.specs[0] && variables.specs[0]["exclude"] != null ? size(variables.specs[0]["exclude"])
      : 0))'
  - expression: '("groups" in variables.specs[0] && variables.specs[0]["groups"] !=
      null ? size(variables.specs[0]["groups"]) : 0) <= 64 || oldObject != null && ("groups"
      in variables.specs[0] && variables.specs[0]["groups"] != null ? size(variables.specs[0]["groups"])
      : 0) <= ("groups" in variables.specs[1] && variables.specs[1]["groups"] != null
      ? size(variables.specs[1]["groups"]) : 0)'
    messageExpression: '"spec.groups: can have at most 64 items, not " + string(("groups"
      in variables.specs[0] && variables.specs[0]["groups"] != null ? size(variables.specs[0]["groups"])
      : 0))'
  - expression: '("routes" in variables.specs[0] && variables.specs[0]["routes"] !=
      null ? size(variables.specs[0]["routes"]) : 0) <= 256 || oldObject != null &&
      ("routes" in variables.specs[0] && variables.specs[0]["routes"] != null ? size(variables.specs[0]["routes"])
      : 0) <= ("routes" in variables.specs[1] && variables.specs[1]["routes"] != null
      ? size(variables.specs[1]["routes"]) : 0)'
    messageExpression: '"spec.routes: can have at most 256 items, not " + string(("routes"
      in variables.specs[0] && variables.specs[0]["routes"] != null ? size(variables.specs[0]["routes"])
      : 0))'
  - expression: '("namespaces" in variables.specs[0] && variables.specs[0]["namespaces"]
      != null ? size(variables.specs[0]["namespaces"]) : 0) <= 1024 || oldObject !=
      null && ("namespaces" in variables.specs[0] && variables.specs[0]["namespaces"]
      != null ? size(variables.specs[0]["namespaces"]) : 0) <= ("namespaces" in variables.specs[1]
      && variables.specs[1]["namespaces"] != null ? size(variables.specs[1]["namespaces"])
      : 0)'
    messageExpression: '"spec.namespaces: can have at most 1024 items, not " + string(("namespaces"
      in variables.specs[0] && variables.specs[0]["namespaces"] != null ? size(variables.specs[0]["namespaces"])
      : 0))'
  - expression: '("fixed" in variables.specs[0] && variables.specs[0]["fixed"] != null
      ? size(variables.specs[0]["fixed"]) : 0) <= 256 || oldObject != null && ("fixed"
      in variables.specs[0] && variables.specs[0]["fixed"] != null ? size(variables.specs[0]["fixed"])
      : 0) <= ("fixed" in variables.specs[1] && variables.specs[1]["fixed"] != null
      ? size(variables.specs[1]["fixed"]) : 0)'
    messageExpression: '"spec.fixed: can have at most 256 items, not " + string(("fixed"
      in variables.specs[0] && variables.specs[0]["fixed"] != null ? size(variables.specs[0]["fixed"])
      : 0))'
  - expression: '!(!("selectors" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"selectors\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"selectors\":null"))
      || oldObject != null && !("selectors" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"selectors\":null")'
    message: 'spec.selectors: has no value (null), which would lift a restriction; give
      it a value, or remove the key if none is meant'
  - expression: '!(!("vlan" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"vlan\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"vlan\":null"))
      || oldObject != null && !("vlan" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"vlan\":null")'
    message: 'spec.vlan: has no value (null), which would lift a restriction; give it
      a value, or remove the key if none is meant'
  - expression: '!(!("exclude" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"exclude\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"exclude\":null"))
      || oldObject != null && !("exclude" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"exclude\":null")'
    message: 'spec.exclude: has no value (null), which would lift a restriction; give
      it a value, or remove the key if none is meant'
  - expression: '!(!("namespaces" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"namespaces\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaces\":null"))
      || oldObject != null && !("namespaces" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaces\":null")'
    message: 'spec.namespaces: has no value (null), which would lift a restriction;
      give it a value, or remove the key if none is meant'
  - expression: '!(!("namespaceSelector" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"namespaceSelector\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaceSelector\":null"))
      || oldObject != null && !("namespaceSelector" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"namespaceSelector\":null")'
    message: 'spec.namespaceSelector: has no value (null), which would lift a restriction;
      give it a value, or remove the key if none is meant'
  - expression: '!(!("nodeSelector" in variables.specs[0]) && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").contains("\"nodeSelector\":null")
      && dyn(object).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"nodeSelector\":null"))
      || oldObject != null && !("nodeSelector" in variables.specs[1]) && dyn(oldObject).metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("").matches("\"spec\":[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}]|[{]([^{}])*[}])*[}])*[}])*[}])*[}])*\"nodeSelector\":null")'
    message: 'spec.nodeSelector: has no value (null), which would lift a restriction;
      give it a value, or remove the key if none is meant'
  - expression: oldObject != null || variables.name.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")
    message: 'metadata.name: must have at most 63 characters, and no dots'
  - expression: size(variables.added0) == 0 && size(variables.added1) == 0 && size(variables.added2)
      == 0 && size(variables.added3) == 0 && size(variables.added4) == 0 && size(variables.added5)
      == 0 && size(variables.added6) == 0 && size(variables.added7) == 0 && size(variables.added8)
      == 0 && size(variables.added9) == 0 && size(variables.added10) == 0 && size(variables.added11)
      == 0 && size(variables.added12) == 0 && size(variables.added13) == 0 && size(variables.added14)
      == 0 && size(variables.added15) == 0 && size(variables.added16) == 0 && size(variables.added17)
      == 0 && size(variables.added18) == 0 && size(variables.added19) == 0 && size(variables.added20)
      == 0 && size(variables.added21) == 0 && size(variables.added22) == 0 && size(variables.added23)
      == 0 && size(variables.added24) == 0 && size(variables.added25) == 0 && size(variables.added26)
      == 0 && (!("entry" in variables.specs[0]) || size(variables.added27) == 0 && size(variables.added28)
      == 0 && size(variables.added29) == 0 && size(variables.added30) == 0 && size(variables.added31)
      == 0 && size(variables.added32) == 0 && size(variables.added33) == 0 && size(variables.added34)
      == 0 && size(variables.added35) == 0 && size(variables.added36) == 0 && size(variables.added37)
      == 0 && size(variables.added38) == 0 && size(variables.added39) == 0) && (!("selectors"
      in variables.specs[0]) || size(variables.added40) == 0 && size(variables.added41)
      == 0) && (!("addressPool" in variables.specs[0]) || size(variables.added42) ==
      0 && size(variables.added43) == 0) && (!("allowed" in variables.specs[0]) || size(variables.added44)
      == 0) && (!("parameters" in variables.specs[0]) || size(variables.added45) ==
      0 && size(variables.added46) == 0 && size(variables.added47) == 0 && size(variables.added48)
      == 0 && size(variables.added49) == 0 && size(variables.added50) == 0 && size(variables.added51)
      == 0 && size(variables.added52) == 0 && size(variables.added53) == 0 && size(variables.added54)
      == 0 && size(variables.added55) == 0 && size(variables.added56) == 0 && size(variables.added57)
      == 0 && size(variables.added58) == 0 && size(variables.added59) == 0 && size(variables.added60)
      == 0 && size(variables.added61) == 0 && size(variables.added62) == 0 && size(variables.added63)
      == 0 && size(variables.added64) == 0 && size(variables.added65) == 0 && size(variables.added66)
      == 0 && size(variables.added67) == 0) && size(variables.added68) == 0 && (!("gateways"
      in variables.specs[0]) || size(variables.added69) == 0)
    message: the Network has a mistake; 'dragoman config check' shows it
    messageExpression: '(variables.added0 + variables.added1 + variables.added2 + variables.added3
      + variables.added4 + variables.added5 + variables.added6 + variables.added7 +
      variables.added8 + variables.added9 + variables.added10 + variables.added11 +
      variables.added12 + variables.added13 + variables.added14 + variables.added15
      + variables.added16 + variables.added17 + variables.added18 + variables.added19
      + variables.added20 + variables.added21 + variables.added22 + variables.added23
      + variables.added24 + variables.added25 + variables.added26 + ("entry" in variables.specs[0]
      ? variables.added27 + variables.added28 + variables.added29 + variables.added30
      + variables.added31 + variables.added32 + variables.added33 + variables.added34
      + variables.added35 + variables.added36 + variables.added37 + variables.added38
      + variables.added39 : []) + ("selectors" in variables.specs[0] ? variables.added40
      + variables.added41 : []) + ("addressPool" in variables.specs[0] ? variables.added42
      + variables.added43 : []) + ("allowed" in variables.specs[0] ? variables.added44
      : []) + ("parameters" in variables.specs[0] ? variables.added45 + variables.added46
      + variables.added47 + variables.added48 + variables.added49 + variables.added50
      + variables.added51 + variables.added52 + variables.added53 + variables.added54
      + variables.added55 + variables.added56 + variables.added57 + variables.added58
      + variables.added59 + variables.added60 + variables.added61 + variables.added62
      + variables.added63 + variables.added64 + variables.added65 + variables.added66
      + variables.added67 : []) + variables.added68 + ("gateways" in variables.specs[0]
      ? variables.added69 : [])).transformList(i, line, i < 5, line).join(" | ")'
  variables:
  - expression: '"  "'
    name: pluginNames
  - expression: string(dyn(object).metadata.name)
    name: name
  - expression: 'oldObject == null ? [dyn(object).spec] : [dyn(object).spec, dyn(oldObject).spec]'
    name: specs
  - expression: '[variables.specs.map(s, [["type", "parent", "selectors", "vlan", "mtu",
      "vfCount", "ranges", "gateways", "exclude", "stable", "fixed", "failoverSeconds",
      "dhcp", "routes", "podIfName", "namespaces", "namespaceSelector", "nodeSelector",
      "groupBy", "groups", "allowed", "parameters", "entry", "entryList", "addressPool"]].map(known,
      s.map(key, !(key in known), "spec.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0].split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added0
  - expression: '[variables.specs.map(s, [("selectors" in s && s["selectors"] == null
      ? "spec.selectors: has no value (null), which would lift a restriction; give it
      a value, or remove the key if none is meant\n" : ""), ("selectors" in s && s["selectors"]
      == [] ? "spec.selectors: is empty, which would lift a restriction; give it a value,
      or remove the key if none is meant\n" : ""), ("vlan" in s && s["vlan"] == null
      ? "spec.vlan: has no value (null), which would lift a restriction; give it a value,
      or remove the key if none is meant\n" : ""), ("exclude" in s && s["exclude"] ==
      null ? "spec.exclude: has no value (null), which would lift a restriction; give
      it a value, or remove the key if none is meant\n" : ""), ("exclude" in s && s["exclude"]
      == [] ? "spec.exclude: is empty, which would lift a restriction; give it a value,
      or remove the key if none is meant\n" : ""), ("namespaces" in s && s["namespaces"]
      == null && oldObject == null ? "spec.namespaces: has no value (null), which would
      lift a restriction; give it a value, or remove the key if none is meant\n" : ""),
      ("namespaces" in s && s["namespaces"] == [] && oldObject == null ? "spec.namespaces:
      is empty, which would lift a restriction; give it a value, or remove the key if
      none is meant\n" : ""), ("namespaceSelector" in s && s["namespaceSelector"] ==
      null && oldObject == null ? "spec.namespaceSelector: has no value (null), which
      would lift a restriction; give it a value, or remove the key if none is meant\n"
      : ""), ("nodeSelector" in s && s["nodeSelector"] == null ? "spec.nodeSelector:
      has no value (null), which would lift a restriction; give it a value, or remove
      the key if none is meant\n" : "")].join("").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added1
  - expression: '[variables.specs.map(s, ("type" in s ? [s["type"]].map(x0, ((type(x0)
      == string ? "" : "spec.type: must be a string, not %s\n".format([x0]))))[0] :
      "spec.type: is missing\n").split("\n"))].map(m, m[0].filter(line, line != "" &&
      !(size(m) > 1 && line in m[1])))[0]'
    name: added2
  - expression: '[variables.specs.map(s, ("parent" in s && s["parent"] != "" ? [s["parent"]].map(x0,
      ((type(x0) == string ? "" : "spec.parent: must be a string, not %s\n".format([x0]))))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added3
  - expression: '[variables.specs.map(s, ("selectors" in s ? [s["selectors"]].map(x0,
      (type(x0) == list ? x0.map(v1, (type(v1) == map ? "" : "spec.selectors: must be
      an object, not %s\n".format([v1]))).join("") : "spec.selectors: must be a list,
      not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line, line
      != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added4
  - expression: '[variables.specs.map(s, ("vlan" in s ? [s["vlan"]].map(x0, (type(x0)
      == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x0) >= 0 && int(x0)
      <= 4094 ? "" : "spec.vlan: must be an integer from 0 to 4094, not %s\n".format([x0]))))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added5
  - expression: '[variables.specs.map(s, ("mtu" in s ? [s["mtu"]].map(x0, (type(x0)
      == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x0) >= 68 && int(x0)
      <= 65536 ? "" : "spec.mtu: must be an integer from 68 to 65536, not %s\n".format([x0]))))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added6
  - expression: '[variables.specs.map(s, ("vfCount" in s ? [s["vfCount"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.vfCount: must
      be a whole number, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added7
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("ranges" in t && t["ranges"]
      != null ? size(t["ranges"]) : 0) <= 64) ? ("ranges" in s ? [s["ranges"]].map(x0,
      (type(x0) == list ? x0.map(v1, ((type(v1) == string && (isCIDR(v1) && cidr(v1)
      == cidr(v1).masked() || v1.matches("^(([0-9a-fA-F:.]+ ?- ?)?[0-9a-fA-F:.]+/[0-9]+)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]") || [v1.findAll("[^ /-]+")].all(e,
      v1.contains("-") && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family()
      && (size(e) == 2 || isCIDR(e[1] + "/" + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0]))
      && (e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b, [[0,
      1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]]))))))))
      ? "" : type(v1) == string && isCIDR(v1) ? "spec.ranges: %s has host bits; its
      whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.ranges:
      must be a subnet such as 192.0.2.0/24, or a part of one such as 192.0.2.200-192.0.2.250/24,
      not %s\n".format([v1])))).join("") : "spec.ranges: must be a list, not %s\n".format([x0])))[0]
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added8
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("gateways" in t &&
      t["gateways"] != null ? size(t["gateways"]) : 0) <= 64) ? ("gateways" in s ? [s["gateways"]].map(x0,
      (type(x0) == list ? x0.map(v1, ((type(v1) == string && (isIP(v1) || v1.matches("^([0-9a-fA-F:.]+)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.gateways:
      must be an IP address, not %s\n".format([v1])))).join("") : "spec.gateways: must
      be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added9
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("exclude" in t &&
      t["exclude"] != null ? size(t["exclude"]) : 0) <= 16384) ? ("exclude" in s ? [s["exclude"]].map(x0,
      (type(x0) == list ? x0.map(v1, ((type(v1) == string && (isIP(v1) || isCIDR(v1)
      && cidr(v1) == cidr(v1).masked() || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+| ?- ?[0-9a-fA-F:.]+)?)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]") || [v1.findAll("[^ /-]+")].all(e,
      v1.contains("-") && isIP(e[0]) && isIP(e[1]) && ip(e[0]).family() == ip(e[1]).family()
      && (size(e) == 2 || isCIDR(e[1] + "/" + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0]))
      && (e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b, [[0,
      1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]]))))))))
      ? "" : type(v1) == string && isCIDR(v1) ? "spec.exclude: %s has host bits; its
      whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.exclude:
      must be an address, a network, or a range in ascending order such as 192.0.2.1-192.0.2.9,
      not %s\n".format([v1])))).join("") : "spec.exclude: must be a list, not %s\n".format([x0])))[0]
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added10
  - expression: '[variables.specs.map(s, ("stable" in s ? [s["stable"]].map(x0, (((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.stable: must be true or false, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added11
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("fixed" in t && t["fixed"]
      != null ? size(t["fixed"]) : 0) <= 256) ? ("fixed" in s ? [s["fixed"]].map(x0,
      (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["namespace", "podLabels",
      "statefulSet", "addresses", "mac", "forwarding", "failoverSeconds"]].map(known,
      v1.map(key, !(key in known), "spec.fixed.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("namespace" in v1 ? [v1["namespace"]].map(x2,
      ((type(x2) == string ? "" : "spec.fixed.namespace: must be a string, not %s\n".format([x2]))))[0]
      : "spec.fixed.namespace: is missing\n"), ("podLabels" in v1 ? [v1["podLabels"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == map ? x2.map(k3, [x2[k3]].map(x4, ((type(x4)
      == string ? "" : "spec.fixed.podLabels.%s: must be a string, not %s\n".format([k3,
      x4]))))[0]).join("") : "spec.fixed.podLabels: must be an object, not %s\n".format([x2])))[0]
      : ""), ("statefulSet" in v1 ? [v1["statefulSet"]].map(x2, (type(x2) == null_type
      ? "" : (type(x2) == string ? "" : "spec.fixed.statefulSet: must be a string, not
      %s\n".format([x2]))))[0] : ""), ("addresses" in v1 ? [v1["addresses"]].map(x2,
      (type(x2) == list ? x2.map(v3, ((type(v3) == string && (isIP(v3) || v3.matches("^([0-9a-fA-F:.]+(
      ?- ?[0-9a-fA-F:.]+)?)$") && (v3.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")
      || [v3.findAll("[^ /-]+")].all(e, v3.contains("-") && isIP(e[0]) && isIP(e[1])
      && ip(e[0]).family() == ip(e[1]).family() && (size(e) == 2 || isCIDR(e[1] + "/"
      + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":") ||
      [e[0].split(".")].all(a, [e[1].split(".")].all(b, [[0, 1, 2, 3].filter(i, a[i]
      != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : "spec.fixed.addresses:
      must be an address, or a range in ascending order such as 192.0.2.10-192.0.2.12,
      not %s\n".format([v3])))).join("") : "spec.fixed.addresses: must be a list, not
      %s\n".format([x2])))[0] : "spec.fixed.addresses: is missing\n"), ("mac" in v1
      ? [v1["mac"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == string) && string(x2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.fixed.mac: must be a MAC address such as 02:00:00:00:00:01, not %s\n".format([x2]))))[0]
      : ""), ("forwarding" in v1 ? [v1["forwarding"]].map(x2, (((type(x2) == bool ||
      (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.fixed.forwarding: must be true or false, not %s\n".format([x2]))))[0]
      : ""), ("failoverSeconds" in v1 ? [v1["failoverSeconds"]].map(x2, (type(x2) ==
      null_type ? "" : ((type(x2) == int || (type(x2) == string || type(x2) == double)
      && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.fixed.failoverSeconds:
      must be a whole number, not %s\n".format([x2]))))[0] : "")].join("") : "spec.fixed:
      must be an object, not %s\n".format([v1]))).join("") : "spec.fixed: must be a
      list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added12
  - expression: '[variables.specs.map(s, ("failoverSeconds" in s ? [s["failoverSeconds"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0)
      == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.failoverSeconds:
      must be a whole number, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added13
  - expression: '[variables.specs.map(s, ("dhcp" in s ? [s["dhcp"]].map(x0, (((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.dhcp: must be true or false, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added14
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("routes" in t && t["routes"]
      != null ? size(t["routes"]) : 0) <= 256) ? ("routes" in s ? [s["routes"]].map(x0,
      (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["destination", "gateway",
      "metric", "table"]].map(known, v1.map(key, !(key in known), "spec.routes.%s: is
      not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("destination" in v1 ? [v1["destination"]].map(x2, ((type(x2) == string && (isIP(x2)
      && !ip(x2).isUnspecified() || isCIDR(x2) && cidr(x2) == cidr(x2).masked() || x2.matches("^([dD][eE][fF][aA][uU][lL][tT]|[0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(x2) ==
      string && isCIDR(x2) ? "spec.routes.destination: %s has host bits; its whole subnet
      is %s\n".format([x2, dyn(string(cidr(x2).masked()))]) : "spec.routes.destination:
      must be default or a network such as 192.0.2.0/24, not %s\n".format([x2]))))[0]
      : "spec.routes.destination: is missing\n"), ("gateway" in v1 ? [v1["gateway"]].map(x2,
      (type(x2) == null_type ? "" : (type(x2) == string && (isIP(x2) || x2.matches("^([0-9a-fA-F:.]+)$")
      && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.routes.gateway:
      must be an IP address, not %s\n".format([x2]))))[0] : ""), ("metric" in v1 ? [v1["metric"]].map(x2,
      (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2)
      == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x2) >=
      0 && int(x2) <= 4294967295 ? "" : "spec.routes.metric: must be an integer from
      0 to 4294967295, not %s\n".format([x2]))))[0] : ""), ("table" in v1 ? [v1["table"]].map(x2,
      (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2)
      == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x2) >=
      0 && int(x2) <= 4294967295 ? "" : "spec.routes.table: must be an integer from
      0 to 4294967295, not %s\n".format([x2]))))[0] : "")].join("") : "spec.routes:
      must be an object, not %s\n".format([v1]))).join("") : "spec.routes: must be a
      list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added15
  - expression: '[variables.specs.map(s, ("podIfName" in s && s["podIfName"] != "" ?
      [s["podIfName"]].map(x0, (((type(x0) == string) && x0.matches("^[!-~]{1,15}$")
      && !x0.matches("[/:%]|^(lo|all|default|[.][.]?)$") ? "" : "spec.podIfName: must
      be an interface name of at most 15 characters, without /, : and %%, and not lo,
      not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line, line
      != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added16
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("namespaces" in t
      && t["namespaces"] != null ? size(t["namespaces"]) : 0) <= 1024) ? ("namespaces"
      in s ? [s["namespaces"]].map(x0, (type(x0) == list ? x0.map(v1, (((type(v1) ==
      string) && v1.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$") ? "" : "spec.namespaces:
      must be the name of a namespace, not %s\n".format([v1])))).join("") : "spec.namespaces:
      must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added17
  - expression: '[variables.specs.map(s, ("namespaceSelector" in s ? [s["namespaceSelector"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["matchLabels", "matchExpressions"]].map(known,
      x0.map(key, !(key in known), "spec.namespaceSelector.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("matchLabels" in x0 ? [x0["matchLabels"]].map(x1,
      (type(x1) == map ? x1.map(k2, [x1[k2]].map(x3, ((type(x3) == string ? "" : "spec.namespaceSelector.matchLabels.%s:
      must be a string, not %s\n".format([k2, x3]))))[0]).join("") : "spec.namespaceSelector.matchLabels:
      must be an object, not %s\n".format([x1])))[0] : ""), ("matchExpressions" in x0
      ? [x0["matchExpressions"]].map(x1, (type(x1) == list ? x1.map(v2, (type(v2) ==
      map ? [[["key", "operator", "values"]].map(known, v2.map(key, !(key in known),
      "spec.namespaceSelector.matchExpressions.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("key" in v2 ? [v2["key"]].map(x3, ((type(x3)
      == string ? "" : "spec.namespaceSelector.matchExpressions.key: must be a string,
      not %s\n".format([x3]))))[0] : "spec.namespaceSelector.matchExpressions.key: is
      missing\n"), ("operator" in v2 ? [v2["operator"]].map(x3, ((type(x3) == string
      && ["In", "NotIn", "Exists", "DoesNotExist"].exists(c, c.lowerAscii() == x3.lowerAscii())
      ? "" : "spec.namespaceSelector.matchExpressions.operator: must be In or NotIn
      or Exists or DoesNotExist, not %s\n".format([x3]))))[0] : "spec.namespaceSelector.matchExpressions.operator:
      is missing\n"), ("values" in v2 ? [v2["values"]].map(x3, (type(x3) == list ? x3.map(v4,
      ((type(v4) == string ? "" : "spec.namespaceSelector.matchExpressions.values: must
      be a string, not %s\n".format([v4])))).join("") : "spec.namespaceSelector.matchExpressions.values:
      must be a list, not %s\n".format([x3])))[0] : "")].join("") : "spec.namespaceSelector.matchExpressions:
      must be an object, not %s\n".format([v2]))).join("") : "spec.namespaceSelector.matchExpressions:
      must be a list, not %s\n".format([x1])))[0] : "")].join("") : "spec.namespaceSelector:
      must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added18
  - expression: '[variables.specs.map(s, ("nodeSelector" in s ? [s["nodeSelector"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["matchLabels", "matchExpressions"]].map(known,
      x0.map(key, !(key in known), "spec.nodeSelector.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("matchLabels" in x0 ? [x0["matchLabels"]].map(x1,
      (type(x1) == map ? x1.map(k2, [x1[k2]].map(x3, ((type(x3) == string ? "" : "spec.nodeSelector.matchLabels.%s:
      must be a string, not %s\n".format([k2, x3]))))[0]).join("") : "spec.nodeSelector.matchLabels:
      must be an object, not %s\n".format([x1])))[0] : ""), ("matchExpressions" in x0
      ? [x0["matchExpressions"]].map(x1, (type(x1) == list ? x1.map(v2, (type(v2) ==
      map ? [[["key", "operator", "values"]].map(known, v2.map(key, !(key in known),
      "spec.nodeSelector.matchExpressions.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("key" in v2 ? [v2["key"]].map(x3, ((type(x3)
      == string ? "" : "spec.nodeSelector.matchExpressions.key: must be a string, not
      %s\n".format([x3]))))[0] : "spec.nodeSelector.matchExpressions.key: is missing\n"),
      ("operator" in v2 ? [v2["operator"]].map(x3, ((type(x3) == string && ["In", "NotIn",
      "Exists", "DoesNotExist"].exists(c, c.lowerAscii() == x3.lowerAscii()) ? "" :
      "spec.nodeSelector.matchExpressions.operator: must be In or NotIn or Exists or
      DoesNotExist, not %s\n".format([x3]))))[0] : "spec.nodeSelector.matchExpressions.operator:
      is missing\n"), ("values" in v2 ? [v2["values"]].map(x3, (type(x3) == list ? x3.map(v4,
      ((type(v4) == string ? "" : "spec.nodeSelector.matchExpressions.values: must be
      a string, not %s\n".format([v4])))).join("") : "spec.nodeSelector.matchExpressions.values:
      must be a list, not %s\n".format([x3])))[0] : "")].join("") : "spec.nodeSelector.matchExpressions:
      must be an object, not %s\n".format([v2]))).join("") : "spec.nodeSelector.matchExpressions:
      must be a list, not %s\n".format([x1])))[0] : "")].join("") : "spec.nodeSelector:
      must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added19
  - expression: '[variables.specs.map(s, ("groupBy" in s && s["groupBy"] != "" ? [s["groupBy"]].map(x0,
      ((type(x0) == string ? "" : "spec.groupBy: must be a string, not %s\n".format([x0]))))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added20
  - expression: '[variables.specs.map(s, (variables.specs.all(t, ("groups" in t && t["groups"]
      != null ? size(t["groups"]) : 0) <= 64) ? ("groups" in s ? [s["groups"]].map(x0,
      (type(x0) == list ? x0.map(v1, (type(v1) == map ? [[["values", "parent", "ranges",
      "gateways"]].map(known, v1.map(key, !(key in known), "spec.groups.%s: is not a
      known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("values" in v1 ? [v1["values"]].map(x2, (type(x2) == list ? x2.map(v3, ((type(v3)
      == string ? "" : "spec.groups.values: must be a string, not %s\n".format([v3])))).join("")
      : "spec.groups.values: must be a list, not %s\n".format([x2])))[0] : "spec.groups.values:
      is missing\n"), ("parent" in v1 && v1["parent"] != "" ? [v1["parent"]].map(x2,
      ((type(x2) == string ? "" : "spec.groups.parent: must be a string, not %s\n".format([x2]))))[0]
      : ""), ("ranges" in v1 ? [v1["ranges"]].map(x2, (type(x2) == list ? x2.map(v3,
      ((type(v3) == string && (isCIDR(v3) && cidr(v3) == cidr(v3).masked() || v3.matches("^(([0-9a-fA-F:.]+
      ?- ?)?[0-9a-fA-F:.]+/[0-9]+)$") && (v3.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")
      || [v3.findAll("[^ /-]+")].all(e, v3.contains("-") && isIP(e[0]) && isIP(e[1])
      && ip(e[0]).family() == ip(e[1]).family() && (size(e) == 2 || isCIDR(e[1] + "/"
      + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0])) && (e[0].contains(":") ||
      [e[0].split(".")].all(a, [e[1].split(".")].all(b, [[0, 1, 2, 3].filter(i, a[i]
      != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))))) ? "" : type(v3)
      == string && isCIDR(v3) ? "spec.groups.ranges: %s has host bits; its whole subnet
      is %s\n".format([v3, dyn(string(cidr(v3).masked()))]) : "spec.groups.ranges: must
      be a subnet such as 192.0.2.0/24, or a part of one such as 192.0.2.200-192.0.2.250/24,
      not %s\n".format([v3])))).join("") : "spec.groups.ranges: must be a list, not
      %s\n".format([x2])))[0] : ""), ("gateways" in v1 ? [v1["gateways"]].map(x2, (type(x2)
      == list ? x2.map(v3, ((type(v3) == string && (isIP(v3) || v3.matches("^([0-9a-fA-F:.]+)$")
      && (v3.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.groups.gateways:
      must be an IP address, not %s\n".format([v3])))).join("") : "spec.groups.gateways:
      must be a list, not %s\n".format([x2])))[0] : "")].join("") : "spec.groups: must
      be an object, not %s\n".format([v1]))).join("") : "spec.groups: must be a list,
      not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added21
  - expression: '[variables.specs.map(s, ("allowed" in s ? [s["allowed"]].map(x0, (type(x0)
      == map ? "" : "spec.allowed: must be an object, not %s\n".format([x0])))[0] :
      "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added22
  - expression: '[variables.specs.map(s, ("parameters" in s ? [s["parameters"]].map(x0,
      (type(x0) == map ? "" : "spec.parameters: must be an object, not %s\n".format([x0])))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added23
  - expression: '[variables.specs.map(s, ("entry" in s ? [s["entry"]].map(x0, (type(x0)
      == map ? "" : "spec.entry: must be an object, not %s\n".format([x0])))[0] : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added24
  - expression: '[variables.specs.map(s, ("entryList" in s && s["entryList"] != "" ?
      [s["entryList"]].map(x0, ((type(x0) == string ? "" : "spec.entryList: must be
      a string, not %s\n".format([x0]))))[0] : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added25
  - expression: '[variables.specs.map(s, ("addressPool" in s ? [s["addressPool"]].map(x0,
      (type(x0) == map ? "" : "spec.addressPool: must be an object, not %s\n".format([x0])))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added26
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["macvlan", "ipvlan", "vlan"] ? ("parentIfName" in s["entry"] ? "spec.entry.parentIfName:
      write spec.parent instead\n" : "") : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added27
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["bridge"] ? [("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0)
      == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string,
      not %s\n".format([x0]))))[0] : ""), ("ifName" in s["entry"] ? "spec.entry.ifName:
      write spec.parent instead\n" : ""), ("create" in s["entry"] ? [s["entry"]["create"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.create: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("count" in s["entry"] ? [s["entry"]["count"]].map(x0, (type(x0) == null_type
      ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.entry.count: must be a whole number, not %s\n".format([x0]))))[0]
      : ""), ("vlans" in s["entry"] ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type
      ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1)
      == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string,
      not %s\n".format([v1])))).join("") : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0]
      : ""), ("parentIfName" in s["entry"] ? "spec.entry.parentIfName: write spec.parent
      instead\n" : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors
      instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount
      instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n"
      : ""), [["name", "ifName", "create", "count", "vlans", "optional"]].map(known,
      s["entry"].map(key, !(key in known) && s["entry"][key] != null, "spec.entry.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("")
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added28
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["sriov"] ? [("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0)
      == null_type ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string,
      not %s\n".format([x0]))))[0] : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write
      spec.selectors instead\n" : ""), ("indexes" in s["entry"] ? [s["entry"]["indexes"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : ((type(v1) == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.entry.indexes: must be a whole number or a
      string, not %s\n".format([v1])))).join("") : "spec.entry.indexes: must be a list,
      not %s\n".format([x0])))[0] : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added29
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["netdev"] ? [("ifNames" in s["entry"] ? [s["entry"]["ifNames"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? ""
      : (type(v1) == string ? "" : "spec.entry.ifNames: must be a string, not %s\n".format([v1])))).join("")
      : "spec.entry.ifNames: must be a list, not %s\n".format([x0])))[0] : ""), ("drivers"
      in s["entry"] ? [s["entry"]["drivers"]].map(x0, (type(x0) == null_type ? "" :
      type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string
      ? "" : "spec.entry.drivers: must be a string, not %s\n".format([v1])))).join("")
      : "spec.entry.drivers: must be a list, not %s\n".format([x0])))[0] : ""), ("vendorIDs"
      in s["entry"] ? [s["entry"]["vendorIDs"]].map(x0, (type(x0) == null_type ? ""
      : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string)
      && string(v1).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.entry.vendorIDs:
      must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v1])))).join("")
      : "spec.entry.vendorIDs: must be a list, not %s\n".format([x0])))[0] : ""), ("deviceIDs"
      in s["entry"] ? [s["entry"]["deviceIDs"]].map(x0, (type(x0) == null_type ? ""
      : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string)
      && string(v1).matches("^((0[xX])?[0-9a-fA-F]{4})$") ? "" : "spec.entry.deviceIDs:
      must be a PCI ID of four hex digits such as \"0x15b3\", not %s\n".format([v1])))).join("")
      : "spec.entry.deviceIDs: must be a list, not %s\n".format([x0])))[0] : ""), ("pciAddrs"
      in s["entry"] ? [s["entry"]["pciAddrs"]].map(x0, (type(x0) == null_type ? "" :
      type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string)
      && string(v1).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
      ? "" : "spec.entry.pciAddrs: must be a PCI address such as 0000:3b:00.1, not %s\n".format([v1])))).join("")
      : "spec.entry.pciAddrs: must be a list, not %s\n".format([x0])))[0] : ""), ("macs"
      in s["entry"] ? [s["entry"]["macs"]].map(x0, (type(x0) == null_type ? "" : type(x0)
      == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1) == string) && string(v1).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.entry.macs: must be a MAC address such as 02:00:00:00:00:01, not
      %s\n".format([v1])))).join("") : "spec.entry.macs: must be a list, not %s\n".format([x0])))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added30
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["macvlan", "ipvlan", "vlan", "sriov"] ? ("selectors" in s["entry"] ? [s["entry"]["selectors"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : type(v1) == map ? [[["ifNames", "drivers", "vendorIDs", "deviceIDs", "pciAddrs",
      "macs", "defaultRoute"]].map(known, v1.map(key, !(key in known) && v1[key] !=
      null, "spec.entry.selectors.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("ifNames" in v1 ? [v1["ifNames"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : (type(v3) == string ? "" : "spec.entry.selectors.ifNames: must be a string,
      not %s\n".format([v3])))).join("") : "spec.entry.selectors.ifNames: must be a
      list, not %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : (type(v3) == string ? "" : "spec.entry.selectors.drivers: must be a string,
      not %s\n".format([v3])))).join("") : "spec.entry.selectors.drivers: must be a
      list, not %s\n".format([x2])))[0] : ""), ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.entry.selectors.vendorIDs: must be a PCI ID of four hex digits such
      as \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.entry.selectors.vendorIDs:
      must be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.entry.selectors.deviceIDs: must be a PCI ID of four hex digits such
      as \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.entry.selectors.deviceIDs:
      must be a list, not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
      ? "" : "spec.entry.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1,
      not %s\n".format([v3])))).join("") : "spec.entry.selectors.pciAddrs: must be a
      list, not %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.entry.selectors.macs: must be a MAC address such as 02:00:00:00:00:01,
      not %s\n".format([v3])))).join("") : "spec.entry.selectors.macs: must be a list,
      not %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
      (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2)
      == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0]
      : "")].join("") : "spec.entry.selectors: must be an object, not %s\n".format([v1]))).join("")
      : "spec.entry.selectors: must be a list, not %s\n".format([x0])))[0] : "") : "")
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added31
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["netdev"] ? [("defaultRoute" in s["entry"] ? [s["entry"]["defaultRoute"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.defaultRoute: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
      : ""), ("standalone" in s["entry"] ? [s["entry"]["standalone"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.standalone: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("rdma" in s["entry"] ? [s["entry"]["rdma"]].map(x0, (type(x0) == null_type
      ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.rdma: must be true or false, not %s\n".format([x0]))))[0] :
      ""), ("linkLayer" in s["entry"] ? [s["entry"]["linkLayer"]].map(x0, (type(x0)
      == null_type ? "" : (type(x0) == string && ["Ethernet", "InfiniBand"].exists(c,
      c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.linkLayer: must be Ethernet
      or InfiniBand, not %s\n".format([x0]))))[0] : ""), ("parentIfName" in s["entry"]
      ? "spec.entry.parentIfName: write spec.parent instead\n" : ""), ("ifName" in s["entry"]
      ? "spec.entry.ifName: write spec.parent instead\n" : ""), ("pfs" in s["entry"]
      ? "spec.entry.pfs: write spec.selectors instead\n" : ""), ("vfCount" in s["entry"]
      ? "spec.entry.vfCount: write spec.vfCount instead\n" : ""), ("mtu" in s["entry"]
      ? "spec.entry.mtu: write spec.mtu instead\n" : ""), [["ifNames", "drivers", "vendorIDs",
      "deviceIDs", "pciAddrs", "macs", "defaultRoute", "name", "standalone", "rdma",
      "linkLayer"]].map(known, s["entry"].map(key, !(key in known) && s["entry"][key]
      != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added32
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["macvlan"] ? [("shared" in s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("vlans" in s["entry"] ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type
      ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1)
      == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string,
      not %s\n".format([v1])))).join("") : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0]
      : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double)
      && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0)
      == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
      : ""), ("count" in s["entry"] ? [s["entry"]["count"]].map(x0, (type(x0) == null_type
      ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.entry.count: must be a whole number, not %s\n".format([x0]))))[0]
      : ""), ("mode" in s["entry"] ? [s["entry"]["mode"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string && ["bridge", "private", "vepa", "passthru", "source"].exists(c,
      c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.mode: must be bridge or
      private or vepa or passthru or source, not %s\n".format([x0]))))[0] : "")].join("")
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added33
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["ipvlan"] ? [("shared" in s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("vlans" in s["entry"] ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type
      ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1)
      == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string,
      not %s\n".format([v1])))).join("") : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0]
      : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double)
      && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0)
      == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
      : ""), ("count" in s["entry"] ? [s["entry"]["count"]].map(x0, (type(x0) == null_type
      ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.entry.count: must be a whole number, not %s\n".format([x0]))))[0]
      : ""), ("mode" in s["entry"] ? [s["entry"]["mode"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string && ["l2", "l3", "l3s"].exists(c, c.lowerAscii() ==
      x0.lowerAscii()) ? "" : "spec.entry.mode: must be l2 or l3 or l3s, not %s\n".format([x0]))))[0]
      : ""), ("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent instead\n"
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added34
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["vlan"] ? [("shared" in s["entry"] ? [s["entry"]["shared"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.shared: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("vlans" in s["entry"] ? [s["entry"]["vlans"]].map(x0, (type(x0) == null_type
      ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : ((type(v1)
      == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.entry.vlans: must be a whole number or a string,
      not %s\n".format([v1])))).join("") : "spec.entry.vlans: must be a list, not %s\n".format([x0])))[0]
      : ""), ("bandwidth" in s["entry"] ? [s["entry"]["bandwidth"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0) == double)
      && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.bandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("defaultBandwidth" in s["entry"] ? [s["entry"]["defaultBandwidth"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == string || type(x0) == int || type(x0)
      == double) && string(x0).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$") ? "" : "spec.entry.defaultBandwidth:
      must be bits per second such as 500M or 10Gbit, not %s\n".format([x0]))))[0] :
      ""), ("name" in s["entry"] ? [s["entry"]["name"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string ? "" : "spec.entry.name: must be a string, not %s\n".format([x0]))))[0]
      : ""), ("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent instead\n"
      : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors instead\n"
      : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount instead\n"
      : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n" : "")].join("")
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added35
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["sriov"] ? [("linkLayer" in s["entry"] ? [s["entry"]["linkLayer"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string && ["Ethernet", "InfiniBand"].exists(c,
      c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.entry.linkLayer: must be Ethernet
      or InfiniBand, not %s\n".format([x0]))))[0] : ""), ("rdma" in s["entry"] ? [s["entry"]["rdma"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.rdma: must be true or false, not %s\n".format([x0]))))[0] :
      ""), ("priority" in s["entry"] ? [s["entry"]["priority"]].map(x0, (type(x0) ==
      null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.entry.priority:
      must be a whole number, not %s\n".format([x0]))))[0] : ""), ("vfCount" in s["entry"]
      ? "spec.entry.vfCount: write spec.vfCount instead\n" : ""), ("mtu" in s["entry"]
      ? "spec.entry.mtu: write spec.mtu instead\n" : ""), ("driver" in s["entry"] ?
      [s["entry"]["driver"]].map(x0, (type(x0) == null_type ? "" : (type(x0) == string
      && ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == x0.lowerAscii()) ? "" :
      "spec.entry.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0] :
      ""), ("needVhostNet" in s["entry"] ? [s["entry"]["needVhostNet"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.entry.needVhostNet: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("parentIfName" in s["entry"] ? "spec.entry.parentIfName: write spec.parent
      instead\n" : ""), ("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent
      instead\n" : ""), [["name", "pfs", "indexes", "selectors", "linkLayer", "rdma",
      "priority", "vfCount", "mtu", "driver", "needVhostNet", "optional"]].map(known,
      s["entry"].map(key, !(key in known) && s["entry"][key] != null, "spec.entry.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("")
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added36
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["macvlan"] ? [("ifName" in s["entry"] ? "spec.entry.ifName: write spec.parent
      instead\n" : ""), ("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors
      instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount
      instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n"
      : ""), [["parentIfName", "selectors", "shared", "vlans", "bandwidth", "defaultBandwidth",
      "name", "optional", "count", "mode"]].map(known, s["entry"].map(key, !(key in
      known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added37
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["ipvlan"] ? [("pfs" in s["entry"] ? "spec.entry.pfs: write spec.selectors
      instead\n" : ""), ("vfCount" in s["entry"] ? "spec.entry.vfCount: write spec.vfCount
      instead\n" : ""), ("mtu" in s["entry"] ? "spec.entry.mtu: write spec.mtu instead\n"
      : ""), [["parentIfName", "selectors", "shared", "vlans", "bandwidth", "defaultBandwidth",
      "name", "optional", "count", "mode"]].map(known, s["entry"].map(key, !(key in
      known) && s["entry"][key] != null, "spec.entry.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0]].join("") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added38
  - expression: '[variables.specs.map(s, ("entry" in s && s["entry"] != null ? (s.type
      in ["vlan"] ? [["parentIfName", "selectors", "shared", "vlans", "bandwidth", "defaultBandwidth",
      "name", "optional"]].map(known, s["entry"].map(key, !(key in known) && s["entry"][key]
      != null, "spec.entry.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added39
  - expression: '[variables.specs.map(s, ("selectors" in s && s["selectors"] != null
      ? (s.type in ["macvlan", "ipvlan", "vlan", "sriov"] ? [s["selectors"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : type(v1) == map ? [[["ifNames", "drivers", "vendorIDs", "deviceIDs", "pciAddrs",
      "macs", "defaultRoute"]].map(known, v1.map(key, !(key in known) && v1[key] !=
      null, "spec.selectors.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("ifNames" in v1 ? [v1["ifNames"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : (type(v3) == string ? "" : "spec.selectors.ifNames: must be a string, not
      %s\n".format([v3])))).join("") : "spec.selectors.ifNames: must be a list, not
      %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? ""
      : (type(v3) == string ? "" : "spec.selectors.drivers: must be a string, not %s\n".format([v3])))).join("")
      : "spec.selectors.drivers: must be a list, not %s\n".format([x2])))[0] : ""),
      ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2, (type(x2) == null_type ? "" : type(x2)
      == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.selectors.vendorIDs: must be a PCI ID of four hex digits such as
      \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.vendorIDs: must
      be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.selectors.deviceIDs: must be a PCI ID of four hex digits such as
      \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.deviceIDs: must
      be a list, not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
      ? "" : "spec.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1, not
      %s\n".format([v3])))).join("") : "spec.selectors.pciAddrs: must be a list, not
      %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? ""
      : ((type(v3) == string) && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.selectors.macs: must be a MAC address such as 02:00:00:00:00:01,
      not %s\n".format([v3])))).join("") : "spec.selectors.macs: must be a list, not
      %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
      (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2)
      == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0]
      : "")].join("") : "spec.selectors: must be an object, not %s\n".format([v1]))).join("")
      : "spec.selectors: must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added40
  - expression: '[variables.specs.map(s, ("selectors" in s && s["selectors"] != null
      ? (s.type in ["netdev"] ? [s["selectors"]].map(x0, (type(x0) == null_type ? ""
      : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : type(v1) == map
      ? [[["ifNames", "drivers", "vendorIDs", "deviceIDs", "pciAddrs", "macs", "defaultRoute",
      "name", "standalone", "rdma", "linkLayer"]].map(known, v1.map(key, !(key in known)
      && v1[key] != null, "spec.selectors.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("ifNames" in v1 ? [v1["ifNames"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : (type(v3) == string ? "" : "spec.selectors.ifNames: must be a string, not
      %s\n".format([v3])))).join("") : "spec.selectors.ifNames: must be a list, not
      %s\n".format([x2])))[0] : ""), ("drivers" in v1 ? [v1["drivers"]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? ""
      : (type(v3) == string ? "" : "spec.selectors.drivers: must be a string, not %s\n".format([v3])))).join("")
      : "spec.selectors.drivers: must be a list, not %s\n".format([x2])))[0] : ""),
      ("vendorIDs" in v1 ? [v1["vendorIDs"]].map(x2, (type(x2) == null_type ? "" : type(x2)
      == list ? x2.map(v3, (type(v3) == null_type ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.selectors.vendorIDs: must be a PCI ID of four hex digits such as
      \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.vendorIDs: must
      be a list, not %s\n".format([x2])))[0] : ""), ("deviceIDs" in v1 ? [v1["deviceIDs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^((0[xX])?[0-9a-fA-F]{4})$")
      ? "" : "spec.selectors.deviceIDs: must be a PCI ID of four hex digits such as
      \"0x15b3\", not %s\n".format([v3])))).join("") : "spec.selectors.deviceIDs: must
      be a list, not %s\n".format([x2])))[0] : ""), ("pciAddrs" in v1 ? [v1["pciAddrs"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : ((type(v3) == string) && string(v3).matches("^(([0-9a-fA-F]{4,8}:)?[0-9a-fA-F]{2}:[0-9a-fA-F]{2}[.][0-7])$")
      ? "" : "spec.selectors.pciAddrs: must be a PCI address such as 0000:3b:00.1, not
      %s\n".format([v3])))).join("") : "spec.selectors.pciAddrs: must be a list, not
      %s\n".format([x2])))[0] : ""), ("macs" in v1 ? [v1["macs"]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? ""
      : ((type(v3) == string) && string(v3).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.selectors.macs: must be a MAC address such as 02:00:00:00:00:01,
      not %s\n".format([v3])))).join("") : "spec.selectors.macs: must be a list, not
      %s\n".format([x2])))[0] : ""), ("defaultRoute" in v1 ? [v1["defaultRoute"]].map(x2,
      (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2)
      == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.selectors.defaultRoute: must be true or false, not %s\n".format([x2]))))[0]
      : ""), ("name" in v1 && v1["name"] != "" ? [v1["name"]].map(x2, (type(x2) == null_type
      ? "" : (type(x2) == string ? "" : "spec.selectors.name: must be a string, not
      %s\n".format([x2]))))[0] : ""), ("standalone" in v1 ? [v1["standalone"]].map(x2,
      (type(x2) == null_type ? "" : ((type(x2) == bool || (type(x2) == string || type(x2)
      == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.selectors.standalone: must be true or false, not %s\n".format([x2]))))[0]
      : ""), ("rdma" in v1 ? [v1["rdma"]].map(x2, (type(x2) == null_type ? "" : ((type(x2)
      == bool || (type(x2) == string || type(x2) == int) && string(x2).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.selectors.rdma: must be true or false, not %s\n".format([x2]))))[0]
      : ""), ("linkLayer" in v1 ? [v1["linkLayer"]].map(x2, (type(x2) == null_type ?
      "" : (type(x2) == string && ["Ethernet", "InfiniBand"].exists(c, c.lowerAscii()
      == x2.lowerAscii()) ? "" : "spec.selectors.linkLayer: must be Ethernet or InfiniBand,
      not %s\n".format([x2]))))[0] : "")].join("") : "spec.selectors: must be an object,
      not %s\n".format([v1]))).join("") : "spec.selectors: must be a list, not %s\n".format([x0])))[0]
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added41
  - expression: '[variables.specs.map(s, ("addressPool" in s && s["addressPool"] !=
      null ? [("ranges" in s["addressPool"] ? "spec.addressPool.ranges: write spec.ranges
      instead\n" : ""), ("groupBy" in s["addressPool"] ? "spec.addressPool.groupBy:
      write spec.groupBy instead\n" : ""), ("routes" in s["addressPool"] ? "spec.addressPool.routes:
      write spec.routes instead\n" : ""), ("namespaces" in s["addressPool"] ? "spec.addressPool.namespaces:
      write spec.namespaces instead\n" : ""), ("namespaceSelector" in s["addressPool"]
      ? "spec.addressPool.namespaceSelector: write spec.namespaceSelector instead\n"
      : ""), ("detectConflicts" in s["addressPool"] ? [s["addressPool"]["detectConflicts"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.addressPool.detectConflicts: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("network" in s["addressPool"] ? [s["addressPool"]["network"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.addressPool.network:
      must be a string, not %s\n".format([x0]))))[0] : ""), ("allowOverlap" in s["addressPool"]
      ? [s["addressPool"]["allowOverlap"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.addressPool.allowOverlap: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("stable" in s["addressPool"] ? "spec.addressPool.stable: write spec.stable
      instead\n" : ""), ("fixed" in s["addressPool"] ? "spec.addressPool.fixed: write
      spec.fixed instead\n" : "")].join("") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added42
  - expression: '[variables.specs.map(s, ("addressPool" in s && s["addressPool"] !=
      null ? [("whereabouts" in s["addressPool"] ? [s["addressPool"]["whereabouts"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["networkName", "namespace"]].map(known,
      x0.map(key, !(key in known) && x0[key] != null, "spec.addressPool.whereabouts.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("networkName" in x0 && x0["networkName"] != "" ? [x0["networkName"]].map(x1,
      (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.addressPool.whereabouts.networkName:
      must be a string, not %s\n".format([x1]))))[0] : ""), ("namespace" in x0 && x0["namespace"]
      != "" ? [x0["namespace"]].map(x1, (type(x1) == null_type ? "" : (type(x1) == string
      ? "" : "spec.addressPool.whereabouts.namespace: must be a string, not %s\n".format([x1]))))[0]
      : "")].join("") : "spec.addressPool.whereabouts: must be an object, not %s\n".format([x0])))[0]
      : ""), [["ranges", "groupBy", "routes", "namespaces", "namespaceSelector", "detectConflicts",
      "network", "allowOverlap", "stable", "fixed", "whereabouts"]].map(known, s["addressPool"].map(key,
      !(key in known) && s["addressPool"][key] != null, "spec.addressPool.%s: is not
      a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0]].join("")
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added43
  - expression: '[variables.specs.map(s, ("allowed" in s && s["allowed"] != null ? [s["allowed"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == map ? [[["values", "min", "max", "within", "required"]].map(known,
      x2.map(key, !(key in known) && x2[key] != null, "spec.allowed.%s.%s: is not a
      known key%s\n".format([k1, key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("values" in x2 ? [x2["values"]].map(x3, (type(x3) == null_type ? "" : type(x3)
      == list ? "" : "spec.allowed.%s.values: must be a list, not %s\n".format([k1,
      x3])))[0] : ""), ("min" in x2 ? [x2["min"]].map(x3, (type(x3) == null_type ? ""
      : ((type(x3) == int || (type(x3) == string || type(x3) == double) && string(x3).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
      ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
      ? "" : "spec.allowed.%s.min: must be an integer or a rate, not %s\n".format([k1,
      x3]))))[0] : ""), ("max" in x2 ? [x2["max"]].map(x3, (type(x3) == null_type ?
      "" : ((type(x3) == int || (type(x3) == string || type(x3) == double) && string(x3).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
      ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
      ? "" : "spec.allowed.%s.max: must be an integer or a rate, not %s\n".format([k1,
      x3]))))[0] : ""), ("within" in x2 ? [x2["within"]].map(x3, (type(x3) == null_type
      ? "" : type(x3) == list ? x3.map(v4, (type(v4) == null_type ? "" : (type(v4) ==
      string && (isIP(v4) && !ip(v4).isUnspecified() || isCIDR(v4) && cidr(v4) == cidr(v4).masked()
      || v4.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (v4.matches("(?i)[^0-9a-f:./
      -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v4) == string && isCIDR(v4) ? "spec.allowed.%s.within:
      %s has host bits; its whole subnet is %s\n".format([k1, v4, dyn(string(cidr(v4).masked()))])
      : "spec.allowed.%s.within: must be a network such as 192.0.2.0/24, not %s\n".format([k1,
      v4])))).join("") : "spec.allowed.%s.within: must be a list, not %s\n".format([k1,
      x3])))[0] : ""), ("required" in x2 ? [x2["required"]].map(x3, (type(x3) == null_type
      ? "" : ((type(x3) == bool || (type(x3) == string || type(x3) == int) && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.allowed.%s.required: must be true or false, not %s\n".format([k1,
      x3]))))[0] : "")].join("") : "spec.allowed.%s: must be an object, not %s\n".format([k1,
      x2])))[0]).join("") : "spec.allowed: must be an object, not %s\n".format([x0])))[0]
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added44
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("podIfName" in s["parameters"] ? "spec.parameters.podIfName: write spec.podIfName
      instead\n" : ""), ("vlan" in s["parameters"] ? "spec.parameters.vlan: write spec.vlan
      instead\n" : ""), ("mtu" in s["parameters"] ? "spec.parameters.mtu: write spec.mtu
      instead\n" : ""), ("mac" in s["parameters"] ? [s["parameters"]["mac"]].map(x0,
      (type(x0) == null_type ? "" : (((type(x0) == string) && string(x0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$"))
      && x0.findAll("[0-9a-fA-F]{2}").join(":").matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$")
      && !x0.findAll("[0-9a-fA-F]{2}").join(":").matches("^[0:]+$") ? "" : "spec.parameters.mac:
      must be a unicast MAC address such as 02:00:00:00:00:01, not %s\n".format([x0]))))[0]
      : ""), ("addresses" in s["parameters"] ? [s["parameters"]["addresses"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : (type(v1) == string && (isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+/[0-9]+)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) ==
      string && isCIDR(v1) ? "spec.parameters.addresses: %s has host bits; its whole
      subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.addresses:
      must be an address with a prefix length, not %s\n".format([v1])))).join("") :
      "spec.parameters.addresses: must be a list, not %s\n".format([x0])))[0] : ""),
      ("routes" in s["parameters"] ? "spec.parameters.routes: write spec.routes instead\n"
      : ""), ("interfaceSysctlIPv4" in s["parameters"] ? [s["parameters"]["interfaceSysctlIPv4"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2)
      == null_type ? "" : ((type(x2) == string || type(x2) == bool || type(x2) == int)
      && string(x2).matches("^([\\s\\S]*)$") ? "" : "spec.parameters.interfaceSysctlIPv4.%s:
      must be a whole number, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.interfaceSysctlIPv4:
      must be an object, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added45
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("interfaceSysctlIPv6" in s["parameters"] ? [s["parameters"]["interfaceSysctlIPv6"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2)
      == null_type ? "" : ((type(x2) == string || type(x2) == bool || type(x2) == int)
      && string(x2).matches("^([\\s\\S]*)$") ? "" : "spec.parameters.interfaceSysctlIPv6.%s:
      must be a whole number, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.interfaceSysctlIPv6:
      must be an object, not %s\n".format([x0])))[0] : ""), ("inherit" in s["parameters"]
      ? [s["parameters"]["inherit"]].map(x0, (type(x0) == null_type ? "" : type(x0)
      == list ? x0.map(v1, (type(v1) == null_type ? "" : (type(v1) == string && ["addresses",
      "neighbours", "routes"].exists(c, c.lowerAscii() == v1.lowerAscii()) ? "" : "spec.parameters.inherit:
      must be addresses or neighbours or routes, not %s\n".format([v1])))).join("")
      : "spec.parameters.inherit: must be a list, not %s\n".format([x0])))[0] : ""),
      ("addressFrom" in s["parameters"] ? [s["parameters"]["addressFrom"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2) ==
      null_type ? "" : (type(x2) == string ? "" : "spec.parameters.addressFrom.%s: must
      be a string, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.addressFrom:
      must be an object, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added46
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("rules" in s["parameters"] ? [s["parameters"]["rules"]].map(x0, (type(x0) ==
      null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? "" : type(v1)
      == map ? [[["table", "source", "destination", "priority"]].map(known, v1.map(key,
      !(key in known) && v1[key] != null, "spec.parameters.rules.%s: is not a known
      key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("table" in v1 ? [v1["table"]].map(x2,
      (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2)
      == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x2) >=
      1 && int(x2) <= 4294967295 ? "" : "spec.parameters.rules.table: must be an integer
      from 1 to 4294967295, not %s\n".format([x2]))))[0] : ""), ("source" in v1 ? [v1["source"]].map(x2,
      (type(x2) == null_type ? "" : (type(x2) == string && (isIP(x2) && !ip(x2).isUnspecified()
      || isCIDR(x2) && cidr(x2) == cidr(x2).masked() || x2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(x2) ==
      string && isCIDR(x2) ? "spec.parameters.rules.source: %s has host bits; its whole
      subnet is %s\n".format([x2, dyn(string(cidr(x2).masked()))]) : "spec.parameters.rules.source:
      must be a network such as 192.0.2.0/24, not %s\n".format([x2]))))[0] : ""), ("destination"
      in v1 ? [v1["destination"]].map(x2, (type(x2) == null_type ? "" : (type(x2) ==
      string && (isIP(x2) && !ip(x2).isUnspecified() || isCIDR(x2) && cidr(x2) == cidr(x2).masked()
      || x2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$") && (x2.matches("(?i)[^0-9a-f:./
      -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(x2) == string && isCIDR(x2) ? "spec.parameters.rules.destination:
      %s has host bits; its whole subnet is %s\n".format([x2, dyn(string(cidr(x2).masked()))])
      : "spec.parameters.rules.destination: must be a network such as 192.0.2.0/24,
      not %s\n".format([x2]))))[0] : ""), ("priority" in v1 ? [v1["priority"]].map(x2,
      (type(x2) == null_type ? "" : (((type(x2) == int || (type(x2) == string || type(x2)
      == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x2) >=
      0 && int(x2) <= 4294967295 ? "" : "spec.parameters.rules.priority: must be an
      integer from 0 to 4294967295, not %s\n".format([x2]))))[0] : "")].join("") : "spec.parameters.rules:
      must be an object, not %s\n".format([v1]))).join("") : "spec.parameters.rules:
      must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added47
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("sourceRouting" in s["parameters"] ? [s["parameters"]["sourceRouting"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.sourceRouting: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("keepClusterRoutes" in s["parameters"] ? [s["parameters"]["keepClusterRoutes"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.keepClusterRoutes: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("confineRoutes" in s["parameters"] ? [s["parameters"]["confineRoutes"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.confineRoutes: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("removeDefaultRoute" in s["parameters"] ? [s["parameters"]["removeDefaultRoute"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.removeDefaultRoute: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("clusterNetworks" in s["parameters"] ? [s["parameters"]["clusterNetworks"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : (type(v1) == string && (isIP(v1) && !ip(v1).isUnspecified() || isCIDR(v1)
      && cidr(v1) == cidr(v1).masked() || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) ==
      string && isCIDR(v1) ? "spec.parameters.clusterNetworks: %s has host bits; its
      whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.clusterNetworks:
      must be a network such as 192.0.2.0/24, not %s\n".format([v1])))).join("") : "spec.parameters.clusterNetworks:
      must be a list, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added48
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("vrf" in s["parameters"] ? [s["parameters"]["vrf"]].map(x0, (type(x0) == null_type
      ? "" : type(x0) == map ? [[["name", "table"]].map(known, x0.map(key, !(key in
      known) && x0[key] != null, "spec.parameters.vrf.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("name" in x0 ? [x0["name"]].map(x1,
      (type(x1) == null_type ? "" : ((type(x1) == string) && x1.matches("^[!-~]{1,15}$")
      && !x1.matches("[/:%]|^(lo|all|default|[.][.]?)$") ? "" : "spec.parameters.vrf.name:
      must be an interface name of at most 15 characters, without /, : and %%, and not
      lo, not %s\n".format([x1]))))[0] : ""), ("table" in x0 ? [x0["table"]].map(x1,
      (type(x1) == null_type ? "" : (((type(x1) == int || (type(x1) == string || type(x1)
      == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x1) >=
      1 && int(x1) <= 4294967295 ? "" : "spec.parameters.vrf.table: must be an integer
      from 1 to 4294967295, not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.vrf:
      must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added49
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("neighbours" in s["parameters"] ? [s["parameters"]["neighbours"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? ""
      : type(v1) == map ? [[["address", "mac"]].map(known, v1.map(key, !(key in known)
      && v1[key] != null, "spec.parameters.neighbours.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("address" in v1 ? [v1["address"]].map(x2,
      (type(x2) == null_type ? "" : (type(x2) == string && (isIP(x2) || x2.matches("^([0-9a-fA-F:.]+)$")
      && (x2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : "spec.parameters.neighbours.address:
      must be an IP address, not %s\n".format([x2]))))[0] : ""), ("mac" in v1 ? [v1["mac"]].map(x2,
      (type(x2) == null_type ? "" : ((type(x2) == string) && string(x2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12}|[0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){19}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){9}|(0x)?[0-9a-fA-F]{40})$")
      ? "" : "spec.parameters.neighbours.mac: must be a MAC address such as 02:00:00:00:00:01,
      not %s\n".format([x2]))))[0] : "")].join("") : "spec.parameters.neighbours: must
      be an object, not %s\n".format([v1]))).join("") : "spec.parameters.neighbours:
      must be a list, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m, m[0].filter(line,
      line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added50
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("ethtool" in s["parameters"] ? [s["parameters"]["ethtool"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == map ? [[["features", "privateFlags", "rings",
      "channels"]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.ethtool.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("features" in x0 ? [x0["features"]].map(x1, (type(x1) == null_type ? "" : type(x1)
      == map ? x1.map(k2, [x1[k2]].map(x3, (type(x3) == null_type ? "" : ((type(x3)
      == bool || (type(x3) == string || type(x3) == int) && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.ethtool.features.%s: must be true or false, not %s\n".format([k2,
      x3]))))[0]).join("") : "spec.parameters.ethtool.features: must be an object, not
      %s\n".format([x1])))[0] : ""), ("privateFlags" in x0 ? [x0["privateFlags"]].map(x1,
      (type(x1) == null_type ? "" : type(x1) == map ? x1.map(k2, [x1[k2]].map(x3, (type(x3)
      == null_type ? "" : ((type(x3) == bool || (type(x3) == string || type(x3) == int)
      && string(x3).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.ethtool.privateFlags.%s: must be true or false, not %s\n".format([k2,
      x3]))))[0]).join("") : "spec.parameters.ethtool.privateFlags: must be an object,
      not %s\n".format([x1])))[0] : ""), ("rings" in x0 ? [x0["rings"]].map(x1, (type(x1)
      == null_type ? "" : type(x1) == map ? [[["rx", "rxMini", "rxJumbo", "tx"]].map(known,
      x1.map(key, !(key in known) && x1[key] != null, "spec.parameters.ethtool.rings.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("rx" in x1 ? [x1["rx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int
      || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.rings.rx: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("rxMini" in x1 ? [x1["rxMini"]].map(x2, (type(x2) == null_type ? "" :
      ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.rings.rxMini: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("rxJumbo" in x1 ? [x1["rxJumbo"]].map(x2, (type(x2) == null_type ? ""
      : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.rings.rxJumbo: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("tx" in x1 ? [x1["tx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2)
      == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.rings.tx: must be a whole number, not %s\n".format([x2]))))[0]
      : "")].join("") : "spec.parameters.ethtool.rings: must be an object, not %s\n".format([x1])))[0]
      : ""), ("channels" in x0 ? [x0["channels"]].map(x1, (type(x1) == null_type ? ""
      : type(x1) == map ? [[["rx", "tx", "other", "combined"]].map(known, x1.map(key,
      !(key in known) && x1[key] != null, "spec.parameters.ethtool.channels.%s: is not
      a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("rx" in x1 ? [x1["rx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2) == int
      || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.channels.rx: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("tx" in x1 ? [x1["tx"]].map(x2, (type(x2) == null_type ? "" : ((type(x2)
      == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.channels.tx: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("other" in x1 ? [x1["other"]].map(x2, (type(x2) == null_type ? "" : ((type(x2)
      == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.channels.other: must be a whole number, not %s\n".format([x2]))))[0]
      : ""), ("combined" in x1 ? [x1["combined"]].map(x2, (type(x2) == null_type ? ""
      : ((type(x2) == int || (type(x2) == string || type(x2) == double) && string(x2).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.ethtool.channels.combined: must be a whole number, not
      %s\n".format([x2]))))[0] : "")].join("") : "spec.parameters.ethtool.channels:
      must be an object, not %s\n".format([x1])))[0] : "")].join("") : "spec.parameters.ethtool:
      must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added51
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("gsoMaxSize" in s["parameters"] ? [s["parameters"]["gsoMaxSize"]].map(x0,
      (type(x0) == null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0)
      == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x0) >=
      1 && int(x0) <= 524280 ? "" : "spec.parameters.gsoMaxSize: must be an integer
      from 1 to 524280, not %s\n".format([x0]))))[0] : ""), ("groMaxSize" in s["parameters"]
      ? [s["parameters"]["groMaxSize"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
      == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      && int(x0) >= 1 && int(x0) <= 524280 ? "" : "spec.parameters.groMaxSize: must
      be an integer from 1 to 524280, not %s\n".format([x0]))))[0] : ""), ("gsoIPv4MaxSize"
      in s["parameters"] ? [s["parameters"]["gsoIPv4MaxSize"]].map(x0, (type(x0) ==
      null_type ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$"))) && int(x0) >= 1 && int(x0)
      <= 524280 ? "" : "spec.parameters.gsoIPv4MaxSize: must be an integer from 1 to
      524280, not %s\n".format([x0]))))[0] : ""), ("groIPv4MaxSize" in s["parameters"]
      ? [s["parameters"]["groIPv4MaxSize"]].map(x0, (type(x0) == null_type ? "" : (((type(x0)
      == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      && int(x0) >= 1 && int(x0) <= 524280 ? "" : "spec.parameters.groIPv4MaxSize: must
      be an integer from 1 to 524280, not %s\n".format([x0]))))[0] : ""), ("txQueueLength"
      in s["parameters"] ? [s["parameters"]["txQueueLength"]].map(x0, (type(x0) == null_type
      ? "" : (((type(x0) == int || (type(x0) == string || type(x0) == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      && int(x0) >= 0 && int(x0) <= 1000000 ? "" : "spec.parameters.txQueueLength: must
      be an integer from 0 to 1000000, not %s\n".format([x0]))))[0] : ""), ("promiscuous"
      in s["parameters"] ? [s["parameters"]["promiscuous"]].map(x0, (type(x0) == null_type
      ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.promiscuous: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
      > 1 && line in m[1])))[0]'
    name: added52
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("allMulticast" in s["parameters"] ? [s["parameters"]["allMulticast"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.allMulticast: must be true or false, not %s\n".format([x0]))))[0]
      : "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1
      && line in m[1])))[0]'
    name: added53
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("rateLimit" in s["parameters"] ? [s["parameters"]["rateLimit"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == map ? [[["ingress", "egress", "ingressBurst",
      "egressBurst"]].map(known, x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.rateLimit.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("ingress" in x0 ? [x0["ingress"]].map(x1, (type(x1) == null_type ? "" : (((type(x1)
      == int || (type(x1) == string || type(x1) == double || type(x1) == double) &&
      string(x1).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(x1) == string
      || double(x1) >= 8000.0 && double(x1) <= 1000000000000000.0) ? "" : "spec.parameters.rateLimit.ingress:
      must be bits per second from 8k to 1P, such as 100M, not %s\n".format([x1]))))[0]
      : ""), ("egress" in x0 ? [x0["egress"]].map(x1, (type(x1) == null_type ? "" :
      (((type(x1) == int || (type(x1) == string || type(x1) == double || type(x1) ==
      double) && string(x1).matches("^([+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?([nuPE]|[PE]i|
      ?([kKmMgGtT]i?)?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?))$"))) && (type(x1) == string
      || double(x1) >= 8000.0 && double(x1) <= 1000000000000000.0) ? "" : "spec.parameters.rateLimit.egress:
      must be bits per second from 8k to 1P, such as 100M, not %s\n".format([x1]))))[0]
      : ""), ("ingressBurst" in x0 ? [x0["ingressBurst"]].map(x1, (type(x1) == null_type
      ? "" : (((type(x1) == int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      && int(x1) >= 1 && int(x1) <= 4294967295 ? "" : "spec.parameters.rateLimit.ingressBurst:
      must be an integer from 1 to 4294967295, not %s\n".format([x1]))))[0] : ""), ("egressBurst"
      in x0 ? [x0["egressBurst"]].map(x1, (type(x1) == null_type ? "" : (((type(x1)
      == int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")))
      && int(x1) >= 1 && int(x1) <= 4294967295 ? "" : "spec.parameters.rateLimit.egressBurst:
      must be an integer from 1 to 4294967295, not %s\n".format([x1]))))[0] : "")].join("")
      : "spec.parameters.rateLimit: must be an object, not %s\n".format([x0])))[0] :
      "") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 &&
      line in m[1])))[0]'
    name: added54
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("podSysctls" in s["parameters"] ? [s["parameters"]["podSysctls"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? x0.map(k1, [x0[k1]].map(x2, (type(x2)
      == null_type ? "" : ((type(x2) == string || type(x2) == bool || type(x2) == int)
      && string(x2).matches("^([\\s\\S]*)$") ? "" : "spec.parameters.podSysctls.%s:
      must be a whole number, not %s\n".format([k1, x2]))))[0]).join("") : "spec.parameters.podSysctls:
      must be an object, not %s\n".format([x0])))[0] : ""), ("forwarding" in s["parameters"]
      ? [s["parameters"]["forwarding"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.forwarding: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("dhcp" in s["parameters"] ? "spec.parameters.dhcp: write spec.dhcp instead\n"
      : ""), ("dhcpDefaultRoute" in s["parameters"] ? [s["parameters"]["dhcpDefaultRoute"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string && ["preferred", "fallback"].exists(c,
      c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.parameters.dhcpDefaultRoute: must
      be preferred or fallback, not %s\n".format([x0]))))[0] : ""), ("dhcpSendHostname"
      in s["parameters"] ? [s["parameters"]["dhcpSendHostname"]].map(x0, (type(x0) ==
      null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.dhcpSendHostname: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("detectConflicts" in s["parameters"] ? [s["parameters"]["detectConflicts"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.detectConflicts: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("detachEbpf" in s["parameters"] ? [s["parameters"]["detachEbpf"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.detachEbpf: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m)
      > 1 && line in m[1])))[0]'
    name: added55
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("requestedAddresses" in s["parameters"] ? [s["parameters"]["requestedAddresses"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : (type(v1) == string && (isIP(v1) || isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) ==
      string && isCIDR(v1) ? "spec.parameters.requestedAddresses: %s has host bits;
      its whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.requestedAddresses:
      must be an IP address, not %s\n".format([v1])))).join("") : "spec.parameters.requestedAddresses:
      must be a list, not %s\n".format([x0])))[0] : ""), ("ipamClaim" in s["parameters"]
      ? [s["parameters"]["ipamClaim"]].map(x0, (type(x0) == null_type ? "" : type(x0)
      == map ? [[["name", "network"]].map(known, x0.map(key, !(key in known) && x0[key]
      != null, "spec.parameters.ipamClaim.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("name" in x0 ? [x0["name"]].map(x1,
      (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.parameters.ipamClaim.name:
      must be a string, not %s\n".format([x1]))))[0] : ""), ("network" in x0 ? [x0["network"]].map(x1,
      (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.parameters.ipamClaim.network:
      must be a string, not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.ipamClaim:
      must be an object, not %s\n".format([x0])))[0] : "")].join("") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added56
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? ("reportAs" in s["parameters"] ? [s["parameters"]["reportAs"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == map ? [[["name", "dns"]].map(known, x0.map(key,
      !(key in known) && x0[key] != null, "spec.parameters.reportAs.%s: is not a known
      key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("name" in x0 ? [x0["name"]].map(x1,
      (type(x1) == null_type ? "" : (type(x1) == string ? "" : "spec.parameters.reportAs.name:
      must be a string, not %s\n".format([x1]))))[0] : ""), ("dns" in x0 ? [x0["dns"]].map(x1,
      (type(x1) == null_type ? "" : type(x1) == map ? [[["nameservers", "domain", "search",
      "options"]].map(known, x1.map(key, !(key in known) && x1[key] != null, "spec.parameters.reportAs.dns.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("nameservers" in x1 ? [x1["nameservers"]].map(x2, (type(x2) == null_type ? ""
      : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? "" : (type(v3) == string
      ? "" : "spec.parameters.reportAs.dns.nameservers: must be a string, not %s\n".format([v3])))).join("")
      : "spec.parameters.reportAs.dns.nameservers: must be a list, not %s\n".format([x2])))[0]
      : ""), ("domain" in x1 ? [x1["domain"]].map(x2, (type(x2) == null_type ? "" :
      (type(x2) == string ? "" : "spec.parameters.reportAs.dns.domain: must be a string,
      not %s\n".format([x2]))))[0] : ""), ("search" in x1 ? [x1["search"]].map(x2, (type(x2)
      == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type ? ""
      : (type(v3) == string ? "" : "spec.parameters.reportAs.dns.search: must be a string,
      not %s\n".format([v3])))).join("") : "spec.parameters.reportAs.dns.search: must
      be a list, not %s\n".format([x2])))[0] : ""), ("options" in x1 ? [x1["options"]].map(x2,
      (type(x2) == null_type ? "" : type(x2) == list ? x2.map(v3, (type(v3) == null_type
      ? "" : (type(v3) == string ? "" : "spec.parameters.reportAs.dns.options: must
      be a string, not %s\n".format([v3])))).join("") : "spec.parameters.reportAs.dns.options:
      must be a list, not %s\n".format([x2])))[0] : "")].join("") : "spec.parameters.reportAs.dns:
      must be an object, not %s\n".format([x1])))[0] : "")].join("") : "spec.parameters.reportAs:
      must be an object, not %s\n".format([x0])))[0] : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added57
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? [("namespaces" in s["parameters"] ? "spec.parameters.namespaces: write spec.namespaces
      instead\n" : ""), ("namespaceSelector" in s["parameters"] ? "spec.parameters.namespaceSelector:
      write spec.namespaceSelector instead\n" : ""), ("allowed" in s["parameters"] ?
      "spec.parameters.allowed: write spec.allowed instead\n" : ""), ("locked" in s["parameters"]
      ? "spec.parameters.locked: write spec.allowed instead\n" : "")].join("") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added58
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["macvlan", "ipvlan", "vlan"] ? [[["podIfName", "vlan", "mtu", "mac",
      "addresses", "routes", "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit",
      "addressFrom", "rules", "sourceRouting", "keepClusterRoutes", "confineRoutes",
      "removeDefaultRoute", "clusterNetworks", "vrf", "neighbours", "ethtool", "gsoMaxSize",
      "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize", "txQueueLength", "promiscuous",
      "allMulticast", "rateLimit", "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute",
      "dhcpSendHostname", "detectConflicts", "detachEbpf", "requestedAddresses", "ipamClaim",
      "reportAs", "locked", "allowed", "namespaces", "namespaceSelector", "linkPlugins",
      "parentRdma"]].map(known, s["parameters"].map(key, !(key in known) && s["parameters"][key]
      != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "")[0])])).join(""))[0],
      ("parentRdma" in s["parameters"] ? [s["parameters"]["parentRdma"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.parentRdma: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added59
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["bridge"] ? [[["podIfName", "vlan", "mtu", "mac", "addresses", "routes",
      "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom", "rules",
      "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks",
      "vrf", "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize",
      "groIPv4MaxSize", "txQueueLength", "promiscuous", "allMulticast", "rateLimit",
      "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
      "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed",
      "namespaces", "namespaceSelector", "linkPlugins", "vlanTrunk", "preserveDefaultVlan",
      "spoofCheck", "portIsolation", "hairpin", "promiscuousBridge", "gatewayAddresses",
      "leaveDown"]].map(known, s["parameters"].map(key, !(key in known) && s["parameters"][key]
      != null, "spec.parameters.%s: is not a known key%s\n".format([key, dyn([known.filter(k,
      k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "")[0])])).join(""))[0],
      ("vlanTrunk" in s["parameters"] ? [s["parameters"]["vlanTrunk"]].map(x0, (type(x0)
      == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type ? ""
      : ((type(v1) == int || (type(v1) == string || type(v1) == double) && string(v1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      || type(v1) == string ? "" : "spec.parameters.vlanTrunk: must be a whole number
      or a string, not %s\n".format([v1])))).join("") : "spec.parameters.vlanTrunk:
      must be a list, not %s\n".format([x0])))[0] : ""), ("preserveDefaultVlan" in s["parameters"]
      ? [s["parameters"]["preserveDefaultVlan"]].map(x0, (type(x0) == null_type ? ""
      : ((type(x0) == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.preserveDefaultVlan: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("spoofCheck" in s["parameters"] ? [s["parameters"]["spoofCheck"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.spoofCheck: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added60
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["sriov"] ? [[["podIfName", "vlan", "mtu", "mac", "addresses", "routes",
      "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom", "rules",
      "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks",
      "vrf", "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize",
      "groIPv4MaxSize", "txQueueLength", "promiscuous", "allMulticast", "rateLimit",
      "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
      "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed",
      "namespaces", "namespaceSelector", "linkPlugins", "vlanQos", "vlanProtocol", "trust",
      "spoofCheck", "minTxRate", "maxTxRate", "linkState", "driver", "resourceName",
      "needVhostNet", "guid"]].map(known, s["parameters"].map(key, !(key in known) &&
      s["parameters"][key] != null, "spec.parameters.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "")[0])])).join(""))[0],
      ("vlanQos" in s["parameters"] ? [s["parameters"]["vlanQos"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0) == double)
      && string(x0).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.vlanQos:
      must be a whole number, not %s\n".format([x0]))))[0] : ""), ("vlanProtocol" in
      s["parameters"] ? [s["parameters"]["vlanProtocol"]].map(x0, (type(x0) == null_type
      ? "" : (type(x0) == string && ["802.1Q", "802.1ad"].exists(c, c.lowerAscii() ==
      x0.lowerAscii()) ? "" : "spec.parameters.vlanProtocol: must be 802.1Q or 802.1ad,
      not %s\n".format([x0]))))[0] : ""), ("trust" in s["parameters"] ? [s["parameters"]["trust"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.trust: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("spoofCheck" in s["parameters"] ? [s["parameters"]["spoofCheck"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.spoofCheck: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added61
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["netdev"] ? [[["podIfName", "vlan", "mtu", "mac", "addresses", "routes",
      "interfaceSysctlIPv4", "interfaceSysctlIPv6", "inherit", "addressFrom", "rules",
      "sourceRouting", "keepClusterRoutes", "confineRoutes", "removeDefaultRoute", "clusterNetworks",
      "vrf", "neighbours", "ethtool", "gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize",
      "groIPv4MaxSize", "txQueueLength", "promiscuous", "allMulticast", "rateLimit",
      "podSysctls", "forwarding", "dhcp", "dhcpDefaultRoute", "dhcpSendHostname", "detectConflicts",
      "detachEbpf", "requestedAddresses", "ipamClaim", "reportAs", "locked", "allowed",
      "namespaces", "namespaceSelector", "linkPlugins", "driver", "resourceName", "needVhostNet"]].map(known,
      s["parameters"].map(key, !(key in known) && s["parameters"][key] != null, "spec.parameters.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "")[0])])).join(""))[0], ("driver" in s["parameters"]
      ? [s["parameters"]["driver"]].map(x0, (type(x0) == null_type ? "" : (type(x0)
      == string && ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == x0.lowerAscii())
      ? "" : "spec.parameters.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0]
      : ""), ("resourceName" in s["parameters"] ? [s["parameters"]["resourceName"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.parameters.resourceName:
      must be a string, not %s\n".format([x0]))))[0] : ""), ("needVhostNet" in s["parameters"]
      ? [s["parameters"]["needVhostNet"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.needVhostNet: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added62
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["bridge"] ? [("portIsolation" in s["parameters"] ? [s["parameters"]["portIsolation"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.portIsolation: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("hairpin" in s["parameters"] ? [s["parameters"]["hairpin"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0) == int)
      && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.hairpin: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("promiscuousBridge" in s["parameters"] ? [s["parameters"]["promiscuousBridge"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.promiscuousBridge: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("gatewayAddresses" in s["parameters"] ? [s["parameters"]["gatewayAddresses"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == list ? x0.map(v1, (type(v1) == null_type
      ? "" : (type(v1) == string && (isCIDR(v1) || v1.matches("^([0-9a-fA-F:.]+/[0-9]+)$")
      && (v1.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v1) ==
      string && isCIDR(v1) ? "spec.parameters.gatewayAddresses: %s has host bits; its
      whole subnet is %s\n".format([v1, dyn(string(cidr(v1).masked()))]) : "spec.parameters.gatewayAddresses:
      must be an address with a prefix length, not %s\n".format([v1])))).join("") :
      "spec.parameters.gatewayAddresses: must be a list, not %s\n".format([x0])))[0]
      : ""), ("leaveDown" in s["parameters"] ? [s["parameters"]["leaveDown"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == bool || (type(x0) == string || type(x0)
      == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.leaveDown: must be true or false, not %s\n".format([x0]))))[0]
      : "")].join("") : "") : "").split("\n"))].map(m, m[0].filter(line, line != ""
      && !(size(m) > 1 && line in m[1])))[0]'
    name: added63
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["sriov"] ? [("minTxRate" in s["parameters"] ? [s["parameters"]["minTxRate"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0)
      == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
      ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
      ? "" : "spec.parameters.minTxRate: must be whole Mbit/s such as 500 or 10Gbit,
      not %s\n".format([x0]))))[0] : ""), ("maxTxRate" in s["parameters"] ? [s["parameters"]["maxTxRate"]].map(x0,
      (type(x0) == null_type ? "" : ((type(x0) == int || (type(x0) == string || type(x0)
      == double) && string(x0).matches("^(-?(0|[1-9][0-9]{0,17})|[0-9]{1,20}([.][0-9]{1,20})?
      ?([kKMgGtT](([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)?|m?(([bB][iI][tT])[sS]?(/s)?|b(ps|/s)?)))$"))
      ? "" : "spec.parameters.maxTxRate: must be whole Mbit/s such as 500 or 10Gbit,
      not %s\n".format([x0]))))[0] : ""), ("linkState" in s["parameters"] ? [s["parameters"]["linkState"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string && ["auto", "enable", "disable"].exists(c,
      c.lowerAscii() == x0.lowerAscii()) ? "" : "spec.parameters.linkState: must be
      auto or enable or disable, not %s\n".format([x0]))))[0] : ""), ("driver" in s["parameters"]
      ? [s["parameters"]["driver"]].map(x0, (type(x0) == null_type ? "" : (type(x0)
      == string && ["kernel", "vfio-pci"].exists(c, c.lowerAscii() == x0.lowerAscii())
      ? "" : "spec.parameters.driver: must be kernel or vfio-pci, not %s\n".format([x0]))))[0]
      : ""), ("resourceName" in s["parameters"] ? [s["parameters"]["resourceName"]].map(x0,
      (type(x0) == null_type ? "" : (type(x0) == string ? "" : "spec.parameters.resourceName:
      must be a string, not %s\n".format([x0]))))[0] : ""), ("needVhostNet" in s["parameters"]
      ? [s["parameters"]["needVhostNet"]].map(x0, (type(x0) == null_type ? "" : ((type(x0)
      == bool || (type(x0) == string || type(x0) == int) && string(x0).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.needVhostNet: must be true or false, not %s\n".format([x0]))))[0]
      : ""), ("guid" in s["parameters"] ? [s["parameters"]["guid"]].map(x0, (type(x0)
      == null_type ? "" : ((type(x0) == string) && string(x0).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){7}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){3}|(0x)?[0-9a-fA-F]{16})$")
      ? "" : "spec.parameters.guid: must be a GUID of eight bytes such as 02:00:00:00:00:00:00:01,
      not %s\n".format([x0]))))[0] : "")].join("") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added64
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev"] && "linkPlugins"
      in s["parameters"] && type(s["parameters"]["linkPlugins"]) == map ? [("nodeAccess"
      in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["nodeAccess"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["enabled"]].map(known, x0.map(key,
      !(key in known) && x0[key] != null, "spec.parameters.linkPlugins.nodeAccess.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("enabled" in x0 ? [x0["enabled"]].map(x1, (type(x1) == null_type ? "" : ((type(x1)
      == bool || (type(x1) == string || type(x1) == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.linkPlugins.nodeAccess.enabled: must be true or false,
      not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.linkPlugins.nodeAccess:
      must be an object, not %s\n".format([x0])))[0] : ""), ("policy" in s["parameters"]["linkPlugins"]
      ? [s["parameters"]["linkPlugins"]["policy"]].map(x0, (type(x0) == null_type ?
      "" : type(x0) == map ? [[]].map(known, x0.map(key, !(key in known) && x0[key]
      != null, "spec.parameters.linkPlugins.policy.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0] : "spec.parameters.linkPlugins.policy:
      must be an object, not %s\n".format([x0])))[0] : "")].join("") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added65
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev"] && "linkPlugins"
      in s["parameters"] && type(s["parameters"]["linkPlugins"]) == map ? ("sourceCheck"
      in s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["sourceCheck"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["addresses", "routed", "macs",
      "router", "dhcpServer", "netRaw"]].map(known, x0.map(key, !(key in known) && x0[key]
      != null, "spec.parameters.linkPlugins.sourceCheck.%s: is not a known key%s\n".format([key,
      dyn([known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))].map(near,
      size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : "; known are "
      + known.join(", "))[0])])).join(""))[0], ("addresses" in x0 ? [x0["addresses"]].map(x1,
      (type(x1) == null_type ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type
      ? "" : (type(v2) == string && (isIP(v2) && !ip(v2).isUnspecified() || isCIDR(v2)
      && cidr(v2) == cidr(v2).masked() || v2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (v2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v2) ==
      string && isCIDR(v2) ? "spec.parameters.linkPlugins.sourceCheck.addresses: %s
      has host bits; its whole subnet is %s\n".format([v2, dyn(string(cidr(v2).masked()))])
      : "spec.parameters.linkPlugins.sourceCheck.addresses: must be a network such as
      192.0.2.0/24, not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.sourceCheck.addresses:
      must be a list, not %s\n".format([x1])))[0] : ""), ("routed" in x0 ? [x0["routed"]].map(x1,
      (type(x1) == null_type ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type
      ? "" : (type(v2) == string && (isIP(v2) && !ip(v2).isUnspecified() || isCIDR(v2)
      && cidr(v2) == cidr(v2).masked() || v2.matches("^([0-9a-fA-F:.]+(/[0-9]+)?)$")
      && (v2.matches("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]"))) ? "" : type(v2) ==
      string && isCIDR(v2) ? "spec.parameters.linkPlugins.sourceCheck.routed: %s has
      host bits; its whole subnet is %s\n".format([v2, dyn(string(cidr(v2).masked()))])
      : "spec.parameters.linkPlugins.sourceCheck.routed: must be a network such as 192.0.2.0/24,
      not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.sourceCheck.routed:
      must be a list, not %s\n".format([x1])))[0] : ""), ("macs" in x0 ? [x0["macs"]].map(x1,
      (type(x1) == null_type ? "" : type(x1) == list ? x1.map(v2, (type(v2) == null_type
      ? "" : ((type(v2) == string) && string(v2).matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5}|[0-9a-fA-F]{4}([.:-][0-9a-fA-F]{4}){2}|(0x)?[0-9a-fA-F]{12})$")
      ? "" : "spec.parameters.linkPlugins.sourceCheck.macs: must be a MAC address such
      as 02:00:00:00:00:01, not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.sourceCheck.macs:
      must be a list, not %s\n".format([x1])))[0] : ""), ("router" in x0 ? [x0["router"]].map(x1,
      (type(x1) == null_type ? "" : ((type(x1) == bool || (type(x1) == string || type(x1)
      == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.linkPlugins.sourceCheck.router: must be true or false,
      not %s\n".format([x1]))))[0] : ""), ("dhcpServer" in x0 ? [x0["dhcpServer"]].map(x1,
      (type(x1) == null_type ? "" : ((type(x1) == bool || (type(x1) == string || type(x1)
      == int) && string(x1).matches("^([tT][rR][uU][eE]|[yY][eE][sS]|[oO][nN]|1|[fF][aA][lL][sS][eE]|[nN][oO]|[oO][fF][fF]|0)$"))
      ? "" : "spec.parameters.linkPlugins.sourceCheck.dhcpServer: must be true or false,
      not %s\n".format([x1]))))[0] : ""), ("netRaw" in x0 ? [x0["netRaw"]].map(x1, (type(x1)
      == null_type ? "" : (type(x1) == string && ["allow", "refuse"].exists(c, c.lowerAscii()
      == x1.lowerAscii()) ? "" : "spec.parameters.linkPlugins.sourceCheck.netRaw: must
      be allow or refuse, not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.linkPlugins.sourceCheck:
      must be an object, not %s\n".format([x0])))[0] : "") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added66
  - expression: '[variables.specs.map(s, ("parameters" in s && s["parameters"] != null
      ? (s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev"] && "linkPlugins"
      in s["parameters"] && type(s["parameters"]["linkPlugins"]) == map ? ("rdma" in
      s["parameters"]["linkPlugins"] ? [s["parameters"]["linkPlugins"]["rdma"]].map(x0,
      (type(x0) == null_type ? "" : type(x0) == map ? [[["deviceLists", "tos", "trafficClass"]].map(known,
      x0.map(key, !(key in known) && x0[key] != null, "spec.parameters.linkPlugins.rdma.%s:
      is not a known key%s\n".format([key, dyn([known.filter(k, k.lowerAscii().find("^.{0,4}")
      == key.lowerAscii().find("^.{0,4}"))].map(near, size(near) > 0 ? "; did you mean
      " + near.join(" or ") + "?" : "; known are " + known.join(", "))[0])])).join(""))[0],
      ("deviceLists" in x0 ? [x0["deviceLists"]].map(x1, (type(x1) == null_type ? ""
      : type(x1) == list ? x1.map(v2, (type(v2) == null_type ? "" : (type(v2) == string
      && ["nccl", "ucx", "nvshmem"].exists(c, c.lowerAscii() == v2.lowerAscii()) ? ""
      : "spec.parameters.linkPlugins.rdma.deviceLists: must be nccl or ucx or nvshmem,
      not %s\n".format([v2])))).join("") : "spec.parameters.linkPlugins.rdma.deviceLists:
      must be a list, not %s\n".format([x1])))[0] : ""), ("tos" in x0 ? [x0["tos"]].map(x1,
      (type(x1) == null_type ? "" : ((type(x1) == int || (type(x1) == string || type(x1)
      == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$")) ? "" : "spec.parameters.linkPlugins.rdma.tos:
      must be a whole number, not %s\n".format([x1]))))[0] : ""), ("trafficClass" in
      x0 ? [x0["trafficClass"]].map(x1, (type(x1) == null_type ? "" : ((type(x1) ==
      int || (type(x1) == string || type(x1) == double) && string(x1).matches("^(-?(0|[1-9][0-9]{0,17}))$"))
      ? "" : "spec.parameters.linkPlugins.rdma.trafficClass: must be a whole number,
      not %s\n".format([x1]))))[0] : "")].join("") : "spec.parameters.linkPlugins.rdma:
      must be an object, not %s\n".format([x0])))[0] : "") : "") : "").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added67
  - expression: '[variables.specs.map(s, [(s.type == "" ? "spec.type: must be one of
      macvlan, ipvlan, vlan, bridge, sriov, netdev, or the key of a plugin''s manager\n"
      : ""), (string(s.type).lowerAscii().replace("-", "").replace("_", "").matches("^(.?acvlan|.macvlan|amcvlan|m.?cvlan|m.acvlan|ma.?vlan|ma.cvlan|mac.?lan|mac.vlan|maclvan|macv.?an|macv.lan|macvaln|macvl.?n|macvl.an|macvla.?|macvla.n|macvlan|macvlan.|macvlan.?|macvlna|mavclan|mcavlan)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean macvlan?
      If another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
      "").replace("_", "").matches("^(.?pvlan|.ipvlan|i.?vlan|i.pvlan|ip.?lan|ip.vlan|iplvan|ipv.?an|ipv.lan|ipvaln|ipvl.?n|ipvl.an|ipvla.?|ipvla.n|ipvlan|ipvlan.|ipvlan.?|ipvlna|ivplan|pivlan)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean ipvlan? If
      another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
      "").replace("_", "").matches("^(.?lan|.vlan|lvan|v.?an|v.lan|valn|vl.?n|vl.an|vla.?|vla.n|vlan|vlan.|vlan.?|vlna)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean vlan? If
      another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
      "").replace("_", "").matches("^(.?ridge|.bridge|b.?idge|b.ridge|birdge|br.?dge|br.idge|brdige|bri.?ge|bri.dge|brid.?e|brid.ge|brideg|bridg.?|bridg.e|bridge|bridge.|bridge.?|brigde|rbidge)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean bridge? If
      another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
      "").replace("_", "").matches("^(.?riov|.sriov|rsiov|s.?iov|s.riov|sirov|sr.?ov|sr.iov|sri.?v|sri.ov|srio.?|srio.v|sriov|sriov.|sriov.?|srivo|sroiv)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean sriov? If
      another manager is meant, set entryList\n" : ""), (string(s.type).lowerAscii().replace("-",
      "").replace("_", "").matches("^(.?etdev|.netdev|entdev|n.?tdev|n.etdev|ne.?dev|ne.tdev|nedtev|net.?ev|net.dev|netd.?v|netd.ev|netde.?|netde.v|netdev|netdev.|netdev.?|netdve|netedv|ntedev)$")
      && !("entryList" in s && !(s["entryList"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !(s.type in ["macvlan", "ipvlan", "vlan", "bridge", "sriov", "netdev", "bridged",
      "vxlan", "wlan"]) && !variables.pluginNames.contains(" " + string(s.type).lowerAscii().replace("-",
      "").replace("_", "") + " ") ? "spec.type: is not known; did you mean netdev? If
      another manager is meant, set entryList\n" : ""), (s.type in ["macvlan", "ipvlan",
      "vlan", "bridge", "sriov", "netdev"] && ("entryList" in s && !(s["entryList"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.entryList: is only for other
      managers; remove it\n" : ""), (s.type in ["macvlan", "ipvlan", "vlan", "bridge",
      "sriov", "netdev"] && !("parent" in s && !(s["parent"] in [dyn(null), dyn(""),
      dyn([]), dyn({})])) && !("selectors" in s && !(s["selectors"] in [dyn(null), dyn(""),
      dyn([]), dyn({})])) && !("groups" in s && !(s["groups"] in [dyn(null), dyn(""),
      dyn([]), dyn({})])) ? "spec.parent: is required: the name of a link on the nodes\n"
      : ""), (("parent" in s && !(s["parent"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !((type(s["parent"]) == string) && s["parent"].matches("^[!-~]{1,15}$") &&
      !s["parent"].matches("[/:%]|^(lo|all|default|[.][.]?)$")) ? "spec.parent: must
      be an interface name of at most 15 characters\n" : ""), (("parent" in s && !(s["parent"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.parent.matches("[*?[]") ? "spec.parent:
      takes no wildcards; use selectors\n" : ""), (("parent" in s && !(s["parent"] in
      [dyn(null), dyn(""), dyn([]), dyn({})])) && ("selectors" in s && !(s["selectors"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.selectors: cannot be combined
      with parent; remove one of them\n" : ""), (s.type == "bridge" && ("selectors"
      in s && !(s["selectors"] in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.selectors:
      cannot choose a bridge; write its name as parent\n" : ""), (s.type == "netdev"
      && ("vlan" in s && !(s["vlan"] in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.vlan:
      cannot be set on a whole NIC; use type: vlan\n" : ""), (s.type == "vlan" && !("vlan"
      in s) ? "spec.vlan: is required with type vlan\n" : ""), (("vlan" in s && !(s["vlan"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) && string(s.vlan) == "0" ? "spec.vlan:
      cannot be 0; for the untagged network, remove the key\n" : ""), (s.type != "sriov"
      && ("vfCount" in s && !(s["vfCount"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      ? "spec.vfCount: needs type: sriov\n" : ""), (("groups" in s && !(s["groups"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groupBy" in s && !(s["groupBy"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.groupBy: is required with
      groups: the key of a node label\n" : ""), (("groupBy" in s && !(s["groupBy"] in
      [dyn(null), dyn(""), dyn([]), dyn({})])) && !("groups" in s && !(s["groups"] in
      [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.groupBy: needs groups\n" : ""),
      ((("stable" in s && !(s["stable"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && string(s["stable"]).matches("(?i)^(true|yes|on|1)$")) && (("groups" in s &&
      !(s["groups"] in [dyn(null), dyn(""), dyn([]), dyn({})])) && s.groups.exists(r,
      "ranges" in r && !(r["ranges"] in [dyn(null), dyn([])]))) ? "spec.stable: cannot
      be combined with ranges in groups\n" : ""), (("fixed" in s && !(s["fixed"] in
      [dyn(null), dyn(""), dyn([]), dyn({})])) && (("groups" in s && !(s["groups"] in
      [dyn(null), dyn(""), dyn([]), dyn({})])) && s.groups.exists(r, "ranges" in r &&
      !(r["ranges"] in [dyn(null), dyn([])]))) ? "spec.fixed: cannot be combined with
      ranges in groups\n" : ""), (("failoverSeconds" in s && !(s["failoverSeconds"]
      in [dyn(null), dyn(""), dyn([]), dyn({})])) && type(s.failoverSeconds) != list
      && type(s.failoverSeconds) != map && string(s.failoverSeconds).matches("^-?[0-9]+$")
      && (double(s.failoverSeconds) < 1.0 || double(s.failoverSeconds) > 3600.0) ? "spec.failoverSeconds:
      must be between 1 and 3600; for no failover, remove the key\n" : ""), (("failoverSeconds"
      in s && !(s["failoverSeconds"] in [dyn(null), dyn(""), dyn([]), dyn({})])) &&
      !("fixed" in s && !(s["fixed"] in [dyn(null), dyn(""), dyn([]), dyn({})])) ? "spec.failoverSeconds:
      needs fixed, because only fixed addresses fail over; add an item, or remove the
      key\n" : ""), (("podIfName" in s && !(s["podIfName"] in [dyn(null), dyn(""), dyn([]),
      dyn({})])) && s.podIfName == "eth0" ? "spec.podIfName: every pod has eth0 already;
      choose another name\n" : ""), (!("podIfName" in s && !(s["podIfName"] in [dyn(null),
      dyn(""), dyn([]), dyn({})])) && (size(variables.name) > 15 || variables.name in
      ["eth0", "lo", "all", "default"]) ? "spec.podIfName: is required, because the
      Network''s name is reserved or has more than 15 characters\n" : ""), ("ranges"
      in s && s.ranges == [] && !(("dhcp" in s && !(s["dhcp"] in [dyn(null), dyn(""),
      dyn([]), dyn({})])) && string(s["dhcp"]).matches("(?i)^(true|yes|on|1)$")) &&
      !("parameters" in s && !(s["parameters"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !("allowed" in s && !(s["allowed"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && !("groups" in s && !(s["groups"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      ? "spec.ranges: is empty, so pods would get no address; list a subnet, or remove
      the key if none is meant\n" : ""), ((("dhcp" in s && !(s["dhcp"] in [dyn(null),
      dyn(""), dyn([]), dyn({})])) && string(s["dhcp"]).matches("(?i)^(true|yes|on|1)$"))
      && ("ranges" in s && !(s["ranges"] in [dyn(null), dyn(""), dyn([]), dyn({})]))
      && s.ranges.exists(r, !r.contains(":")) ? "spec.ranges: an IPv4 range cannot be
      combined with dhcp; remove one of them\n" : "")].join("").split("\n"))].map(m,
      m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
    name: added68
  - expression: '[variables.specs.map(s, (("gateways" in s && !(s["gateways"] in [dyn(null),
      dyn(""), dyn([]), dyn({})])) && !(("groups" in s && !(s["groups"] in [dyn(null),
      dyn(""), dyn([]), dyn({})])) && s.groups.exists(r, "ranges" in r && !(r["ranges"]
      in [dyn(null), dyn([])]))) ? s.gateways.map(g, !(g.matches("(?i)^fe[89ab]") ||
      !isIP(g) || s.?ranges.orValue([]).exists(r, [r.find("[^ -]+$")].all(c, !isCIDR(c)
      || cidr(c).containsIP(g)))), "spec.gateways: %s is in none of the ranges\n".format([g])).join("")
      : "").split("\n"))].map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line
      in m[1])))[0]'
    name: added69
---
# Source: dragoman/templates/network-admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-network-spec
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: network-spec
spec:
  policyName: dragoman-network-spec
  validationActions: ["Deny"]
---
# Source: dragoman/templates/pool-protection.yaml
# Argo CD and Flux delete the AddressPools that leave their source. Argo CD would delete this policy together with the
# pools of its application, so there the policy stays behind like the CRDs. Flux removes it with the release.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-pools-in-use
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: pools-in-use
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [dragoman.dev]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [addresspools]
  matchConditions:
    # Argo CD tracks objects by this annotation or by a configurable label. With a label, its account's name must do.
    - name: is-managed-by-argo-cd-or-flux
      expression: >-
        oldObject.metadata.?annotations[?"argocd.argoproj.io/tracking-id"].hasValue() ||
        oldObject.metadata.?labels[?"argocd.argoproj.io/instance"].hasValue() ||
        oldObject.metadata.?labels[?"kustomize.toolkit.fluxcd.io/name"].hasValue() ||
        oldObject.metadata.?labels[?"helm.toolkit.fluxcd.io/name"].hasValue() ||
        request.userInfo.username.matches("argo-?cd")
  validations:
    - expression: >-
        dyn(oldObject).?status.?used.orValue(0) == 0 ||
        oldObject.metadata.?annotations[?"dragoman.dev/allow-delete"].orValue("") == "true"
      messageExpression: >-
        "claims hold addresses of pool " + oldObject.metadata.name + ": delete their pods first. The count is not " +
        "updated while no controller runs; to delete the pool anyway, annotate it with dragoman.dev/allow-delete=true"
      reason: Forbidden
---
# Source: dragoman/templates/pool-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-pools-in-use
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: pools-in-use
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
spec:
  policyName: dragoman-pools-in-use
  validationActions: [Deny]
---
# Source: dragoman/templates/vf-count-admission.yaml
# The scheduler takes what a claim asks of the device vf-count from the node's free VFs, and no quota for VFs sees it.
# Any class may select that device, so the policy goes by the names of its capacities. Converted manifests use the
# count too, so it does not depend on multus.namespaces.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: dragoman-vf-count
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: vf-count
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [resource.k8s.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [resourceclaims, resourceclaimtemplates]
  # This cannot fail, so other claims do not depend on the policy.
  matchConditions:
    - name: asks-for-the-count
      expression: >-
        dyn(object).?spec.?devices.?requests.or(dyn(object).?spec.?spec.?devices.?requests).orValue([])
        .exists(each, (has(each.exactly) ? [each.exactly] : each.?firstAvailable.orValue([])).exists(choice,
        choice.?capacity.?requests.orValue({}).exists(name, name.startsWith("vfs_") || name.startsWith("net.dragoman.dev/vfs_"))))
  variables:
    # Each request as the list of its alternatives.
    - name: requests
      expression: >-
        dyn(object).?spec.?devices.?requests.or(dyn(object).?spec.?spec.?devices.?requests).orValue([])
        .map(each, (has(each.exactly) ? [each.exactly] : each.?firstAvailable.orValue([])))
    - name: amounts
      expression: >-
        variables.requests.map(choices, choices.map(choice,
        choice.?capacity.?requests.orValue({}).filter(name, name.startsWith("vfs_") || name.startsWith("net.dragoman.dev/vfs_"))
        .map(name, quantity(string(choice.capacity.requests[name])))))
    # A fraction blocks a whole VF, and a negative amount would hide others in the sum.
    - name: areWhole
      expression: >-
        variables.amounts.all(choices, choices.all(amounts, amounts.all(amount, amount.isInteger() && amount.asInteger() >= 0)))
    - name: counted
      expression: >-
        variables.amounts.map(choices, choices.map(amounts, amounts.map(amount, amount.asInteger()).sum()).max()).sum()
    # The fewest that the claim can get. With allocationMode All, that is one.
    - name: devices
      expression: >-
        variables.requests.map(choices, choices.map(choice, choice.deviceClassName == "multus.vf-count" ||
        choice.?capacity.?requests.orValue({}).exists(name, name.startsWith("vfs_") || name.startsWith("net.dragoman.dev/vfs_"))
        ? 0 : int(choice.?count.orValue(1))).min()).sum()
  validations:
    - expression: variables.areWhole
      message: a capacity whose name starts with vfs_ counts VFs, so ask for a whole number of it
    - expression: "!variables.areWhole || variables.counted <= variables.devices"
      messageExpression: >-
        "the claim's count of VFs (the capacities vfs_*) is " + string(variables.counted) + ", but the number of its " +
        "other devices can be as low as " + string(variables.devices) + ". The rest would be blocked for all other " +
        "pods: count only the VFs that this claim requests"
---
# Source: dragoman/templates/vf-count-admission.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: dragoman-vf-count
  labels:
    app.kubernetes.io/name: dragoman
    app.kubernetes.io/instance: "dragoman"
    app.kubernetes.io/component: vf-count
spec:
  policyName: dragoman-vf-count
  validationActions: [Deny]
