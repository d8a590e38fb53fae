{{/*
Searches a pod's annotation k8s.v1.cni.cncf.io/networks, which lists its entries in one of two forms:

  short:  lan, infra/storage@san0
  JSON:   [{"name": "lan"}, {"namespace": "infra", "name": "storage", "interface": "san0"}]

CEL cannot parse JSON, so each form has a regular expression. Those for the short form exclude the characters
[ { and ", so that they never match a piece of JSON.
*/}}

{{/* Takes a list of names, and returns CEL: whether an entry names one of these networks, in any namespace. */}}
{{- define "dragoman.multusNamesNetwork" -}}
{{- $names := join "|" . | replace "." "[.]" }}
{{- $optionalNamespace := `(?:[a-z0-9-]*\s*/\s*)?` }}
{{- $optionalInterface := `\s*(?:@[^,\[{"]*)?` }}
{{- $shortEntry := print $optionalNamespace "(?:" $names ")" $optionalInterface }}
{{- include "dragoman.multusHasEntry" (dict "jsonKey" "name" "jsonValue" $names "shortEntry" $shortEntry) }}
{{- end }}

{{/* Takes a pattern without "|", and returns CEL: whether an entry asks for such an interface name. */}}
{{- define "dragoman.multusNamesInterface" -}}
{{- $anyNetwork := `[^,@\[{"]*` }}
{{- $shortEntry := print $anyNetwork `@\s*` . }}
{{- include "dragoman.multusHasEntry" (dict "jsonKey" "interface" "jsonValue" . "shortEntry" $shortEntry) }}
{{- end }}

{{/* Takes a dict of the patterns jsonKey, jsonValue and shortEntry, and returns CEL: whether an entry matches. */}}
{{- define "dragoman.multusHasEntry" -}}
{{- $jsonForm := include "dragoman.multusJsonFormPattern" . }}
{{- $shortForm := include "dragoman.multusShortFormPattern" . -}}
object.metadata.?annotations[?"k8s.v1.cni.cncf.io/networks"].orValue("").matches(r'{{ $jsonForm }}|{{ $shortForm }}')
{{- end }}

{{/* A pattern for the short form in which one whole entry matches .shortEntry. */}}
{{- define "dragoman.multusShortFormPattern" -}}
{{- $earlierEntries := `(?:[^\[{"]*,)?\s*` }}
{{- $laterEntries := `\s*(?:,[^\[{"]*)?` }}
{{- print "^" $earlierEntries .shortEntry $laterEntries "$" }}
{{- end }}

{{/*
A pattern for the JSON form in which an entry has .jsonKey, in upper or lower case, with the string .jsonValue. Only
the entry's own brace is still open at the key, so the same key inside its cni-args does not match.
*/}}
{{- define "dragoman.multusJsonFormPattern" -}}
{{- $earlierEntries := include "dragoman.balancedJsonPattern" . }}
{{- $startOfEntry := `\{` }}
{{- $earlierKeys := include "dragoman.balancedJsonPattern" . }}
{{- $keyAndValue := printf `"(?i:%s)"\s*:\s*"(?:%s)"` .jsonKey .jsonValue }}
{{- print "^" $earlierEntries $startOfEntry $earlierKeys $keyAndValue }}
{{- end }}

{{/*
A pattern for a piece of JSON that closes every string and object that it opens. A regular expression cannot count
braces, so each round of the loop allows one more level of nested objects.
*/}}
{{- define "dragoman.balancedJsonPattern" -}}
{{- $maxDepth := 4 }}
{{- $string := `"(?:[^"\\]|\\.)*"` }}
{{- $otherCharacter := `[^"{}]` }}
{{- $balanced := printf `(?:%s|%s)*` $string $otherCharacter }}
{{- range until $maxDepth }}
  {{- $object := printf `\{%s\}` $balanced }}
  {{- $balanced = printf `(?:%s|%s|%s)*` $string $otherCharacter $object }}
{{- end }}
{{- $balanced }}
{{- end }}
