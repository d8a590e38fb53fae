{{- $agent := .Values.agent }}
{{- $imagePlugins := include "dragoman.imagePlugins" . | fromJsonArray }}
{{- $settings := include "dragoman.settings" . | fromYaml }}
{{- $paths := $settings.paths }}
{{- /*
Folders have the same path as on the host, because the agent passes paths in them to the kubelet and the runtime.
A socket is mounted with its folder, because its server recreates it. A folder that must exist has type Directory,
so that a wrong kubelet root is reported as a failed mount.
*/}}
{{- $mounts := dict
  "kubelet-registry" (dict "path" (print $paths.kubeletRoot "/plugins_registry") "type" "Directory")
  "kubelet-plugin" (dict "path" (print $paths.kubeletRoot "/plugins/" .Values.driverName))
  "pod-resources" (dict "path" (print $paths.kubeletRoot "/pod-resources") "type" "Directory" "readOnly" true)
  "nri" (dict "path" (dir $paths.nriSocket) "readOnly" true)
  "cdi" (dict "path" $paths.cdiDir)
  "netns" (dict "path" .Values.host.netnsDir "readOnly" true "propagate" true)
  "state" (dict "path" $paths.stateDir)
  "run" (dict "path" $paths.runDir)
  "net-sysctls" (dict "path" "/proc/sys/net" "mountPath" "/host/proc/sys/net" "type" "Directory")
  "boot-id" (dict "path" "/proc/sys/kernel/random" "mountPath" "/host/proc/sys/kernel/random" "type" "Directory" "readOnly" true)
}}
{{- with $paths.runtimeSocket }}
{{- $_ := set $mounts "runtime" (dict "path" (dir .) "readOnly" true "propagate" true) }}
{{- end }}
{{- if $paths.sys }}
{{- $_ := set $mounts "sysfs" (dict "path" "/sys" "mountPath" "/host/sys" "type" "Directory") }}
{{- end }}
{{- with .Values.host.dropInDir }}
{{- /* It lies in the ConfigMap's read-only mount, in which the kubelet creates the mount point. */}}
{{- $_ := set $mounts "drop-ins" (dict "path" . "mountPath" "/etc/dragoman/conf.d" "readOnly" true) }}
{{- end }}
{{- $capabilities := concat (list "NET_ADMIN" "NET_BROADCAST" "NET_RAW" "SYS_ADMIN") (ternary (list "SYS_PTRACE") list $agent.hostPID) }}
{{- $privileged := false }}
{{- $granted := dict }}
{{- range $name, $plugin := .Values.plugins }}
{{- if dig "enabled" true $plugin }}
{{- $capabilities = concat $capabilities ($plugin.capabilities | default list) }}
{{- $privileged = or $privileged $plugin.privileged }}
{{- range $index, $mount := deepCopy ($plugin.hostPaths | default list) }}
{{- /* Several plugins may need one path, which a container can mount only once. */}}
{{- $key := print (clean $mount.path) ":" ($mount.mountPath | default $mount.path | clean) }}
{{- with get $granted $key }}
{{- $_ := set . "readOnly" (and .readOnly $mount.readOnly) }}
{{- else }}
{{- $_ := set $granted $key $mount }}
{{- $_ := set $mounts (printf "%s-%d" $name $index) $mount }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $context := dict
  "runAsUser" 0
  "readOnlyRootFilesystem" true
  "capabilities" (dict "drop" (list "ALL") "add" ($capabilities | uniq | sortAlpha))
  "seccompProfile" (dict "type" "RuntimeDefault")
  "seLinuxOptions" (dict "type" "spc_t")
}}
{{- if $privileged }}
{{- $_ := set $context "privileged" true }}
{{- end }}
{{- $annotations := ternary (dict "openshift.io/required-scc" "privileged") dict (eq .Values.host.preset "openshift") }}
{{- if $imagePlugins }}
{{- $_ := set $annotations "kubectl.kubernetes.io/default-container" "agent" }}
{{- end -}}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  {{- include "dragoman.metadata" (list . "agent") | nindent 2 }}
  {{- /* For crds.yaml in the next upgrade. Helm applies the DaemonSet after the CRDs. */}}
  annotations: {dragoman.dev/crds: kept}
spec:
  selector:
    matchLabels:
      {{- include "dragoman.selector" (list . "agent") | nindent 6 }}
  minReadySeconds: {{ $agent.minReadySeconds }}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: {{ $agent.maxSurge }}
      maxUnavailable: 0
  template:
    metadata:
      labels:
        {{- merge (include "dragoman.selector" (list . "agent") | fromYaml) $agent.podLabels | toYaml | nindent 8 }}
      annotations:
        # Covers the settings that need a restart. The agent reloads the others.
        checksum/settings: {{ omit $settings "deviceManagerConfigs" "pluginConfigs" "pools" "interleaveDevices" "singleCdiSpec" "logging" "monitoring" | toJson | sha256sum }}
        {{- with mergeOverwrite $annotations ($agent.podAnnotations | default dict) }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "dragoman.name" . }}-agent
      hostNetwork: true
      hostPID: {{ $agent.hostPID }}
      {{- include "dragoman.podOptions" (list . $agent) | nindent 6 }}
      {{- if $imagePlugins }}
      {{- include "dragoman.pluginContainers" (list . $agent.resources (include "dragoman.restricted" .)) | nindent 6 }}
      {{- end }}
      containers:
        - name: agent
          {{- include "dragoman.image" . | nindent 10 }}
          args: [agent]
          env:
            - {name: DRAGOMAN_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: DRAGOMAN_POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
            {{- /*
            The paths belong to this pod's mounts. The ConfigMap is shared with the pods of the next upgrade, and may be unreadable.
            The agent ignores case and underscores in a variable's name, and refuses two names for one key.
            */}}
            {{- $given := list }}
            {{- range $agent.extraEnv }}
            {{- $given = append $given (.name | upper | replace "_" "") }}
            {{- end }}
            {{- range $key, $path := $paths }}
            {{- $name := print "DRAGOMAN_PATHS__" (snakecase $key | upper) }}
            {{- if not (has (replace "_" "" $name) $given) }}
            - {name: {{ $name }}, value: {{ quote $path }}}
            {{- end }}
            {{- end }}
            {{- if and (include "dragoman.policyEnforced" .) (not (has "DRAGOMANBLOCKEDPLUGINS" $given)) }}
            {{- /* An image without a working plugin must not run open. The settings may still turn off any of its parts. */}}
            - {name: AGENT_REQUIRED_IMPORTS, value: "dragoman-policy"}
            {{- end }}
            {{- include "dragoman.env" . | nindent 12 }}
            {{- with $agent.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          # Two agents share the host's network during an update. A declared port would keep the new pod from being
          # scheduled, and an HTTP probe would reach the old one.
          startupProbe:
            exec: {command: [dragoman-probe, healthz]}
            {{- mergeOverwrite (dict "periodSeconds" 2 "timeoutSeconds" 10 "failureThreshold" 150) ($agent.startupProbe | default dict) | toYaml | nindent 12 }}
          readinessProbe:
            exec: {command: [dragoman-probe, readyz]}
            {{- mergeOverwrite (dict "periodSeconds" 10 "timeoutSeconds" 10) ($agent.readinessProbe | default dict) | toYaml | nindent 12 }}
          livenessProbe:
            exec: {command: [dragoman-probe, healthz]}
            {{- mergeOverwrite (dict "periodSeconds" 60 "timeoutSeconds" 10) ($agent.livenessProbe | default dict) | toYaml | nindent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            {{- toYaml $agent.resources | nindent 12 }}
          {{- include "dragoman.securityContext" (list $context $agent) | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/dragoman, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $imagePlugins }}
            {{- include "dragoman.pluginMount" . | nindent 12 }}
            {{- end }}
            {{- range $name, $mount := $mounts }}
            - name: {{ $name }}
              mountPath: {{ $mount.mountPath | default $mount.path | quote }}
              {{- if $mount.readOnly }}
              readOnly: true
              {{- end }}
              {{- if $mount.propagate }}
              mountPropagation: HostToContainer
              {{- end }}
            {{- end }}
      volumes:
        - name: settings
          configMap: {name: {{ include "dragoman.name" . }}-settings}
        - name: tmp
          emptyDir: {}
        {{- if $imagePlugins }}
        {{- include "dragoman.pluginVolumes" . | nindent 8 }}
        {{- end }}
        {{- range $name, $mount := $mounts }}
        - name: {{ $name }}
          hostPath: {path: {{ quote $mount.path }}, type: {{ $mount.type | default "DirectoryOrCreate" }}}
        {{- end }}
