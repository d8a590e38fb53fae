{{- /* Only for Helm itself. Argo CD manages no Leases, and would show a warning for ever. */}}
{{- if and .Values.controller.enabled (include "dragoman.hasCluster" .) -}}
# The controller would create its Lease itself. As part of the release, it is removed with it.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: dragoman-controller
  namespace: {{ quote .Release.Namespace }}
{{- end }}
