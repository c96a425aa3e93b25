{{- /* The bucket of tiered topics. `helm upgrade --reuse-values` leaves objectStorage out for an older release. */ -}}

{{- define "moldau.storageSettings" }}
{{- with .Values.objectStorage }}
remote.log.storage.system.enable: "true"
remote.log.storage.url: {{ quote .url }}
{{- range $name, $value := pick . "region" "endpoint" }}
remote.log.storage.s3.{{ $name }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The variables of a broker. Takes objectStorage. */ -}}
{{- define "moldau.storageEnv" -}}
- { name: MOLDAU_REMOTE_LOG_STORAGE_SECRETS, valueFrom: { secretKeyRef: { name: {{ quote .secret }}, key: secrets } } }
{{- with .credentialsSecret }}
- { name: MOLDAU_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID, valueFrom: { secretKeyRef: { name: {{ quote . }}, key: AWS_ACCESS_KEY_ID } } }
- { name: MOLDAU_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY, valueFrom: { secretKeyRef: { name: {{ quote . }}, key: AWS_SECRET_ACCESS_KEY } } }
{{- end }}
{{- end }}

{{- /* Not empty while the cluster must stay without topics, so that it can be restored. */ -}}
{{- define "moldau.awaitsRestore" }}{{ if (.Values.objectStorage).awaitRestore }}true{{ end }}{{ end }}

{{- define "moldau.guardStorage" }}
  {{- with .Values.objectStorage }}
    {{- if not (and .url .secret) }}{{ fail "objectStorage needs url and secret" }}{{ end }}
    {{- if include "moldau.isEgressClosed" $ }}{{ fail "brokers must reach the bucket: allow it in networkPolicy.extraEgress" }}{{ end }}
    {{- if and .awaitRestore (not $.Values.adminPod) }}{{ fail "objectStorage.awaitRestore needs adminPod, in which you run the restore" }}{{ end }}
    {{- $oidcCa := (include "moldau.oidc" $ | fromJson).caSecret }}
    {{- if and .caSecret $oidcCa (ne .caSecret (toString $oidcCa)) }}
      {{- fail "a broker reads one file of authorities: give objectStorage.caSecret and console.oidc.caSecret the same secret, with both in its ca.crt" }}
    {{- end }}
  {{- end }}
{{- end }}
