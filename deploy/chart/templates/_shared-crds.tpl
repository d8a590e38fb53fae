{{/*
Renders the CRD of another project. Takes (list $ WANTED TEMPLATE), where TEMPLATE names the CRD's definition.

A hook creates it if the cluster lacks it. Helm never deletes a hook's CRD, and since it is in no revision's manifest,
no upgrade or rollback touches it. Without a cluster it is a plain object, because Argo CD would delete a hook.
*/}}
{{- define "dragoman.sharedCrd" -}}
{{- $ := first . }}
{{- $wanted := index . 1 }}
{{- $crd := include (last .) $ | fromYaml }}
{{- $annotations := include "dragoman.keptByArgo" $ | fromYaml }}
{{- $_ := merge $annotations (dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/compare-options" "IgnoreExtraneous") }}
{{- $_ := set $annotations "kustomize.toolkit.fluxcd.io/prune" "disabled" }}
{{- $_ := set $crd.metadata "annotations" $annotations }}
{{- $served := $.Capabilities.APIVersions.Has (printf "%s/%s/%s" $crd.spec.group (first $crd.spec.versions).name $crd.spec.names.kind) }}
{{- /* A user who installs no CRD may lack the right to read them, and a denied lookup fails the release. */}}
{{- $stored := dict }}
{{- if or $.Values.crds.install (and $wanted (not $served)) }}
{{- $stored = lookup $crd.apiVersion $crd.kind "" $crd.metadata.name }}
{{- end }}
{{- if $stored }}
{{- include "dragoman.inheritedCrd" (list $ $crd $stored) }}
{{- else if and $wanted (not $served) }}
{{- if include "dragoman.hasCluster" $ }}
{{- $_ := set $annotations "helm.sh/hook" "pre-install,pre-upgrade" }}
{{- end }}
{{ toYaml $crd }}
{{- end }}
{{- end }}

{{/*
Takes (list $ CRD STORED). Charts up to 0.1.2 had the CRD in the revision that created it. Helm before 4.2 can roll back
to that revision only from one that has the CRD too, so it stays in such a release, until another program changes it.

Helm deletes an object that leaves a release, unless the stored copy says to keep it. A template cannot read the
previous revision, so a ConfigMap records that it has the CRD.
*/}}
{{- define "dragoman.inheritedCrd" -}}
{{- $ := first . }}
{{- $crd := index . 1 }}
{{- $stored := (last .).metadata }}
{{- $annotations := $stored.annotations | default dict }}
{{- $record := include "dragoman.metadata" (list $ (print $crd.spec.names.plural "-crd")) | fromYaml }}
{{- if and (ne (get $annotations "helm.sh/resource-policy") "keep") (lookup "v1" "ConfigMap" $record.namespace $record.name) }}
{{- fail (printf "another program has replaced the CRD %[1]s, and Helm would now delete it with all its objects. To keep it, first run: kubectl annotate crd %[1]s helm.sh/resource-policy=keep" $stored.name) }}
{{- end }}
{{- $isOurs := and
  (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name)
  (eq (get $annotations "meta.helm.sh/release-namespace") $.Release.Namespace)
  (eq (dig "labels" "app.kubernetes.io/managed-by" "" $stored) "Helm")
  (hasKey $annotations "argocd.argoproj.io/compare-options")
  (eq (int $stored.generation) 1)
}}
{{- if and $.Release.IsUpgrade $isOurs (semverCompare "<4.2.0-0" $.Capabilities.HelmVersion.Version) }}
{{ toYaml $crd }}
---
{{ toYaml (dict "apiVersion" "v1" "kind" "ConfigMap" "metadata" $record) }}
{{- end }}
{{- end }}
