{{/* Not empty if the controller serves Networks. */}}
{{- define "dragoman.networkEnabled" -}}
{{- if and .Values.controller.enabled (dig "network" "enabled" true .Values.plugins) }}true{{ end }}
{{- end }}

{{/* CEL: whether a request is for a class, fragment or pool that has or had the label of Networks. */}}
{{- define "dragoman.isOfNetwork" -}}
request.resource.resource in ["deviceclasses", "configfragments", "addresspools"] &&
(object != null && dyn(object).metadata.?labels[?"network.dragoman.dev/driver"].hasValue() ||
oldObject != null && dyn(oldObject).metadata.?labels[?"network.dragoman.dev/driver"].hasValue())
{{- end }}
