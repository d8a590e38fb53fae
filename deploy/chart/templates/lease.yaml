{{- if .Values.controller.enabled -}}
# The controller would create its Lease itself. As part of the release, it is removed with it.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: dragoman-controller
  namespace: {{ quote .Release.Namespace }}
{{- end }}
