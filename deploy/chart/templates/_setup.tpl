{{- /*
The job that makes what the services need to start. It is no hook: `helm --wait` and Argo CD run hooks only when the
services are ready. It also makes the passwords, because a template would choose new ones in each `helm template`.
*/ -}}
{{- define "moldau.setup" }}
{{- $all := include "moldau.platform" . | fromJson }}
{{- if $all }}
{{- $name := print (include "moldau.name" .) "-setup" }}
{{- $makesPasswords := and (include "moldau.hasTls" .) (not .Values.loginSecret) }}
{{- $secret := include "moldau.loginSecret" . }}
{{- $topics := list }}
{{- if and $all.connect (not (include "moldau.awaitsRestore" .)) }}
  {{- /* A worker would make the same topics, but on the first brokers that run, whatever their zones. */}}
  {{- $config := dict "cleanup.policy" "compact" "segment.bytes" 16777216 "segment.ms" 86400000 "min.compaction.lag.ms" 600000 }}
  {{- range list "configs" "offsets" "status" }}
    {{- $topics = append $topics (dict "name" (print "moldau-connect-" .) "partitions" 1 "config" $config) }}
  {{- end }}
{{- end }}
{{- /* The users belong to the provisioning, which deletes them when no service needs them. */}}
{{- $users := include "moldau.serviceUsers" . | fromJsonArray }}
{{- range $users }}{{ $_ := set . "shared" true }}{{ end }}
{{- $declared := dict "name" "helm-setup" "config" (pick .Values.provisioning.config "default.replication.factor") "topics" $topics "users" $users }}
{{- $pod := include "moldau.applyPod" (dict "root" . "declared" $declared "env" list "args" list) | fromYaml }}
{{- $files := dict "client.properties" (include "moldau.clientProperties" .) "cluster.json" (include "moldau.declaration" $declared) }}
{{- if $makesPasswords }}
  {{- $_ := set $files "make-passwords.mts" (.Files.Get "scripts/make-passwords.mts") }}
  {{- include "moldau.merge" (dict "target" $pod "patch" (include "moldau.passwordMaker" . | fromYaml)) }}
{{- end }}
{{- $template := dict "metadata" (dict "labels" (include "moldau.podLabels" (list . "setup") | fromYaml)) "spec" $pod }}
{{- include "moldau.embedFiles" (dict "template" $template "files" $files) }}
{{- $spec := dict "backoffLimit" 20 "template" $template }}
{{- if .Values.sites }}{{ include "moldau.awaitSites" $spec }}{{ end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # A job cannot be changed or repeated, so each revision has another.
  name: "{{ $name }}-{{ list $template .Values.patches .Values.podLabels .Values.podAnnotations .Release.Revision | toJson | sha256sum | trunc 8 }}"
spec: {{ toJson $spec }}
{{- if $makesPasswords }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ quote $secret }}
  # Brokers that are held back may need it. The users outlast the release too, on its volumes.
  annotations: { helm.sh/resource-policy: keep }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ quote $name }}
rules:
  - { apiGroups: [""], resources: [secrets], resourceNames: [{{ quote $secret }}], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ quote $name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ quote $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ quote $name }}, namespace: {{ quote .Release.Namespace }} }
{{- end }}
{{- end }}
{{- end }}

{{- /* What the pod of that job needs to make the passwords. */ -}}
{{- define "moldau.passwordMaker" }}
serviceAccountName: "{{ include "moldau.name" . }}-setup"
initContainers:
  - name: passwords
    {{- include "moldau.container" . | nindent 4 }}
    command: [node, /etc/moldau/chart/make-passwords.mts, /etc/moldau/api/token, {{ quote .Release.Namespace }}, {{ include "moldau.loginSecret" . | quote }}]
    args: {{ append (include "moldau.logins" . | fromYaml | keys) "connect-keys" | sortAlpha | toJson }}
    resources: { requests: { cpu: 10m, memory: 128Mi }, limits: { memory: 512Mi } }
    env: [{ name: API_CA, value: /etc/moldau/api/ca.crt }]
    volumeMounts:
      - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
      - { name: api, mountPath: /etc/moldau/api, readOnly: true }
volumes:
  - {{ include "moldau.apiVolume" . | fromYaml | toJson }}
{{- end }}
