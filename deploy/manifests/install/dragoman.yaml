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
      listen: :9473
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
          image: "dragoman:0.1.1"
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
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 150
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
              memory: 128Mi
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
      containers:
        - name: controller
          image: "dragoman:0.1.1"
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
              cpu: 20m
              memory: 128Mi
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
    # Here the mistake is certain, and would drop the rules for tenants.
    - expression: >-
        !variables.selectors.exists(s, s.contains('"net.dragoman.dev"')) || !variables.misspelt
      messageExpression: >-
        "this class selects devices of net.dragoman.dev, which would ignore the parameters for opaque.driver " +
        variables.suspects.join(" or ") + ": correct the name"
    - expression: request.kind.kind == "DeviceClass" || !variables.parameters.exists(p, "locked" in p || "allowed" in p)
      message: locked and allowed belong to the parameters of a device class
    - expression: >-
        variables.parameters.all(p, !("addressFrom" in p) || (type(p["addressFrom"]) == map &&
        p["addressFrom"].all(v0, type(p["addressFrom"][v0]) == string)) && size(p["addressFrom"]) <= 1)
      message: >-
        parameter addressFrom must be a map with one entry, such as {pool: storage}
    - expression: >-
        variables.parameters.all(p, !("addresses" in p) || (type(p["addresses"]) == list && p["addresses"].all(v0,
        (type(v0) == string) && isCIDR(v0))) && size(p["addresses"]) <= 16)
      message: >-
        parameter addresses must be a list of at most 16 addresses such as 192.0.2.1/24
    - expression: >-
        variables.parameters.all(p, !("allowed" in p) || type(p["allowed"]) == map && p["allowed"].all(v0,
        type(p["allowed"][v0]) == map && p["allowed"][v0].all(k, k in ["values", "min", "max", "within", "required"])
        && (!("values" in p["allowed"][v0]) || p["allowed"][v0]["values"] == null || type(p["allowed"][v0]["values"])
        == list && p["allowed"][v0]["values"].all(v1, true)) && (!("min" in p["allowed"][v0]) ||
        p["allowed"][v0]["min"] == null || type(p["allowed"][v0]["min"]) == int) && (!("max" in p["allowed"][v0]) ||
        p["allowed"][v0]["max"] == null || type(p["allowed"][v0]["max"]) == int) && (!("within" in p["allowed"][v0])
        || p["allowed"][v0]["within"] == null || type(p["allowed"][v0]["within"]) == list &&
        p["allowed"][v0]["within"].all(v1, (type(v1) == string) && isCIDR(v1) && cidr(v1) == cidr(v1).masked())) &&
        (!("required" in p["allowed"][v0]) || type(p["allowed"][v0]["required"]) == bool)))
      message: >-
        parameter allowed must be a map, each value {values: a list, each item any value; min: an integer; max: an
        integer; within: a list, each item a prefix without host bits; required: true or false}
    - expression: >-
        variables.parameters.all(p, !("detachEbpf" in p) || type(p["detachEbpf"]) == bool)
      message: >-
        parameter detachEbpf must be true or false
    - expression: >-
        variables.parameters.all(p, !("detectConflicts" in p) || type(p["detectConflicts"]) == bool)
      message: >-
        parameter detectConflicts must be true or false
    - expression: >-
        variables.parameters.all(p, !("dhcp" in p) || type(p["dhcp"]) == bool)
      message: >-
        parameter dhcp must be true or false
    - expression: >-
        variables.parameters.all(p, !("driver" in p) || p["driver"] == null || p["driver"] in ["kernel", "vfio-pci"])
      message: >-
        parameter driver must be kernel or vfio-pci
    - expression: >-
        variables.parameters.all(p, !("ethtool" in p) || p["ethtool"] == null || type(p["ethtool"]) == map &&
        p["ethtool"].all(k, k in ["features", "privateFlags", "rings", "channels"]) && (!("features" in p["ethtool"])
        || type(p["ethtool"]["features"]) == map && p["ethtool"]["features"].all(v0,
        type(p["ethtool"]["features"][v0]) == bool)) && (!("privateFlags" in p["ethtool"]) ||
        type(p["ethtool"]["privateFlags"]) == map && p["ethtool"]["privateFlags"].all(v0,
        type(p["ethtool"]["privateFlags"][v0]) == bool)) && (!("rings" in p["ethtool"]) || p["ethtool"]["rings"] ==
        null || type(p["ethtool"]["rings"]) == map && p["ethtool"]["rings"].all(k, k in ["rx", "rxMini", "rxJumbo",
        "tx"]) && (!("rx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rx"] == null ||
        type(p["ethtool"]["rings"]["rx"]) == int) && (!("rxMini" in p["ethtool"]["rings"]) ||
        p["ethtool"]["rings"]["rxMini"] == null || type(p["ethtool"]["rings"]["rxMini"]) == int) && (!("rxJumbo" in
        p["ethtool"]["rings"]) || p["ethtool"]["rings"]["rxJumbo"] == null || type(p["ethtool"]["rings"]["rxJumbo"])
        == int) && (!("tx" in p["ethtool"]["rings"]) || p["ethtool"]["rings"]["tx"] == null ||
        type(p["ethtool"]["rings"]["tx"]) == int)) && (!("channels" in p["ethtool"]) || p["ethtool"]["channels"] ==
        null || type(p["ethtool"]["channels"]) == map && p["ethtool"]["channels"].all(k, k in ["rx", "tx", "other",
        "combined"]) && (!("rx" in p["ethtool"]["channels"]) || p["ethtool"]["channels"]["rx"] == null ||
        type(p["ethtool"]["channels"]["rx"]) == int) && (!("tx" in p["ethtool"]["channels"]) ||
        p["ethtool"]["channels"]["tx"] == null || type(p["ethtool"]["channels"]["tx"]) == int) && (!("other" in
        p["ethtool"]["channels"]) || p["ethtool"]["channels"]["other"] == null ||
        type(p["ethtool"]["channels"]["other"]) == int) && (!("combined" in p["ethtool"]["channels"]) ||
        p["ethtool"]["channels"]["combined"] == null || type(p["ethtool"]["channels"]["combined"]) == int)))
      message: >-
        parameter ethtool must be {features: a map, each value true or false; privateFlags: a map, each value true or
        false; rings: {rx: an integer; rxMini: an integer; rxJumbo: an integer; tx: an integer}; channels: {rx: an
        integer; tx: an integer; other: an integer; combined: an integer}}
    - expression: >-
        variables.parameters.all(p, !("forwarding" in p) || p["forwarding"] == null || type(p["forwarding"]) == bool)
      message: >-
        parameter forwarding must be true or false
    - expression: >-
        variables.parameters.all(p, !("groIPv4MaxSize" in p) || p["groIPv4MaxSize"] == null ||
        (type(p["groIPv4MaxSize"]) == int) && p["groIPv4MaxSize"] >= 1 && p["groIPv4MaxSize"] <= 524280)
      message: >-
        parameter groIPv4MaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("groMaxSize" in p) || p["groMaxSize"] == null || (type(p["groMaxSize"]) == int)
        && p["groMaxSize"] >= 1 && p["groMaxSize"] <= 524280)
      message: >-
        parameter groMaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("gsoIPv4MaxSize" in p) || p["gsoIPv4MaxSize"] == null ||
        (type(p["gsoIPv4MaxSize"]) == int) && p["gsoIPv4MaxSize"] >= 1 && p["gsoIPv4MaxSize"] <= 524280)
      message: >-
        parameter gsoIPv4MaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("gsoMaxSize" in p) || p["gsoMaxSize"] == null || (type(p["gsoMaxSize"]) == int)
        && p["gsoMaxSize"] >= 1 && p["gsoMaxSize"] <= 524280)
      message: >-
        parameter gsoMaxSize must be an integer from 1 to 524280
    - expression: >-
        variables.parameters.all(p, !("guid" in p) || p["guid"] == null || type(p["guid"]) == string)
      message: >-
        parameter guid must be a string
    - expression: >-
        variables.parameters.all(p, !("inherit" in p) || type(p["inherit"]) == list && p["inherit"].all(v0, (type(v0)
        == string) && v0 in ["addresses", "neighbours", "routes"]))
      message: >-
        parameter inherit must be a list, each item addresses or neighbours or routes
    - expression: >-
        variables.parameters.all(p, !("interfaceSysctlIPv4" in p) || (type(p["interfaceSysctlIPv4"]) == map &&
        p["interfaceSysctlIPv4"].all(v0, type(p["interfaceSysctlIPv4"][v0]) == string)) &&
        p["interfaceSysctlIPv4"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv4"][k] != ""))
      message: >-
        parameter interfaceSysctlIPv4 must be a map from names such as arp_filter to quoted values
    - expression: >-
        variables.parameters.all(p, !("interfaceSysctlIPv6" in p) || (type(p["interfaceSysctlIPv6"]) == map &&
        p["interfaceSysctlIPv6"].all(v0, type(p["interfaceSysctlIPv6"][v0]) == string)) &&
        p["interfaceSysctlIPv6"].all(k, k.matches("^[a-z0-9_]+$") && p["interfaceSysctlIPv6"][k] != ""))
      message: >-
        parameter interfaceSysctlIPv6 must be a map from names such as arp_filter to quoted values
    - expression: >-
        variables.parameters.all(p, !("linkState" in p) || p["linkState"] == null || p["linkState"] in ["auto",
        "enable", "disable"])
      message: >-
        parameter linkState must be auto or enable or disable
    - expression: >-
        variables.parameters.all(p, !("locked" in p) || type(p["locked"]) == list && p["locked"].all(v0, type(v0) ==
        string))
      message: >-
        parameter locked must be a list, each item a string
    - expression: >-
        variables.parameters.all(p, !("mac" in p) || p["mac"] == null || (type(p["mac"]) == string) &&
        p["mac"].matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$") && !p["mac"].matches("^[0:]+$"))
      message: >-
        parameter mac must be a unicast MAC address
    - expression: >-
        variables.parameters.all(p, !("maxTxRate" in p) || p["maxTxRate"] == null || type(p["maxTxRate"]) == int)
      message: >-
        parameter maxTxRate must be an integer
    - expression: >-
        variables.parameters.all(p, !("minTxRate" in p) || p["minTxRate"] == null || type(p["minTxRate"]) == int)
      message: >-
        parameter minTxRate must be an integer
    - expression: >-
        variables.parameters.all(p, !("mtu" in p) || p["mtu"] == null || (type(p["mtu"]) == int) && p["mtu"] >= 68 &&
        p["mtu"] <= 65536)
      message: >-
        parameter mtu must be an integer from 68 to 65536
    - expression: >-
        variables.parameters.all(p, !("needVhostNet" in p) || p["needVhostNet"] == null || type(p["needVhostNet"]) ==
        bool)
      message: >-
        parameter needVhostNet must be true or false
    - expression: >-
        variables.parameters.all(p, !("neighbours" in p) || type(p["neighbours"]) == list && p["neighbours"].all(v0,
        type(v0) == map && v0.all(k, k in ["address", "mac"]) && "address" in v0 && ((type(v0["address"]) == string)
        && isIP(v0["address"])) && "mac" in v0 && (type(v0["mac"]) == string)))
      message: >-
        parameter neighbours must be a list, each item {address (required): an IP address; mac (required): a string}
    - expression: >-
        variables.parameters.all(p, !("parentRdma" in p) || type(p["parentRdma"]) == bool)
      message: >-
        parameter parentRdma must be true or false
    - expression: >-
        variables.parameters.all(p, !("podIfName" in p) || p["podIfName"] == null || (type(p["podIfName"]) == string)
        && p["podIfName"].matches("^[!-~]{1,15}$") && !p["podIfName"].matches("[/:%]|^(lo|all|default|[.][.]?)$"))
      message: >-
        parameter podIfName must be an interface name of at most 15 characters, without /, : and %, and not lo
    - expression: >-
        variables.parameters.all(p, !("resourceName" in p) || p["resourceName"] == null || type(p["resourceName"]) ==
        string)
      message: >-
        parameter resourceName must be a string
    - expression: >-
        variables.parameters.all(p, !("routes" in p) || type(p["routes"]) == list && p["routes"].all(v0, type(v0) ==
        map && v0.all(k, k in ["destination", "gateway", "source", "metric", "table", "scope"]) && "destination" in v0
        && ((type(v0["destination"]) == string) && (v0["destination"] == "default" || isCIDR(v0["destination"]) &&
        cidr(v0["destination"]) == cidr(v0["destination"]).masked())) && (!("gateway" in v0) || v0["gateway"] == null
        || (type(v0["gateway"]) == string) && isIP(v0["gateway"])) && (!("source" in v0) || v0["source"] == null ||
        (type(v0["source"]) == string) && isIP(v0["source"])) && (!("metric" in v0) || v0["metric"] == null ||
        (type(v0["metric"]) == int) && v0["metric"] >= 0 && v0["metric"] <= 4294967295) && (!("table" in v0) ||
        v0["table"] == null || (type(v0["table"]) == int) && v0["table"] >= 0 && v0["table"] <= 4294967295) &&
        (!("scope" in v0) || v0["scope"] == null || (type(v0["scope"]) == string) && v0["scope"] in ["global", "link",
        "host"])))
      message: >-
        parameter routes must be a list, each item {destination (required): default or a prefix without host bits;
        gateway: an IP address; source: an IP address; metric: an integer from 0 to 4294967295; table: an integer from
        0 to 4294967295; scope: global or link or host}
    - expression: >-
        variables.parameters.all(p, !("rules" in p) || type(p["rules"]) == list && p["rules"].all(v0, type(v0) == map
        && v0.all(k, k in ["table", "source", "destination", "priority"]) && "table" in v0 && ((type(v0["table"]) ==
        int) && v0["table"] >= 1 && v0["table"] <= 4294967295) && (!("source" in v0) || v0["source"] == null ||
        (type(v0["source"]) == string) && isCIDR(v0["source"]) && cidr(v0["source"]) == cidr(v0["source"]).masked())
        && (!("destination" in v0) || v0["destination"] == null || (type(v0["destination"]) == string) &&
        isCIDR(v0["destination"]) && cidr(v0["destination"]) == cidr(v0["destination"]).masked()) && (!("priority" in
        v0) || (type(v0["priority"]) == int) && v0["priority"] >= 0 && v0["priority"] <= 4294967295)))
      message: >-
        parameter rules must be a list, each item {table (required): an integer from 1 to 4294967295; source: a prefix
        without host bits; destination: a prefix without host bits; priority: an integer from 0 to 4294967295}
    - expression: >-
        variables.parameters.all(p, !("spoofCheck" in p) || p["spoofCheck"] == null || type(p["spoofCheck"]) == bool)
      message: >-
        parameter spoofCheck must be true or false
    - expression: >-
        variables.parameters.all(p, !("trust" in p) || p["trust"] == null || type(p["trust"]) == bool)
      message: >-
        parameter trust must be true or false
    - expression: >-
        variables.parameters.all(p, !("txQueueLength" in p) || p["txQueueLength"] == null || (type(p["txQueueLength"])
        == int) && p["txQueueLength"] >= 0 && p["txQueueLength"] <= 1000000)
      message: >-
        parameter txQueueLength must be an integer from 0 to 1000000
    - expression: >-
        variables.parameters.all(p, !("vlan" in p) || p["vlan"] == null || (type(p["vlan"]) == int) && p["vlan"] >= 0
        && p["vlan"] <= 4094)
      message: >-
        parameter vlan must be an integer from 0 to 4094
    - expression: >-
        variables.parameters.all(p, !("vlanProtocol" in p) || p["vlanProtocol"] == null || p["vlanProtocol"] in
        ["802.1Q", "802.1ad"])
      message: >-
        parameter vlanProtocol must be 802.1Q or 802.1ad
    - expression: >-
        variables.parameters.all(p, !("vlanQos" in p) || p["vlanQos"] == null || type(p["vlanQos"]) == int)
      message: >-
        parameter vlanQos must be an integer
    - expression: >-
        variables.parameters.all(p, !("vrf" in p) || p["vrf"] == null || type(p["vrf"]) == map && p["vrf"].all(k, k in
        ["name", "table"]) && (!("name" in p["vrf"]) || (type(p["vrf"]["name"]) == string) &&
        p["vrf"]["name"].matches("^[!-~]{1,15}$") && !p["vrf"]["name"].matches("[/:%]|^(lo|all|default|[.][.]?)$")) &&
        (!("table" in p["vrf"]) || p["vrf"]["table"] == null || (type(p["vrf"]["table"]) == int) && p["vrf"]["table"]
        >= 1 && p["vrf"]["table"] <= 4294967295))
      message: >-
        parameter vrf must be {name: an interface name of at most 15 characters, without /, : and %, and not lo;
        table: an integer from 1 to 4294967295}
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
        ["addressFrom", "addresses", "allowed", "detachEbpf", "detectConflicts", "dhcp", "driver", "ethtool",
        "forwarding", "groIPv4MaxSize", "groMaxSize", "gsoIPv4MaxSize", "gsoMaxSize", "guid", "inherit",
        "interfaceSysctlIPv4", "interfaceSysctlIPv6", "linkState", "locked", "mac", "maxTxRate", "minTxRate", "mtu",
        "needVhostNet", "neighbours", "parentRdma", "podIfName", "resourceName", "routes", "rules", "spoofCheck",
        "trust", "txQueueLength", "vlan", "vlanProtocol", "vlanQos", "vrf"]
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
        "opaque.driver " + variables.suspects.join(" or ") + " looks like a misspelling of net.dragoman.dev, which would " +
        "ignore these parameters: correct it, or, if it is another driver, add it to the chart's thirdPartyNames"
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
  validationActions: ["Warn"]
---
# Source: dragoman/templates/pool-protection.yaml
# Argo CD deletes the AddressPools of an application that is removed, and prunes those that leave its source. It would
# delete this policy at the same moment, so the policy stays behind like the CRDs.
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
    - name: is-managed-by-argo-cd
      expression: >-
        oldObject.metadata.?annotations[?"argocd.argoproj.io/tracking-id"].hasValue() ||
        oldObject.metadata.?labels[?"argocd.argoproj.io/instance"].hasValue() ||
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
