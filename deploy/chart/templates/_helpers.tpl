{{/*
`helm upgrade --reuse-values` renders these templates with the defaults of the installed chart. So a value that an
earlier release lacks must be read with `dig` or `default`.
*/}}

{{/* The chart's name is its alias in a parent chart, which may include it twice. */}}
{{- define "dragoman.alias" -}}
{{ .Values.nameOverride | default .Chart.Name | lower | replace "_" "-" }}
{{- end }}

{{- define "dragoman.name" -}}
{{- $alias := include "dragoman.alias" . }}
{{- $release := .Release.Name }}
{{- if ne $alias "dragoman" }}
{{- printf "%s-%s" ($release | trunc (max 1 (sub 49 (len $alias)) | int) | trimSuffix "-") $alias | trunc 50 | trimSuffix "-" }}
{{- else }}
{{- ternary $release (print $release "-dragoman") (contains "dragoman" $release) | trunc 50 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{/* The next four take (list $ COMPONENT). */}}
{{- define "dragoman.selector" -}}
{{- $ := first . -}}
app.kubernetes.io/name: dragoman
app.kubernetes.io/instance: {{ ternary $.Release.Name (include "dragoman.name" $) (eq (include "dragoman.alias" $) "dragoman") | quote }}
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

{{/* Takes (list $ COMPONENT LABELS). Other software selects the object by these labels, so they win over the chart's. */}}
{{- define "dragoman.labelledMetadata" -}}
{{- $metadata := include "dragoman.metadata" (initial .) | fromYaml }}
{{- toYaml (mergeOverwrite $metadata (dict "labels" (last . | default dict))) }}
{{- end }}

{{/* Not empty if Helm can read a cluster. `helm template`, Kustomize and Argo CD render without one. */}}
{{- define "dragoman.hasCluster" -}}
{{- if lookup "rbac.authorization.k8s.io/v1" "ClusterRole" "" "system:discovery" }}true{{ end }}
{{- end }}

{{/* Argo CD neither deletes the object with its application nor prunes it. Helm ignores this. */}}
{{- define "dragoman.keptByArgo" -}}
argocd.argoproj.io/sync-options: Delete=false,Prune=false
{{- end }}

{{/* Neither Helm, Argo CD nor Flux ever deletes the object. */}}
{{- define "dragoman.kept" -}}
{{ include "dragoman.keptByArgo" . }}
helm.sh/resource-policy: keep
kustomize.toolkit.fluxcd.io/prune: disabled
{{- end }}

{{/* Takes (list $ VALUES), the values of agent or controller. */}}
{{- define "dragoman.podOptions" -}}
{{- $values := (first .).Values }}
{{- $secrets := $values.imagePullSecrets | default list }}
{{- range ($values.global).imagePullSecrets }}
{{- $secrets = append $secrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end }}
{{- $options := pick (last .) "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- $_ := set $options "imagePullSecrets" (uniq $secrets) }}
{{- $_ := set $options "securityContext" (last .).podSecurityContext -}}
enableServiceLinks: false
{{- range $key, $value := $options }}
{{- if $value }}
{{ toYaml (dict $key $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes (list $ IMAGE). */}}
{{- define "dragoman.withRegistry" -}}
{{- $registry := ((first .).Values.global).imageRegistry }}
{{- if and $registry (not (regexMatch "^(localhost|[^/]*[.:][^/]*)/" (last .))) }}
{{- trimSuffix "/" $registry }}/
{{- end }}
{{- last . }}
{{- end }}

{{- define "dragoman.image" -}}
{{- $image := .Values.image }}
{{- $reference := include "dragoman.withRegistry" (list . $image.repository) }}
{{- /* A number in a values file is a float, which would be printed with an exponent. */}}
{{- $tag := ternary (int64 $image.tag) $image.tag (kindIs "float64" $image.tag) | default "" | toString }}
{{- with $tag | default (ternary .Chart.AppVersion "" (empty $image.digest)) }}
{{- $reference = print $reference ":" . }}
{{- end }}
{{- with $image.digest }}
{{- $reference = print $reference "@" . }}
{{- end -}}
image: {{ quote $reference }}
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

{{/* Takes (list DEFAULTS VALUES): a container's security context, and the values of agent or controller. */}}
{{- define "dragoman.securityContext" -}}
{{- $context := deepCopy (first .) }}
{{- $given := (last .).securityContext | default dict }}
{{- /* A default of the container would hide what the user set for the pod. */}}
{{- range $key, $_ := (last .).podSecurityContext }}
{{- $_ := unset $context $key }}
{{- end }}
{{- range $key, $value := omit $given "capabilities" }}
{{- $_ := set $context $key $value }}
{{- if kindIs "invalid" $value }}
{{- $_ := unset $context $key }}
{{- end }}
{{- end }}
{{- range $key, $names := $given.capabilities }}
{{- $own := ternary ($context.capabilities.add | default list) list (eq $key "add") }}
{{- $_ := set $context.capabilities $key (concat $own ($names | default list) | uniq | sortAlpha) }}
{{- end }}
{{- toYaml (dict "securityContext" $context) }}
{{- end }}

{{- define "dragoman.restricted" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "dragoman.unprivileged" -}}
{{- $context := (include "dragoman.restricted" . | fromYaml).securityContext }}
{{- /* OpenShift assigns a UID from the namespace's range, and refuses any other. */}}
{{- if eq .Values.host.preset "openshift" }}
{{- $context = omit $context "runAsUser" "runAsGroup" }}
{{- end }}
{{- include "dragoman.securityContext" (list $context .Values.controller) }}
{{- end }}

{{/* The metrics name pods and namespaces, so the network reaches them only for monitoring. The probes do not use the port. */}}
{{- define "dragoman.listen" -}}
{{- $monitoring := .Values.monitoring }}
{{- $isMonitored := or $monitoring.serviceMonitor.enabled $monitoring.alerts.enabled $monitoring.dashboard.enabled -}}
{{ ((.Values.settings).monitoring).listen | default (print (ternary "" "127.0.0.1" (not (empty $isMonitored))) ":" .Values.agent.port) }}
{{- end }}

{{/* Takes a list of plugins, as in settings.blockedPlugins. Not empty if it names the plugin policy. */}}
{{- define "dragoman.namesPolicy" -}}
{{- range . }}
{{- if regexMatch "^(?i)(dragoman[-_.]+)?policy$" . }}true{{ end }}
{{- end }}
{{- end }}

{{/* Not empty if the agents enforce MultiNetworkPolicy. Unless the value says, they do wherever they can. */}}
{{- define "dragoman.policyEnforced" -}}
{{- $policy := .Values.plugins.policy | default dict }}
{{- $default := and (dig "enabled" true $policy) .Values.controller.enabled (not (include "dragoman.namesPolicy" .Values.settings.blockedPlugins)) }}
{{- if ternary $policy.enforce $default (kindIs "bool" $policy.enforce) }}true{{ end }}
{{- end }}

{{- define "dragoman.presets" -}}
standard: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /run/containerd/containerd.sock}
crio: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /var/run/crio/crio.sock}
openshift: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /var/run/crio/crio.sock}
gke: {kubeletRoot: /var/lib/kubelet, runtimeSocket: /run/containerd/containerd.sock}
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
{{- $own := dict "paths" $paths "blockedPlugins" $blocked "monitoring" (dict "listen" (include "dragoman.listen" .)) }}
{{- if include "dragoman.multusEnabled" . }}
{{- $_ := set $own "pluginConfigs" (dict "multus" (pick .Values.multus "namespaces" "leftToMultus" "resources" "rules") "multusStatus" (dict "required" true)) }}
{{- if .Values.multus.keepClusterRoutes }}
{{- $_ := set $own.pluginConfigs.multus "keepClusterRoutes" true }}
{{- end }}
{{- with .Values.multus.trunks }}
{{- $_ := set $own.pluginConfigs.multus "trunks" . }}
{{- end }}
{{- if ne (.Values.multus.countVfs | default "auto") "auto" }}
{{- $_ := set $own.pluginConfigs.multus "countVfs" .Values.multus.countVfs }}
{{- end }}
{{- end }}
{{- with (.Values.plugins.numa).resources }}
{{- $_ := merge $own (dict "pluginConfigs" (dict "numa" (dict "resources" .))) }}
{{- if include "dragoman.multusEnabled" $ }}
{{- $_ := set $own.pluginConfigs.multus "numaAligned" . }}
{{- end }}
{{- end }}
{{- if not (include "dragoman.policyEnforced" .) }}
{{- $_ := merge $own (dict "pluginConfigs" (dict "policy" (dict "enabled" false))) }}
{{- else if eq (toString (.Values.plugins.policy).unenforceable) "report" }}
{{- $_ := merge $own (dict "pluginConfigs" (dict "policy" (dict "unenforceable" "report"))) }}
{{- end }}
{{- toYaml (mergeOverwrite (deepCopy .Values.settings) $own) }}
{{- end }}
