{{/*
Not empty if the uninstall hooks are rendered. Only an annotation marks a hook, so whoever applies the output of
`helm template` would run their Jobs at once.
*/}}
{{- define "dragoman.hasUninstallHooks" -}}
{{- $uninstall := .Values.uninstall }}
{{- if and $uninstall.enabled (or $uninstall.renderWithoutCluster (include "dragoman.hasCluster" .)) }}true{{ end }}
{{- end }}

{{/*
Not empty if Helm is to print the logs of the hooks' Jobs. Programs that link Helm as a library, such as Flux and Fleet,
panic on a hook that asks for that, and never finish the uninstall. Only Helm's own program is built with its commit.
*/}}
{{- define "dragoman.printsHookLogs" -}}
{{- if and .Capabilities.HelmVersion.GitCommit (ne (toString .Values.uninstall.printLogs) "false") }}true{{ end }}
{{- end }}

{{/* Takes (list EVENT WEIGHT). */}}
{{- define "dragoman.hook" -}}
annotations:
  helm.sh/hook: {{ first . }}
  helm.sh/hook-weight: {{ last . | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{/* Takes (list $ COMPONENT EVENT ARGS). Runs `dragoman ARGS` with the rights of the component's ClusterRole. */}}
{{- define "dragoman.hookJob" -}}
{{- $ := first . }}
{{- $component := slice . 0 2 }}
{{- $event := index . 2 }}
{{- $name := print (include "dragoman.name" $) "-" (last $component) -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "dragoman.metadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list $event 0) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "dragoman.clusterMetadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list $event 1) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
{{ include "dragoman.subjects" $component }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "dragoman.metadata" $component | nindent 2 }}
  {{- include "dragoman.hook" (list $event 2) | nindent 2 }}
    {{- if include "dragoman.printsHookLogs" $ }}
    helm.sh/hook-output-log-policy: hook-failed,hook-succeeded
    {{- end }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        {{- merge (include "dragoman.selector" $component | fromYaml) $.Values.controller.podLabels | toYaml | nindent 8 }}
      {{- with $.Values.controller.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      {{- include "dragoman.podOptions" (list $ $.Values.controller) | nindent 6 }}
      containers:
        - name: {{ last $component }}
          {{- include "dragoman.image" $ | nindent 10 }}
          args: {{ last . | toJson }}
          env:
            {{- include "dragoman.env" $ | nindent 12 }}
            {{- with $.Values.controller.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources:
            {{- toYaml $.Values.controller.resources | nindent 12 }}
          {{- include "dragoman.unprivileged" $ | nindent 10 }}
{{- end }}
