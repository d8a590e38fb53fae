{{- /* Templates, because Helm neither upgrades nor removes what is in a chart's crds/ folder. */}}
{{- if .Values.crds.install }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- /* Removing a CRD deletes its objects, and a prune runs no uninstall hook that could object. */}}
{{- $annotations := include "dragoman.keptByArgo" . | fromYaml }}
{{- if $.Values.crds.keep }}
{{- $_ := set $annotations "helm.sh/resource-policy" "keep" }}
{{- $_ := set $annotations "kustomize.toolkit.fluxcd.io/prune" "disabled" }}
{{- end }}
{{- $_ := merge $crd.metadata (dict "annotations" $annotations) }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
