{{- /* Empty for an older Prometheus Operator, whose ServiceMonitors would be refused with this field. */}}
{{- define "dragoman.operatorTakesRole" }}
{{- if ne (toString .Values.monitoring.serviceMonitor.discoveryRole) "Inherit" }}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "servicemonitors.monitoring.coreos.com" }}
{{- if or (not $crd) (contains "\"serviceDiscoveryRole\"" (toJson $crd.spec)) }}true{{ end }}
{{- end }}
{{- end }}
{{- $monitoring := .Values.monitoring }}
{{- $hasController := and .Values.controller.enabled .Values.controller.replicas }}
{{- $daemonSet := printf "namespace=%q,daemonset=\"%s-agent\"" .Release.Namespace (include "dragoman.name" .) }}
{{- $ports := dict "agent" (include "dragoman.listen" . | regexFind "[0-9]+$" | atoi | default .Values.agent.port) }}
{{- if .Values.controller.enabled }}
{{- $_ := set $ports "controller" 8080 }}
{{- end }}
{{- range $component, $port := $ports }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "dragoman.metadata" (list $ $component) | nindent 2 }}
spec:
  clusterIP: None
  # The metrics of a pod that is not ready say why.
  publishNotReadyAddresses: true
  selector:
    {{- include "dragoman.selector" (list $ $component) | nindent 4 }}
  ports:
    - {name: metrics, port: {{ $port }}}
{{- if $monitoring.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "dragoman.labelledMetadata" (list $ $component $monitoring.serviceMonitor.labels) | nindent 2 }}
spec:
  {{- if include "dragoman.operatorTakesRole" $ }}
  serviceDiscoveryRole: {{ $monitoring.serviceMonitor.discoveryRole | default "EndpointSlice" }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "dragoman.selector" (list $ $component) | nindent 6 }}
  endpoints:
    - port: metrics
      interval: {{ $monitoring.serviceMonitor.interval }}
      # Traffic counters carry the workload's namespace and pod.
      honorLabels: true
      relabelings:
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node}
        - {action: replace, replacement: dragoman-{{ $component }}, targetLabel: job}
{{- end }}
{{- end }}
{{- if $monitoring.alerts.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "dragoman.labelledMetadata" (list . "alerts" $monitoring.alerts.labels) | nindent 2 }}
spec:
  groups:
    {{- range (.Files.Get "files/alerts.yaml" | replace "daemonset=\"dragoman-agent\"" $daemonSet | fromYaml).groups }}
    {{- if or $hasController (ne .name "dragoman-controller") }}
    {{- toYaml (list .) | nindent 4 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- if $monitoring.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dragoman.labelledMetadata" (list . "dashboard" $monitoring.dashboard.labels) | nindent 2 }}
data:
  {{- $dashboard := .Files.Get "files/dashboard.json" | fromJson }}
  {{- $panels := list }}
  {{- range $dashboard.panels }}
  {{- range .targets }}
  {{- $_ := set . "expr" (replace "daemonset=\"dragoman-agent\"" $daemonSet .expr) }}
  {{- end }}
  {{- if or $hasController (not (or (eq .title "Controller") (hasPrefix "Address pools" .title))) }}
  {{- $panels = append $panels . }}
  {{- end }}
  {{- end }}
  dragoman.json: {{ set $dashboard "panels" $panels | toJson | toJson }}
{{- end }}
