{{- /* By these checksums, `dragoman config diff` notices values that reach only objects which it does not read. */}}
{{- $sections := omit .Values "settings" "enabled" }}
{{- $_ := set $sections "global" (pick (.Values.global | default dict) "imageRegistry" "imagePullSecrets") }}
{{- /* Flux appends a revision to the version. */}}
{{- $_ := set $sections "version" (.Chart.Version | splitList "+" | first) }}
{{- $checksums := list }}
{{- range $name, $section := $sections }}
{{- /* Helm's versions differ in whether they keep a null. */}}
{{- $text := regexReplaceAll "(?m)^.*: null\n" (print (toYaml $section) "\n") "" }}
{{- $checksums = append $checksums (print $name "=" (sha256sum $text | trunc 12)) }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dragoman.metadata" (list . "settings") | nindent 2 }}
  annotations: {checksum/values: {{ join " " $checksums | quote }}}
data:
  settings.yaml: |
    {{- include "dragoman.settings" . | nindent 4 }}
