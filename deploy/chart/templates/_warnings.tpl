{{- /*
`helm template` prints no notes, and Argo CD drops comments. So the warnings are also a resource, which each diff and each
list of the release's resources shows. It exists only while there is a warning.
*/ -}}
{{- define "moldau.warnings" }}
{{- with include "moldau.warningLines" . | trim }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "{{ include "moldau.name" $ }}-warnings"
data:
  warnings: {{ print . "\n" | toJson }}
{{- end }}
{{- end }}

{{- define "moldau.warningLines" }}
{{- $hasTls := include "moldau.hasTls" . }}
{{- $services := include "moldau.platform" . | fromJson }}
{{- if not $hasTls }}
WARNING: There is no TLS and no login. Whoever reaches a pod can read, write and delete everything.
{{- end }}
{{- if eq (include "moldau.total" (list . "controllers")) "1" }}
WARNING: While the only controller is down, no leader is elected. Its volume has the only copy of the metadata.
{{- end }}
{{- $brokers := include "moldau.total" (list . "brokers") | int }}
{{- if lt $brokers 3 }}
WARNING: With fewer than 3 brokers, the restart of one interrupts producers. Topics need a replication factor of at most {{ $brokers }}.
{{- end }}
{{- include "moldau.siteWarnings" . }}
{{- if and (eq .Values.zones.from "pod") (not .Values.sites) (not (include "moldau.hasPodZones" .)) }}
WARNING: Kubernetes before 1.35 does not tell pods their zone by default. If `moldau broker list` shows no zones as RACK, replicas are not spread over zones. Set zones.from=node then.
{{- end }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.clients) }}
WARNING: The network policy admits no client within Kubernetes. Name them in networkPolicy.clients.
{{- end }}
{{- if and $hasTls $services.console (include "moldau.provisions" .) (not .Values.provisioning.users) }}
WARNING: Viewers of the console have the rights of users of the cluster, and provisioning.users has none.
{{- end }}
{{- if and $hasTls (gt (dig "console" "replicas" 1 $services | int) 1) (not (dig "console" "oidc" "only" false $services)) }}
WARNING: A session with a password belongs to one pod of the console, so its proxy needs sticky sessions.
{{- end }}
{{- include "moldau.oidcWarnings" . }}
{{- if and $hasTls $services.connect (not $services.connect.acls) }}
WARNING: Connectors may read and write no topic. Give them rights in connect.acls.
{{- end }}
{{- if and $services.connect (include "moldau.isEgressClosed" .) }}
WARNING: Connectors reach no other system. Allow theirs in networkPolicy.extraEgress.
{{- end }}
{{- range list "controllers" "brokers" }}
{{- if (get $.Values .).updatePartition }}
WARNING: {{ . }}.updatePartition keeps the pods below it as they were.
{{- with get $.Values . }}{{ if lt (int .updatePartition) (int .replicas) }} Kubernetes replaces the others. It does not wait for the other role, and once it has begun, an unsafe stop waits only for stopWaitSeconds.{{ end }}{{ end }}
{{- end }}
{{- end }}
{{- range keys .Values.settings .Values.controllers.settings .Values.brokers.settings | uniq | sortAlpha }}
{{- if and (has . ($.Files.Lines "cluster-settings.txt")) (not (and $.Values.sites (eq . "default.replication.factor"))) }}
WARNING: {{ . }} belongs to the whole cluster, which takes it from the controllers' settings only at its first start. Move it to provisioning.config.
{{- end }}
{{- end }}
{{- if and (.Capabilities.APIVersions.Has "security.openshift.io/v1") (not .Values.openShift) }}
WARNING: By default OpenShift rejects pods that choose their user. Set openShift=true.
{{- end }}
{{- end }}
