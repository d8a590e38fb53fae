{{- /*
Templates, because Helm does not upgrade what is in a chart's crds/ folder. Removing a CRD deletes its objects, so Helm,
Argo CD and Flux are all told to keep them.

Helm reads that from the stored CRD, and charts up to 0.1.7 stored it without. So the upgrade from such a chart renders
the release's CRDs once more even without crds.install. Only that upgrade reads them, because a user who installs no CRD
may lack the right to, and a denied lookup fails the release.
*/}}
{{- $mayBeUnkept := false }}
{{- if and .Release.IsUpgrade (not .Values.crds.install) }}
{{- $agents := lookup "apps/v1" "DaemonSet" .Release.Namespace (print (include "dragoman.name" .) "-agent") }}
{{- $mayBeUnkept = and $agents (not (dig "metadata" "annotations" "dragoman.dev/crds" "" $agents)) }}
{{- end }}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- $isUnkept := false }}
{{- if $mayBeUnkept }}
{{- $stored := lookup $crd.apiVersion $crd.kind "" $crd.metadata.name | dig "metadata" "annotations" dict }}
{{- $isUnkept = and
  (eq (get $stored "meta.helm.sh/release-name") $.Release.Name)
  (eq (get $stored "meta.helm.sh/release-namespace") $.Release.Namespace)
  (ne (get $stored "helm.sh/resource-policy") "keep")
}}
{{- end }}
{{- if or $.Values.crds.install $isUnkept }}
{{- $_ := merge $crd.metadata (dict "annotations" (include "dragoman.kept" $ | fromYaml)) }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
