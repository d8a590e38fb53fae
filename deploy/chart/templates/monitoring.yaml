{{- $monitoring := .Values.monitoring }}
{{- $ports := dict "agent" .Values.agent.port }}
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
  {{- include "dragoman.metadata" (list $ $component) | nindent 2 }}
    {{- with $monitoring.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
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
  {{- include "dragoman.metadata" (list . "alerts") | nindent 2 }}
    {{- with $monitoring.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dragoman.metadata" (list . "dashboard") | nindent 2 }}
    {{- with $monitoring.dashboard.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  dragoman.json: {{ .Files.Get "files/dashboard.json" | toJson }}
{{- end }}
