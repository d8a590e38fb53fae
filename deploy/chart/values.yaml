# For `condition: dragoman.enabled` in a parent chart.
enabled: true
# Replaces the chart's name, or its alias, in the names of objects.
nameOverride: ""

# Shared with a parent chart. Its other keys belong to other charts.
global:
  # Put before image.repository unless that names a registry.
  imageRegistry: ""
  # Added to imagePullSecrets.
  imagePullSecrets: []

image:
  # Where you pushed the image that deploy/Dockerfile builds.
  repository: dragoman
  # Empty: the chart's appVersion. A digest wins over the tag.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# To change it, uninstall the release first.
driverName: net.dragoman.dev

# The settings file of every agent and of the controller (docs/reference/settings.md).
# A ClusterConfig overrides it per node.
settings: {}

# A name that nearly matches one of Dragoman's is taken for a typo. List those that are right here: plugins, sections
# of the settings, device manager types and DRA drivers.
thirdPartyNames: []

# DeviceClasses by name. `pool` and `selectors` (CEL) choose devices; `parameters` may have `locked` and `allowed`.
#   storage: {pool: storage, parameters: {mtu: 9000, locked: [mtu]}}
deviceClasses: {}

# Runs Multus's NetworkAttachmentDefinitions and pod annotations (docs/workloads/multus.md). Needs Kubernetes 1.36.
multus:
  # The namespaces whose pods Dragoman serves, or ["*"]. Null is off. [] serves none, and cleans up what is unused.
  namespaces: null
  # Multus may still run, so converted pods hide their annotation from it. Set false once Multus is gone. Annotated
  # pods of other namespaces are then refused.
  coexist: true
  # Names of definitions, such as overlays. A pod that asks for one gets all its networks from Multus.
  leftToMultus: []
  # Device plugin resources that Dragoman replaces. Their limits are removed from converted pods.
  resources: []
  # Services and DNS stay on eth0 when a network takes a pod's default route. A definition's annotation overrides this.
  keepClusterRoutes: false
  # The VLANs that a link has on every node. Definitions with a master such as bond0.100 then share one device.
  #   bond0: ["100-399"]
  trunks: {}
  # Claims ask for the node's count of VFs first: auto (not in namespaces that use Kueue), always or never.
  countVfs: auto
  # What each namespace may define. Without an entry, only default and kube-system may, and all may use theirs.
  #   team-a: {parents: [eth1], vlans: ["100-199"], usableBy: [team-b], sourceCheck: {}}
  rules: {}

# Host access by plugin. `enabled: false` blocks dragoman-<name> and removes its access. A plugin that is not listed
# runs with the agent's own access. An entry with an image installs a plugin (docs/operate/installing-plugins.md):
#   serial: {image: "registry.example.com/dragoman-serial:1.0.0", parameters: [baudRate]}
# Its other keys are imagePullPolicy, hostPaths, capabilities, writableSysfs, privileged and rules.
plugins:
  sriov:
    enabled: true
    # VF counts and driver binding. Without sriov, set this for netdev to bind NICs to vfio-pci.
    writableSysfs: true
  addresses:
    enabled: true
    # Let the agents record their addresses in whereabouts' objects. Needed while both assign from one range.
    writeWhereabouts: true
    # For CNI IPAM plugins: [{path: /opt/cni/bin, readOnly: true}, {path: /var/lib/cni}, {path: /run/cni}]
    hostPaths: []
    capabilities: []
  policy:
    enabled: true
    # Enforce MultiNetworkPolicy on the pods' extra links. Null: wherever this plugin and the controller are enabled.
    # With false, the controller reports the pods that a policy selects.
    enforce: null
    # A selected pod that can bypass its rules, such as one with vfio, RDMA or NET_ADMIN: refuse or report.
    unenforceable: refuse
  numa:
    enabled: true
    # Resources, such as intel.com/fast, whose pods get their exclusive CPUs from the NUMA node of their VFs. Such pods
    # fail when their node reboots, as under a device plugin (plugins/numa/README.md).
    resources: []

host:
  # standard, crio, gke, k0s, k3s, microk8s, openshift or rke2 (docs/start/install.md).
  # Sets kubeletRoot and runtimeSocket.
  preset: standard
  # Each of these two overrides the preset.
  kubeletRoot: ""
  runtimeSocket: ""
  # Ask the runtime whether it reads CDI specs from cdiDir. This mounts the folder of its socket.
  checkRuntime: true
  nriSocket: /var/run/nri/nri.sock
  cdiDir: /var/run/cdi
  netnsDir: /var/run/netns
  stateDir: /var/lib/dragoman
  runDir: /run/dragoman
  # A folder of each node, such as /etc/dragoman/conf.d, whose files the agent reads as drop-ins (docs/operate/configure.md).
  dropInDir: ""

# For clusters in which the `kubernetes` Service cannot be reached, such as those without kube-proxy.
apiServer:
  host: ""
  port: 6443

agent:
  # /metrics, /healthz and /readyz: on 127.0.0.1, or on all of the node's addresses once a part of `monitoring` is enabled.
  port: 9473
  # Nodes that update at once. On each, the new pod takes over before the old one stops.
  maxSurge: 10%
  # How long the old agent stands by in case the new one fails.
  minReadySeconds: 30
  # For very slow nodes. Each takes initialDelaySeconds, periodSeconds, timeoutSeconds and failureThreshold.
  startupProbe: {}
  readinessProbe: {}
  livenessProbe: {}
  # For runtimes that name a pod's network namespace /proc/<pid>/ns/net.
  hostPID: false
  priorityClassName: system-node-critical
  resources:
    requests: {cpu: 20m, memory: 160Mi}
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - operator: Exists
  affinity: {}
  podAnnotations: {}
  podLabels: {}
  # Further environment variables, such as a plugin's token from a Secret: see docs/operate/installing-plugins.md.
  extraEnv: []
  # Each key replaces the chart's own, except that added capabilities join the chart's.
  podSecurityContext: {}
  securityContext: {}

# The uninstall job runs with these values too.
controller:
  enabled: true
  # One is the leader; the others stand by.
  replicas: 1
  # Null: system-cluster-critical, or the agent's class if you have changed that. "" is none.
  priorityClassName: null
  # Enough for 100 nodes. docs/start/production.md has the requests for larger clusters.
  resources:
    requests: {cpu: 100m, memory: 256Mi}
  nodeSelector:
    kubernetes.io/os: linux
  # The controller leaves a node that is not ready or unreachable after 10 s, unless an entry here covers that taint.
  tolerations: []
  # If it is empty, several replicas prefer different nodes.
  affinity: {}
  podAnnotations: {}
  podLabels: {}
  extraEnv: []
  podSecurityContext: {}
  securityContext: {}

crds:
  # Helm never deletes them, because that would delete your ClusterConfigs, AddressPools and reserved addresses.
  install: true
  # Install the CRD of IPAMClaims, for virtual machines, if the cluster lacks it. The chart never changes or removes it.
  ipamClaims: false

# Checks Networks, and the parameters of claims, templates and classes, when they are applied.
admission:
  enabled: true
  actions: [Deny]
  # A key that no standard plugin has may be a third-party manager's: Ignore, Warn or Deny.
  unknownParameters: Warn
  # Keys of third-party managers. They are neither unknown nor checked.
  extraParameters: []
  # Refuse to delete an AddressPool that Argo CD or Flux manages while claims hold its addresses.
  protectPools: true

monitoring:
  # These two need the Prometheus Operator.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # Prometheus needs the right to watch EndpointSlices. Endpoints lists at most 1,000 agents. Inherit leaves the
    # choice to the Prometheus object.
    discoveryRole: EndpointSlice
  alerts: {enabled: false, labels: {}}
  # A ConfigMap for Grafana's dashboard sidecar.
  dashboard:
    enabled: false
    labels: {grafana_dashboard: "1"}

# `helm uninstall` refuses while claims are in use, and otherwise cleans the nodes.
uninstall:
  enabled: true
  # Render these hooks also where Helm sees no cluster. Only for Argo CD 3.4 or later (docs/operate/gitops.md).
  # A tool that applies hooks like other objects, such as kubectl, would uninstall Dragoman at once.
  renderWithoutCluster: false
  # Helm's own program prints the hooks' logs, which name the claims in use. Flux and similar tools never do.
  printLogs: true
  # Seconds to wait for the nodes. Keep it below helm's --timeout.
  timeout: 180
