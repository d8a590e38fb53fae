{{- $controller := deepCopy .Values.controller }}
{{- /* A namespace that admits no system class has another for the agent. The uninstall jobs get no default class,
because one runs when the quota that admits it is gone. */}}
{{- if kindIs "invalid" $controller.priorityClassName }}
{{- $ofAgent := .Values.agent.priorityClassName | default "" }}
{{- $_ := set $controller "priorityClassName" (eq $ofAgent "system-node-critical" | ternary "system-cluster-critical" $ofAgent) }}
{{- end }}
{{- /* Kubernetes would add these two with 300 s. The Lease stops a controller whose node is only cut off. */}}
{{- range $taint := list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
{{- $isSet := false }}
{{- range $controller.tolerations }}
{{- if and (eq (.key | default $taint) $taint) (eq (.effect | default "NoExecute") "NoExecute") }}
{{- $isSet = true }}
{{- end }}
{{- end }}
{{- if not $isSet }}
{{- $short := dict "key" $taint "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 10 }}
{{- $_ := set $controller "tolerations" (append ($controller.tolerations | default list) $short) }}
{{- end }}
{{- end }}
{{- if and (gt (int $controller.replicas) 1) (not $controller.affinity) }}
{{- $selector := dict "matchLabels" (include "dragoman.selector" (list . "controller") | fromYaml) }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $selector }}
{{- $apart := dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $term)) }}
{{- $_ := set $controller "affinity" (dict "podAntiAffinity" $apart) }}
{{- end }}
{{- $imagePlugins := include "dragoman.imagePlugins" . | fromJsonArray }}
{{- if $controller.enabled -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "dragoman.metadata" (list . "controller") | nindent 2 }}
spec:
  replicas: {{ $controller.replicas }}
  selector:
    matchLabels:
      {{- include "dragoman.selector" (list . "controller") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "dragoman.selector" (list . "controller") | fromYaml) $controller.podLabels | toYaml | nindent 8 }}
      annotations:
        checksum/settings: {{ pick (include "dragoman.settings" . | fromYaml) "pluginConfigs" "blockedPlugins" "requiredPlugins" "kubernetes" "limits" "logging" | toJson | sha256sum }}
        {{- with $controller.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "dragoman.name" . }}-controller
      {{- include "dragoman.podOptions" (list . $controller) | nindent 6 }}
      {{- if $imagePlugins }}
      {{- include "dragoman.pluginContainers" (list . $controller.resources (include "dragoman.unprivileged" .)) | nindent 6 }}
      {{- end }}
      containers:
        - name: controller
          {{- include "dragoman.image" . | nindent 10 }}
          args: [controller, "--listen=:8080"]
          env:
            - {name: DRAGOMAN_PATHS__STATE_DIR, value: /tmp/dragoman}
            {{- /* A variable wins over the settings file. */}}
            {{- if and (include "dragoman.multusEnabled" .) (not (include "dragoman.multusCoexists" .)) }}
            - {name: DRAGOMAN_PLUGIN_CONFIGS__MULTUS__COEXIST, value: "false"}
            {{- end }}
            {{- include "dragoman.env" . | nindent 12 }}
            {{- with $controller.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: metrics, containerPort: 8080}
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            timeoutSeconds: 10
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            {{- toYaml $controller.resources | nindent 12 }}
          {{- include "dragoman.unprivileged" . | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/dragoman, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $imagePlugins }}
            {{- include "dragoman.pluginMount" . | nindent 12 }}
            {{- end }}
      volumes:
        - name: settings
          configMap: {name: {{ include "dragoman.name" . }}-settings}
        - name: tmp
          emptyDir: {}
        {{- if $imagePlugins }}
        {{- include "dragoman.pluginVolumes" . | nindent 8 }}
        {{- end }}
{{- end }}
