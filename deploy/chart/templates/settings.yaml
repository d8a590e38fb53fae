{{- range $key, $_ := pick .Values.settings "driverName" "paths" "nodeName" "podUid" }}
{{- fail (printf "settings.%s is set by the chart: remove it, and see the values driverName and host" $key) }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dragoman.metadata" (list . "settings") | nindent 2 }}
data:
  settings.yaml: |
    {{- include "dragoman.settings" . | nindent 4 }}
