{{- $driver := .Values.driverName }}
{{- range $name, $class := .Values.deviceClasses }}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: {{ quote $name }}
  labels:
    {{- include "dragoman.selector" (list $ "class") | nindent 4 }}
spec:
  selectors:
    - cel: {expression: {{ printf "device.driver == %q" $driver | toJson }}}
    {{- with $class.pool }}
    {{- /* A node without pools publishes no pool attribute, and a CEL error would stop the whole allocation. */}}
    - cel: {expression: {{ printf "has(device.attributes[%q].pool) && device.attributes[%q].pool == %q" $driver $driver . | quote }}}
    {{- else }}
    {{- if include "dragoman.multusEnabled" $ }}
    {{- /* The devices of a definition are for its own class, which has its rules. */}}
    - cel: {expression: {{ printf "!has(device.attributes[%q].pool) || device.attributes[%q].pool != %q" $driver $driver "dragoman.dev/fragments" | quote }}}
    {{- else if include "dragoman.networkEnabled" $ }}
    {{- /* So are those of a Network. */}}
    - cel: {expression: {{ printf "!device.attributes[%q].?entry.orValue(\"\").matches(\"^network-.+-[0-9a-f]{10}$\")" $driver | quote }}}
    {{- end }}
    {{- end }}
    {{- range $class.selectors }}
    - cel: {expression: {{ quote . }}}
    {{- end }}
  {{- with $class.extendedResourceName }}
  extendedResourceName: {{ quote . }}
  {{- end }}
  {{- with $class.parameters }}
  config:
    - opaque:
        driver: {{ quote $driver }}
        parameters:
          {{- toYaml . | nindent 10 }}
  {{- end }}
{{- end }}
