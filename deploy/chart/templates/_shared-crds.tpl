{{/*
Renders the CRD of another project. Takes (list $ WANTED TEMPLATE), where TEMPLATE names the CRD's definition.

A hook creates it if the cluster lacks it. Helm never deletes a hook's CRD, and since it is in no revision's manifest,
no upgrade or rollback touches it. Without a cluster it is a plain object, because Argo CD would delete a hook.
*/}}
{{- define "dragoman.sharedCrd" -}}
{{- $ := first . }}
{{- $wanted := index . 1 }}
{{- $crd := include (last .) $ | fromYaml }}
{{- $annotations := include "dragoman.kept" $ | fromYaml }}
{{- $_ := set $annotations "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
{{- $_ := set $crd.metadata "annotations" $annotations }}
{{- $served := $.Capabilities.APIVersions.Has (printf "%s/%s/%s" $crd.spec.group (first $crd.spec.versions).name $crd.spec.names.kind) }}
{{- /* A user who installs no CRD may lack the right to read them, and a denied lookup fails the release. */}}
{{- $stored := dict }}
{{- if or $.Values.crds.install (and $wanted (not $served)) }}
{{- $stored = lookup $crd.apiVersion $crd.kind "" $crd.metadata.name }}
{{- end }}
{{- if $stored }}
{{- include "dragoman.guardInheritedCrd" (list $ $crd $stored) }}
{{- else if and $wanted (not $served) }}
{{- if include "dragoman.hasCluster" $ }}
{{- $_ := set $annotations "helm.sh/hook" "pre-install,pre-upgrade" }}
{{- end }}
{{ toYaml $crd }}
{{- end }}
{{- end }}

{{/*
Takes (list $ CRD STORED). A release that a chart up to 0.1.2 installed can still have the CRD in its previous revision.

Helm deletes an object that leaves a release, unless the stored copy says to keep it. A template cannot read the
previous revision, but one that has the CRD also has a ConfigMap that records this.
*/}}
{{- define "dragoman.guardInheritedCrd" -}}
{{- $ := first . }}
{{- $stored := (last .).metadata }}
{{- $record := include "dragoman.metadata" (list $ (print (index . 1).spec.names.plural "-crd")) | fromYaml }}
{{- if and (ne (dig "annotations" "helm.sh/resource-policy" "" $stored) "keep") (lookup "v1" "ConfigMap" $record.namespace $record.name) }}
{{- fail (printf "another program has replaced the CRD %[1]s, and Helm would now delete it with all its objects. To keep it, first run: kubectl annotate crd %[1]s helm.sh/resource-policy=keep" $stored.name) }}
{{- end }}
{{- end }}
