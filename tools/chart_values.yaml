# The schema of the chart's values, from which tools/docs.py writes values.schema.json. It adds `settings`, and makes
# everything with `properties` an object that takes no other keys.
properties:
  enabled: &flag {type: boolean}
  nameOverride: {type: string, pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$"}
  global:
    additionalProperties: true
    properties:
      imageRegistry: {type: [string, "null"]}
      imagePullSecrets: {type: [array, "null"], items: {type: [string, object]}}
  image:
    properties:
      repository: {type: string, minLength: 1}
      tag: {type: [string, integer]}
      digest: {type: string, pattern: "^(sha256:[0-9a-f]{64})?$"}
      pullPolicy: &pullPolicy {enum: [Always, IfNotPresent, Never]}
  imagePullSecrets: {type: array, items: {properties: {name: &text {type: string}}}}
  driverName: {type: string, pattern: "^[a-z]([-a-z0-9.]*[a-z0-9])?$", maxLength: 63}
  thirdPartyNames: {type: array, items: {type: string, pattern: "^[-A-Za-z0-9_.]+$"}}
  deviceClasses:
    type: object
    propertyNames: {pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"}
    additionalProperties:
      properties:
        pool: *text
        selectors: {type: array, items: *text}
        parameters: {type: object}
        extendedResourceName: *text
  # tools/docs.py adds `rules` and `trunks`, from the plugin's settings.
  multus:
    properties:
      namespaces: {type: [array, "null"], items: {type: string, pattern: "^([*]|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"}}
      coexist: *flag
      keepClusterRoutes: *flag
      countVfs: {enum: [auto, always, never]}
      leftToMultus: {type: array, items: {type: string, pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"}}
      resources: {type: array, items: {type: string, pattern: "^[a-z0-9][-a-z0-9.]*/[A-Za-z0-9][-A-Za-z0-9_.]*$"}}
  plugins:
    type: object
    propertyNames: {pattern: "^[a-z0-9][-a-z0-9]*$"}
    additionalProperties:
      properties: &plugin
        enabled: *flag
        image: {type: string, pattern: "^[^ ]+$"}
        imagePullPolicy: *pullPolicy
        parameters: &parameters {type: array, items: {type: string, pattern: "^[A-Za-z0-9_]+$"}}
        rules:
          properties:
            agent: &rules
              type: array
              # A misspelt resourceNames would be dropped, and the rule would cover every object.
              items:
                required: [apiGroups, resources, verbs]
                properties:
                  apiGroups: &texts {type: array, items: *text, minItems: 1}
                  resources: *texts
                  resourceNames: *texts
                  verbs: *texts
            controller: *rules
        privileged: *flag
        writableSysfs: *flag
        capabilities: &capabilities {type: array, items: {type: string, pattern: "^[A-Z_]+$"}}
        hostPaths:
          type: array
          items:
            required: [path]
            properties:
              path: &path {type: string, pattern: "^/."}
              mountPath: *path
              readOnly: *flag
              type: {enum: [DirectoryOrCreate, Directory, FileOrCreate, File, Socket, CharDevice, BlockDevice]}
    properties:
      addresses: {properties: {<<: *plugin, writeWhereabouts: *flag}}
      numa:
        properties:
          <<: *plugin
          resources:
            type: array
            items: {type: string, maxLength: 63, pattern: "^[a-z0-9][-a-z0-9.]*/[-A-Za-z0-9_.]*[A-Za-z0-9]$"}
      policy: {properties: {<<: *plugin, enforce: {type: [boolean, "null"]}, unenforceable: {enum: [report, refuse]}}}
  host:
    properties:
      preset: {enum: [standard, crio, gke, k0s, k3s, microk8s, openshift, rke2]}
      kubeletRoot: &optionalPath {type: string, pattern: "^(/.+)?$"}
      runtimeSocket: *optionalPath
      checkRuntime: *flag
      nriSocket: *path
      cdiDir: *path
      netnsDir: *path
      stateDir: *path
      runDir: *path
      dropInDir: *optionalPath
  apiServer:
    properties:
      host: *text
      port: &port {type: integer, minimum: 1, maximum: 65535}
  agent:
    properties:
      port: *port
      maxSurge: {type: [integer, string], minimum: 1, pattern: "^([1-9][0-9]?|100)%$"}
      minReadySeconds: &count {type: integer, minimum: 0}
      startupProbe: &probe
        properties:
          initialDelaySeconds: *count
          periodSeconds: &positive {type: integer, minimum: 1}
          timeoutSeconds: *positive
          failureThreshold: *positive
      readinessProbe: *probe
      livenessProbe: *probe
      hostPID: *flag
      # An API server without strict validation drops a misspelt key of these objects, so their keys are listed.
      <<: &pod
        priorityClassName: *text
        resources: {properties: {requests: {}, limits: {}, claims: {}}}
        nodeSelector: &labels {type: object, additionalProperties: *text}
        tolerations:
          type: array
          items: {properties: {key: {}, operator: {}, value: {}, effect: {}, tolerationSeconds: {}}}
        affinity: {properties: {nodeAffinity: {}, podAffinity: {}, podAntiAffinity: {}}}
        podAnnotations: *labels
        podLabels: *labels
        extraEnv: {type: array, items: {required: [name], properties: {name: *text, value: {}, valueFrom: {}}}}
        podSecurityContext:
          properties:
            <<: &identity
              runAsUser: &id {type: [integer, "null"], minimum: 0}
              runAsGroup: *id
              runAsNonRoot: &switch {type: [boolean, "null"]}
              seLinuxOptions: {type: [object, "null"], properties: {user: *text, role: *text, type: *text, level: *text}}
              seccompProfile: &profile
                type: [object, "null"]
                required: [type]
                properties: {type: {enum: [RuntimeDefault, Unconfined, Localhost]}, localhostProfile: *text}
              appArmorProfile: *profile
            fsGroup: *id
            fsGroupChangePolicy: *text
            supplementalGroups: {type: array, items: *id}
            supplementalGroupsPolicy: *text
            seLinuxChangePolicy: *text
            sysctls: {type: array, items: {properties: {name: *text, value: *text}}}
        securityContext:
          properties:
            <<: *identity
            privileged: *switch
            allowPrivilegeEscalation: *switch
            readOnlyRootFilesystem: *switch
            procMount: *text
            capabilities: {properties: {add: *capabilities, drop: *capabilities}}
  controller:
    properties:
      enabled: *flag
      replicas: *count
      <<: *pod
      priorityClassName: {type: [string, "null"]}
  crds:
    # `keep` has no effect, but releases have it among their stored values.
    properties: {install: *flag, keep: *flag, ipamClaims: *flag}
  admission:
    properties:
      enabled: *flag
      actions: {type: array, items: {enum: [Deny, Warn, Audit]}, minItems: 1}
      unknownParameters: &action {enum: [Ignore, Warn, Deny]}
      extraParameters: *parameters
      # No effect, but releases up to 0.1.7 have it among their stored values.
      misspeltDriver: *action
      protectPools: *flag
  monitoring:
    properties:
      serviceMonitor:
        properties:
          enabled: *flag
          interval: {type: string, pattern: "^[0-9]+[smh]$"}
          labels: *labels
          discoveryRole: {enum: [EndpointSlice, Endpoints, Inherit]}
      alerts: &labelled {properties: {enabled: *flag, labels: *labels}}
      dashboard: *labelled
  uninstall:
    properties:
      enabled: *flag
      renderWithoutCluster: *flag
      printLogs: *switch
      timeout: {type: integer, minimum: 1}
