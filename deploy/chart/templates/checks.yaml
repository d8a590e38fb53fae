{{- /* Renders nothing. Refuses the mistakes that values.schema.json cannot express. */}}
{{- $settings := .Values.settings }}
{{- $known := .Files.Get "files/names.yaml" | fromYaml }}
{{- $errors := list }}

{{- if eq (toString .Values.enabled) "false" }}
{{- $errors = append $errors (printf "enabled is false, but only a parent chart can act on that: add `condition: %s.enabled` to its dependency" .Chart.Name) }}
{{- end }}

{{- /* Values that the chart would overwrite or drop. */}}
{{- range $key, $_ := pick $settings "driverName" "paths" "nodeName" "podUid" }}
{{- $errors = append $errors (printf "settings.%s is set by the chart: remove it, and see the values driverName and host" $key) }}
{{- end }}
{{- range $component, $values := dict "agent" .Values.agent "controller" .Values.controller }}
{{- range $key, $own := include "dragoman.selector" (list $ $component) | fromYaml }}
{{- if ne $own (dig $key $own ($values.podLabels | default dict)) }}
{{- $errors = append $errors (printf "%s.podLabels: %s is set by the chart, which selects its pods by it" $component $key) }}
{{- end }}
{{- end }}
{{- if hasKey ($values.podAnnotations | default dict) "checksum/settings" }}
{{- $errors = append $errors (printf "%s.podAnnotations: checksum/settings is set by the chart" $component) }}
{{- end }}
{{- range $values.extraEnv }}
{{- if and (eq (toString .name) "DRAGOMAN_DRIVER_NAME") (ne (toString .value) $.Values.driverName) }}
{{- $errors = append $errors (printf "%s.extraEnv: DRAGOMAN_DRIVER_NAME would override driverName; set that instead" $component) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and (not .Values.apiServer.host) (ne (int .Values.apiServer.port) 6443) }}
{{- $errors = append $errors "apiServer.port needs apiServer.host" }}
{{- end }}
{{- $listen := include "dragoman.listen" . }}
{{- if not (or (eq (int .Values.agent.port) 9473) (hasSuffix (print ":" .Values.agent.port) $listen)) }}
{{- $errors = append $errors (printf "agent.port is %v, but settings.monitoring.listen is %s: set only one" .Values.agent.port $listen) }}
{{- end }}
{{- if and .Values.monitoring.serviceMonitor.enabled (regexMatch "^(off$|localhost:|127[.]|\\[::1\\]:)" $listen) }}
{{- $errors = append $errors (printf "Prometheus cannot reach settings.monitoring.listen %s: remove it, or disable monitoring.serviceMonitor" $listen) }}
{{- end }}

{{- range $key, $_ := pick (($settings.pluginConfigs).multus | default dict) "namespaces" "coexist" "leftToMultus" "resources" "rules" "trunks" "keepClusterRoutes" }}
{{- $errors = append $errors (printf "settings.pluginConfigs.multus.%s is set by the chart: use the value multus.%s" $key $key) }}
{{- end }}
{{- if include "dragoman.multusEnabled" . }}
{{- if semverCompare "<1.36.0-0" .Capabilities.KubeVersion.Version }}
{{- $errors = append $errors (printf "multus.namespaces needs MutatingAdmissionPolicy, so Kubernetes 1.36 or newer, not %s; `dragoman multus convert` works on any version" .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- if not (and .Values.controller.enabled (dig "multus" "enabled" true .Values.plugins)) }}
{{- $errors = append $errors "multus.namespaces needs controller.enabled and plugins.multus.enabled" }}
{{- end }}
{{- if eq (toString (($settings.pluginConfigs).multusStatus).required) "false" }}
{{- $errors = append $errors "settings.pluginConfigs.multusStatus.required is set by the chart, because of multus.namespaces" }}
{{- end }}
{{- if and .Values.multus.leftToMultus (not (include "dragoman.multusCoexists" .)) }}
{{- $errors = append $errors "multus.leftToMultus needs multus.coexist: without Multus, such pods would start without their networks" }}
{{- end }}
{{- end }}

{{- range $key, $value := dict "enabled" "enforce" "required" "enforce" "unenforceable" "unenforceable" }}
{{- if hasKey (($settings.pluginConfigs).policy | default dict) $key }}
{{- $errors = append $errors (printf "settings.pluginConfigs.policy.%s is set by the chart: use the value plugins.policy.%s" $key $value) }}
{{- end }}
{{- end }}
{{- if and (.Values.plugins.policy).enforce (not (and .Values.controller.enabled (dig "policy" "enabled" true .Values.plugins))) }}
{{- $errors = append $errors "plugins.policy.enforce needs plugins.policy.enabled, and controller.enabled to find the peers of policies" }}
{{- end }}

{{- $numa := ($settings.pluginConfigs).numa | default dict }}
{{- if or (hasKey $numa "resources") (($settings.pluginConfigs).multus).numaAligned }}
{{- $errors = append $errors "settings.pluginConfigs: numa.resources and multus.numaAligned are set by the chart: use the value plugins.numa.resources" }}
{{- end }}
{{- $blockedPlugins := (include "dragoman.settings" . | fromYaml).blockedPlugins }}
{{- if and (.Values.plugins.numa).resources (or (has "numa" $blockedPlugins) (has "dragoman-numa" $blockedPlugins) (not (dig "enabled" true $numa))) }}
{{- $errors = append $errors "plugins.numa.resources needs the plugin numa, which is blocked or disabled: pods would wait for its tokens" }}
{{- end }}

{{- $imagePlugins := include "dragoman.imagePlugins" . | fromJsonArray }}
{{- range $name := $imagePlugins }}
{{- if not (regexMatch "^.{0,49}[^-]$" $name) }}
{{- $errors = append $errors (printf "plugins.%s names a container, so it must have at most 50 characters and not end in a dash" $name) }}
{{- end }}
{{- range (get $.Values.plugins $name).hostPaths }}
{{- if and (hasPrefix "/dev/" (clean .path)) (not .type) }}
{{- $errors = append $errors (printf "plugins.%s.hostPaths: %s needs a type, such as CharDevice; without one, a node that lacks it gets a folder in its place" $name .path) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $plugin := .Values.plugins }}
{{- range $plugin.hostPaths }}
{{- if and $.Values.host.dropInDir (dig "enabled" true $plugin) (eq (.mountPath | default .path | clean) "/etc/dragoman/conf.d") }}
{{- $errors = append $errors (printf "plugins.%s.hostPaths and host.dropInDir both mount /etc/dragoman/conf.d: remove it from hostPaths" $name) }}
{{- end }}
{{- end }}
{{- if and $plugin.imagePullPolicy (not $plugin.image) }}
{{- $errors = append $errors (printf "plugins.%s.imagePullPolicy needs plugins.%s.image" $name $name) }}
{{- end }}
{{- range $key, $value := pick ($.Values.agent.securityContext | default dict) "privileged" "allowPrivilegeEscalation" }}
{{- if and $plugin.privileged (dig "enabled" true $plugin) (eq (toString $value) "false") }}
{{- $errors = append $errors (printf "plugins.%s.privileged contradicts agent.securityContext.%s: remove one" $name $key) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Names: (list WHERE NAME KNOWN) for each. The first four are kinds of link in their own right. */}}
{{- $thirdParty := concat (list "vxlan" "pvlan" "wlan" "bridged") (.Values.thirdPartyNames | default list) $imagePlugins }}
{{- $names := list }}
{{- range $name, $plugin := .Values.plugins }}
{{- if hasPrefix "dragoman-" $name }}
{{- $errors = append $errors (printf "plugins.%s: write the name without dragoman-" $name) }}
{{- end }}
{{- $names = append $names (list "plugins" $name $known.plugins) }}
{{- if and (not (has $name $known.plugins)) (not (has $name $thirdParty)) }}
{{- range $known.pluginConfigs }}
{{- if and (eq (lower .) (include "dragoman.letters" $name)) (not (include "dragoman.nearMiss" (list $name $known.plugins))) }}
{{- $errors = append $errors (printf "plugins.%s is not a plugin; did you mean settings.pluginConfigs.%s?" $name .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- range $key, $list := pick $settings "blockedPlugins" "requiredPlugins" }}
{{- range $list }}
{{- /* A distribution's name is compared without regard to case and separators. */}}
{{- $distribution := regexReplaceAll "[-_.]+" (lower .) "-" }}
{{- $names = append $names (list (print "settings." $key) (trimPrefix "dragoman-" $distribution) $known.plugins) }}
{{- end }}
{{- end }}
{{- $managerTypes := $known.managerTypes }}
{{- range $part, $other := dict "deviceManagerConfigs" "pluginConfigs" "pluginConfigs" "deviceManagerConfigs" }}
{{- range $name, $section := get $settings $part | default dict }}
{{- if kindIs "invalid" $section }}
{{- else if and (has $name (get $known $other)) (not (has $name $thirdParty)) }}
{{- $errors = append $errors (printf "settings.%s.%s belongs under settings.%s" $part $name $other) }}
{{- else if not (has $name (get $known $part)) }}
{{- $names = append $names (list (print "settings." $part) $name (get $known $part)) }}
{{- $managerTypes = append $managerTypes $name }}
{{- end }}
{{- end }}
{{- end }}
{{- $seen := dict }}
{{- range $index, $pool := $settings.pools }}
{{- range ($pool.filter).deviceManagers }}
{{- if not (has . $managerTypes) }}
{{- $names = append $names (list (printf "settings.pools[%d].filter.deviceManagers" $index) . $known.managerTypes) }}
{{- end }}
{{- end }}
{{- $unique := list (print "the name " $pool.name) }}
{{- range ($pool.filter).ifNames }}
{{- $unique = append $unique (print "the interface " .) }}
{{- end }}
{{- range $unique }}
{{- if hasKey $seen . }}
{{- $errors = append $errors (printf "settings.pools[%d] repeats %s of settings.pools[%d]" $index . (get $seen .)) }}
{{- end }}
{{- $_ := set $seen . $index }}
{{- end }}
{{- end }}
{{- range $entry := $names }}
{{- if not (has (index $entry 1) $thirdParty) }}
{{- with include "dragoman.nearMiss" (rest $entry) }}
{{- $errors = append $errors (printf "%s: %s is unknown; did you mean %s? If it is a third party's, add it to thirdPartyNames" (first $entry) (index $entry 1) .) }}
{{- end }}
{{- end }}
{{- end }}

{{- if and (include "dragoman.policyEnforced" .) (include "dragoman.namesPolicy" $blockedPlugins) }}
{{- $errors = append $errors "policies are enforced, so their plugin cannot be blocked: set plugins.policy.enforce to false" }}
{{- end }}
{{- range $blocked := $blockedPlugins }}
{{- range $name, $rule := $.Values.multus.rules }}
{{- if and (kindIs "map" ($rule).sourceCheck) (eq (trimPrefix "dragoman-" $blocked) "policy") }}
{{- $errors = append $errors (printf "multus.rules.%s.sourceCheck needs the plugin policy, which is blocked or disabled: enable it, with plugins.policy.enforce=false if you want no policies" $name) }}
{{- end }}
{{- end }}
{{- range $settings.requiredPlugins }}
{{- if eq (trimPrefix "dragoman-" .) (trimPrefix "dragoman-" $blocked) }}
{{- $errors = append $errors (printf "settings.requiredPlugins: %s is also blocked or disabled, so no agent would start" .) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Classes and rights change on all nodes at once. Argo CD and `helm template` render without this lookup. */}}
{{- $agents := lookup "apps/v1" "DaemonSet" .Release.Namespace (print (include "dragoman.name" .) "-agent") }}
{{- range dig "spec" "template" "spec" "containers" (list dict) $agents | first | dig "env" list | reverse }}
{{- if eq .name "DRAGOMAN_DRIVER_NAME" }}
{{- if ne (toString .value) $.Values.driverName }}
{{- $errors = append $errors (printf "driverName is %s, but the agents run as %s and would lose their rights: correct it, or uninstall the release first" $.Values.driverName .value) }}
{{- end }}
{{- break }}
{{- end }}
{{- end }}

{{- with $errors }}
{{- fail (print "mistakes in the values:\n- " (join "\n- " .)) }}
{{- end }}
