{{- /* For each of console, registry, gateway and Connect: its files, its Deployment, and its disruption budget. */ -}}
{{- define "moldau.platformPods" }}
{{- $hasTls := include "moldau.hasTls" . }}
{{- $all := include "moldau.platform" . | fromJson }}
{{- $bootstrap := dict "name" "MOLDAU_BOOTSTRAP_SERVER" "value" (include "moldau.bootstrap" .) | toJson }}
{{- range $service, $own := $all }}
{{- $labels := include "moldau.podLabels" (list $ $service) | fromYaml | toJson }}
{{- $isConnect := eq $service "connect" }}
{{- $callers := ternary (list "admin" "console" "metrics") list $isConnect }}
{{- $oidcCa := dig "oidc" "caSecret" "" $own }}
{{- $probe := printf "port: %s, scheme: %s" .scheme (upper .scheme) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote .name }}
data:
  configure-service.mts: {{ $.Files.Get "scripts/configure-service.mts" | toJson }}
  client.properties: |
    {{- if $hasTls }}
    security.protocol=SASL_SSL
    ssl.truststore.location=/etc/moldau/tls/ca.crt
    sasl.mechanism=SCRAM-SHA-512
    sasl.username=moldau-{{ $service }}
    sasl.password={PASSWORD_{{ upper $service }}}
    {{- else }}
    security.protocol=PLAINTEXT
    {{- end }}
  {{- if and $hasTls $isConnect }}
  users.properties: |
    {{- range $callers }}
    moldau-{{ . }}={PASSWORD_{{ upper . }}}
    {{- end }}
    {{- range $index, $user := .users }}
    {{ .name }}={PASSWORD_{{ $index }}}
    {{- end }}
  {{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote .name }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ quote .name }}
spec:
  replicas: {{ int .replicas }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        kubectl.kubernetes.io/default-container: moldau
    spec:
      {{- include "moldau.pod" $ | nindent 6 }}
      serviceAccountName: {{ quote .name }}
      # The pause before the stop, 10 s for requests or tasks, and time to leave groups.
      terminationGracePeriodSeconds: 45
      {{- range $field, $value := pick . "nodeSelector" "tolerations" "priorityClassName" }}
      {{ $field }}: {{ toJson $value }}
      {{- end }}
      topologySpreadConstraints:
        {{- range list $.Values.zones.label "kubernetes.io/hostname" | uniq }}
        - { topologyKey: {{ quote . }}, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: {{ $labels }} } }
        {{- end }}
      initContainers:
        - name: configure
          {{- include "moldau.container" $ | nindent 10 }}
          command: [tini, -g, --, node, /etc/moldau/chart/configure-service.mts, /etc/moldau/chart, /etc/moldau/pod]
          args: {{ ternary "[topic, describe, moldau-connect-status]" "[topic, list]" $isConnect }}
          resources: {{ toJson .resources }}
          env:
            - {{ $bootstrap }}
            {{- if $hasTls }}
            {{- range append $callers $service }}
            - { name: PASSWORD_{{ upper . }}, valueFrom: {{ include "moldau.password" (list $ .) }} }
            {{- end }}
            {{- range $index, $user := .users }}
            - { name: PASSWORD_{{ $index }}, valueFrom: { secretKeyRef: {{ toJson .passwordSecret }} } }
            {{- end }}
            {{- end }}
          volumeMounts:
            - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
            - { name: pod, mountPath: /etc/moldau/pod }
            {{- if $hasTls }}
            - { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
            {{- end }}
      containers:
        - name: moldau
          {{- include "moldau.container" $ | nindent 10 }}
          args: {{ include "moldau.serviceArgs" (list $ $service) | nindent 12 }}
          resources: {{ toJson .resources }}
          env:
            - {{ $bootstrap }}
            {{- if eq $service "console" }}
            {{- include "moldau.serviceAccess" (dict "root" $ "service" "connect" "login" "console") | nindent 12 }}
            {{- end }}
            {{- with .oidc }}
            - { name: MOLDAU_OIDC_SECRET, valueFrom: { secretKeyRef: { name: {{ quote .secret }}, key: clientSecret, optional: true } } }
            - { name: MOLDAU_OIDC_SESSION_KEY, valueFrom: { secretKeyRef: { name: {{ quote .secret }}, key: sessionKey } } }
            {{- end }}
            {{- if and $isConnect $hasTls }}
            {{- /* A secret of the operator's own may lack the key. The workers then accept only references to secrets. */}}
            - name: MOLDAU_CONNECT_SECRET_KEYS
              valueFrom: { secretKeyRef: { name: {{ include "moldau.loginSecret" $ | quote }}, key: connect-keys, optional: {{ not (empty $.Values.loginSecret) }} } }
            {{- end }}
            {{- if and $isConnect $hasTls $all.registry }}
            - { name: PASSWORD_CONVERTER, valueFrom: {{ include "moldau.password" (list $ "converter") }} }
            - { name: REGISTRY_LOGIN, value: "moldau-converter:$(PASSWORD_CONVERTER)" }
            {{- range $kind, $_ := include "moldau.authorities" (list $ $service) | fromJson }}
            - { name: REGISTRY_CA, valueFrom: { {{ $kind }}KeyRef: {{ toJson . }} } }
            {{- end }}
            {{- end }}
            {{- range .env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: {{ .scheme }}, containerPort: {{ .port }} }
          startupProbe: { httpGet: { path: /livez, {{ $probe }} }, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 300 }
          livenessProbe: { httpGet: { path: /livez, {{ $probe }} }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: {{ .readyPath }}, {{ $probe }} }, periodSeconds: 5, timeoutSeconds: 5 }
          lifecycle:
            # Proxies send requests until they have learned that the pod ends.
            preStop: { sleep: { seconds: 5 } }
          volumeMounts:
            - { name: pod, mountPath: /etc/moldau/pod, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $hasTls }}
            - { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
            {{- end }}
            {{- range $index, $secret := .secrets }}
            - { name: secret-{{ $index }}, mountPath: "/etc/moldau/secrets/{{ $secret }}", readOnly: true }
            {{- end }}
            {{- range .volumes }}
            # Below /opt/moldau, a plugin finds @moldau/connect.
            - { name: "own-{{ .name }}", mountPath: "/opt/moldau/volumes/{{ .name }}" }
            {{- end }}
            {{- if $oidcCa }}
            - { name: oidc-ca, mountPath: /etc/moldau/oidc-ca, readOnly: true }
            {{- end }}
      volumes:
        {{- with $oidcCa }}
        - {{ include "moldau.oidcVolume" . }}
        {{- end }}
        - { name: chart, configMap: { name: {{ quote .name }} } }
        - { name: pod, emptyDir: { medium: Memory } }
        - { name: tmp, emptyDir: {} }
        {{- if $hasTls }}
        - {{ include "moldau.tlsVolume" (list $ $service) | fromYaml | toJson }}
        {{- end }}
        {{- range $index, $secret := .secrets }}
        - { name: secret-{{ $index }}, secret: { secretName: {{ quote $secret }}, defaultMode: 0440 } }
        {{- end }}
        {{- range .volumes }}
        - {{ set . "name" (print "own-" .name) | toJson }}
        {{- end }}
{{- if gt (int .replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote .name }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ $labels }}
{{- end }}
{{- end }}
{{- end }}
