{{- define "dragoman.name" -}}
{{ ternary .Release.Name (printf "%s-dragoman" .Release.Name) (contains "dragoman" .Release.Name) | trunc 50 | trimSuffix "-" }}
{{- end }}

{{/* The next four take (list $ COMPONENT). */}}
{{- define "dragoman.selector" -}}
app.kubernetes.io/name: dragoman
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "dragoman.clusterMetadata" -}}
name: {{ include "dragoman.name" (first .) }}-{{ last . }}
labels:
  {{- include "dragoman.selector" . | nindent 2 }}
{{- end }}

{{- define "dragoman.metadata" -}}
namespace: {{ (first .).Release.Namespace | quote }}
{{ include "dragoman.clusterMetadata" . }}
{{- end }}

{{- define "dragoman.subjects" -}}
subjects:
  - kind: ServiceAccount
    name: {{ include "dragoman.name" (first .) }}-{{ last . }}
    namespace: {{ (first .).Release.Namespace | quote }}
{{- end }}

{{/* Takes (list $ VALUES), the values of agent or controller. */}}
{{- define "dragoman.podOptions" -}}
{{- $options := pick (last .) "priorityClassName" "nodeSelector" "tolerations" "affinity" -}}
enableServiceLinks: false
{{- range $key, $value := set $options "imagePullSecrets" (first .).Values.imagePullSecrets }}
{{- if $value }}
{{ toYaml (dict $key $value) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "dragoman.image" -}}
{{- $image := .Values.image -}}
{{- $version := ternary (print ":" ($image.tag | default .Chart.AppVersion)) (print "@" $image.digest) (empty $image.digest) -}}
image: {{ print $image.repository $version | quote }}
imagePullPolicy: {{ $image.pullPolicy }}
{{- end }}

{{/* As a variable, the driver name wins over any NodeConfig: RBAC and policies are written for it. */}}
{{- define "dragoman.env" -}}
- {name: DRAGOMAN_DRIVER_NAME, value: {{ quote .Values.driverName }}}
{{- if .Values.apiServer.host }}
- {name: KUBERNETES_SERVICE_HOST, value: {{ quote .Values.apiServer.host }}}
- {name: KUBERNETES_SERVICE_PORT, value: {{ quote .Values.apiServer.port }}}
{{- end }}
{{- end }}

{{- define "dragoman.unprivileged" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "dragoman.presets" -}}
standard: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /run/containerd/containerd.sock}
k0s: {kubeletRoot: /var/lib/k0s/kubelet, runtimeSocket: /run/k0s/containerd.sock}
k3s: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /run/k3s/containerd/containerd.sock}
rke2: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /run/k3s/containerd/containerd.sock}
microk8s:
  kubeletRoot: /var/snap/microk8s/common/var/lib/kubelet
  runtimeSocket: /var/snap/microk8s/common/run/containerd.sock
{{- end }}

{{- define "dragoman.settings" -}}
{{- $host := .Values.host }}
{{- $preset := get (include "dragoman.presets" . | fromYaml) $host.preset }}
{{- $paths := merge (pick $host "nriSocket" "cdiDir" "stateDir" "runDir") (dict "proc" "/host/proc") }}
{{- $_ := set $paths "kubeletRoot" ($host.kubeletRoot | default $preset.kubeletRoot | clean) }}
{{- if $host.checkRuntime }}
{{- $_ := set $paths "runtimeSocket" ($host.runtimeSocket | default $preset.runtimeSocket) }}
{{- end }}
{{- $blocked := .Values.settings.blockedPlugins | default list }}
{{- range $name, $plugin := .Values.plugins }}
{{- if not (dig "enabled" true $plugin) }}
{{- $blocked = append $blocked (print "dragoman-" $name) }}
{{- else if $plugin.writableSysfs }}
{{- $_ := set $paths "sys" "/host/sys" }}
{{- end }}
{{- end }}
{{- $own := dict "paths" $paths "blockedPlugins" $blocked "monitoring" (dict "listen" (print ":" .Values.agent.port)) }}
{{- toYaml (mergeOverwrite (deepCopy .Values.settings) $own) }}
{{- end }}
