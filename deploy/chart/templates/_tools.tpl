{{- /* The pods that run the command line as the super user: the admin pod, the provisioning job and the test. */ -}}
{{- define "moldau.tools" }}
{{- $name := include "moldau.name" . }}
{{- $provisioning := include "moldau.provisioning" . | fromJson }}
{{- $access := list }}
{{- range list "registry" "connect" }}
  {{- $access = concat $access (include "moldau.serviceAccess" (dict "root" $ "service" . "login" "admin") | fromYamlArray) }}
{{- end }}
{{- $brokers := include "moldau.total" (list . "brokers") | int }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "{{ $name }}-tools"
data:
  client.properties: {{ include "moldau.clientProperties" . | toJson }}
  cluster.json: {{ include "moldau.declaration" $provisioning | toJson }}
  test.sh: {{ .Files.Get "scripts/test.sh" | toJson }}
{{- if .Values.adminPod }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ $name }}-admin"
spec:
  replicas: 1
  selector:
    matchLabels: {{ include "moldau.podLabels" (list . "admin") | nindent 6 }}
  template:
    metadata:
      labels: {{ include "moldau.podLabels" (list . "admin") | nindent 8 }}
    spec:
      {{- $env := append $access (include "moldau.outageBootstrap" . | fromYaml) }}
      {{- $env = append $env (dict "name" "MOLDAU_COMMAND_CONFIG" "value" "/etc/moldau/chart/client.properties") }}
      {{- /* It only waits. The image need not have sleep. */}}
      {{- include "moldau.toolPod" (dict "root" . "command" (list "node" "--eval" "setInterval(() => {}, 1e9)") "env" $env "mirrors" .Values.mirrors) | nindent 6 }}
      terminationGracePeriodSeconds: 1
{{- end }}
{{- /* Without values there is still a job if the last revision had users, because it must delete them. */}}
{{- $applied := lookup "v1" "ConfigMap" .Release.Namespace (print $name "-tools") | dig "data" "cluster.json" "{}" | fromJson }}
{{- if and (or $provisioning $applied.users) (include "moldau.provisions" .) (not (include "moldau.awaitsRestore" .)) }}
{{- $args := list }}
{{- with .Values.provisioning.moveRate }}{{ $args = list "--rate" . }}{{ end }}
{{- $labels := include "moldau.podLabels" (list . "provision") | fromYaml }}
{{- $pod := include "moldau.applyPod" (dict "root" . "declared" $provisioning "args" $args "env" $access) | fromYaml }}
{{- $template := dict "metadata" (dict "labels" $labels) "spec" $pod }}
---
apiVersion: batch/v1
kind: Job
{{- if and .Values.sites .Release.IsInstall }}
{{- /* A hook would fail the install of this site unless all others followed within its timeout. */}}
{{- $spec := dict "template" $template }}
{{- include "moldau.awaitSites" $spec }}
metadata:
  name: "{{ $name }}-provision-{{ list $template $provisioning .Values.patches .Values.podLabels .Values.podAnnotations | toJson | sha256sum | trunc 8 }}"
  labels: {{ toJson $labels }}
spec: {{ toJson $spec }}
{{- else }}
metadata:
  name: "{{ $name }}-provision"
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    # An uninstall deletes no hook. So helm prints the log, and keeps only a job that has failed.
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  ttlSecondsAfterFinished: 86400
  # With exit code 2 the values are wrong, and another attempt cannot help. But a worker of the last revision may have
  # rejected a connector whose plugin or secret it lacks.
  {{- if not (and .Release.IsUpgrade $provisioning.connectors) }}
  podFailurePolicy:
    rules:
      - { action: FailJob, onExitCodes: { operator: In, values: [2] } }
  {{- end }}
  template: {{ toJson $template }}
{{- end }}
{{- end }}
{{- $command := list "sh" "/etc/moldau/chart/test.sh" "/etc/moldau/chart/client.properties" (include "moldau.brokerCount" $) (min 3 $brokers | toString) }}
---
apiVersion: v1
kind: Pod
metadata:
  name: "{{ $name }}-test"
  labels: {{ include "moldau.podLabels" (list . "test") | nindent 4 }}
  annotations:
    helm.sh/hook: test
    # An earlier helm would delete the pod before --logs has read it.
    helm.sh/hook-delete-policy: before-hook-creation{{ if semverCompare ">=4.2.0-0" .Capabilities.HelmVersion.Version }},hook-succeeded{{ end }}
spec:
  {{- include "moldau.toolPod" (dict "root" . "command" $command "env" (include "moldau.testEnv" . | fromYamlArray | concat $access)) | nindent 2 }}
  restartPolicy: Never
  activeDeadlineSeconds: 240
{{- end }}

{{- /* The spec of such a pod. Takes .root, .env, .mirrors whose sources it reads, and further fields of its container. */ -}}
{{- define "moldau.toolPod" -}}
{{- $hasTls := include "moldau.hasTls" .root -}}
{{ include "moldau.pod" .root }}
containers:
  - name: moldau
    {{- include "moldau.container" .root | nindent 4 }}
    {{- omit . "root" "env" "mirrors" "resources" | toYaml | nindent 4 }}
    resources: {{ .resources | default (fromYaml "{ requests: { cpu: 10m, memory: 128Mi }, limits: { memory: 512Mi } }") | toJson }}
    env:
      - { name: MOLDAU_BOOTSTRAP_SERVER, value: {{ include "moldau.bootstrap" .root | quote }} }
      {{- range .env }}
      - {{ toJson . }}
      {{- end }}
    volumeMounts:
      - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
      - { name: tmp, mountPath: /tmp }
      {{- if $hasTls }}
      - { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
      {{- end }}
      {{- range .mirrors }}
      {{- if .sourceSecret }}
      - { name: "source-{{ .name }}", mountPath: "/etc/moldau/sources/{{ .name }}", readOnly: true }
      {{- end }}
      {{- end }}
volumes:
  - { name: chart, configMap: { name: "{{ include "moldau.name" .root }}-tools" } }
  - { name: tmp, emptyDir: {} }
  {{- if $hasTls }}
  - {{ include "moldau.tlsVolume" (list .root "admin") | fromYaml | toJson }}
  {{- end }}
  {{- range .mirrors }}
  {{- if .sourceSecret }}
  - { name: "source-{{ .name }}", secret: { secretName: {{ quote .sourceSecret }}, defaultMode: 0440 } }
  {{- end }}
  {{- end }}
{{- end }}

{{- /* The variable of pods that must connect in an outage. The service leads only to brokers that are ready. */ -}}
{{- define "moldau.outageBootstrap" }}
  {{- $brokers := print (include "moldau.name" .) "-broker" }}
  {{- $addresses := list (include "moldau.bootstrap" .) }}
  {{- if int .Values.brokers.replicas }}
    {{- $addresses = append $addresses (printf "%s-0.%s.%s:19100" $brokers $brokers (include "moldau.domain" .)) }}
  {{- else }}
    {{- range include "moldau.sites" . | fromJsonArray }}
      {{- if .brokers }}{{ $addresses = append $addresses (include "moldau.grpcAddress" (list . "broker" 0)) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- dict "name" "MOLDAU_BOOTSTRAP_SERVER" "value" (join "," $addresses) | toJson }}
{{- end }}

{{- define "moldau.clientProperties" }}
{{- if include "moldau.hasTls" . -}}
security.protocol=SSL
ssl.keystore.location=/etc/moldau/tls/tls.crt
ssl.key.location=/etc/moldau/tls/tls.key
ssl.truststore.location=/etc/moldau/tls/ca.crt
{{ else -}}
security.protocol=PLAINTEXT
{{ end }}
{{- end }}

{{- define "moldau.testEnv" }}
- { name: POD_UID, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
{{- with include "moldau.platform" . | fromJson }}
- { name: METRICS_URLS, value: "{{ range . }}{{ .url }}/metrics {{ end }}" }
{{- if include "moldau.hasTls" $ }}
- { name: PASSWORD_METRICS, valueFrom: {{ include "moldau.password" (list $ "metrics") }} }
- { name: METRICS_CA, value: /etc/moldau/tls/ca.crt }
{{- end }}
{{- end }}
{{- end }}
