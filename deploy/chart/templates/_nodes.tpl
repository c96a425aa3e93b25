{{- /* For each role: its settings and scripts, its StatefulSet, and its disruption budget. */ -}}
{{- define "moldau.nodes" }}
{{- $hasTls := include "moldau.hasTls" . }}
{{- $scheme := ternary "HTTP" "HTTPS" (empty $hasTls) }}
{{- $site := include "moldau.site" . | fromJson }}
{{- $zones := .Values.zones }}
{{- range $role := list "controller" "broker" }}
{{- $name := printf "%s-%s" (include "moldau.name" $) $role }}
{{- $own := get $.Values (print $role "s") }}
{{- $labels := include "moldau.podLabels" (list $ $role) | fromYaml | toJson }}
{{- $properties := include "moldau.properties" (list $ $role) }}
{{- $isBroker := eq $role "broker" }}
{{- $asksApi := eq $zones.from "node" }}
{{- $bucket := and $isBroker $.Values.objectStorage | default dict }}
{{- $extraCa := and $isBroker (or $bucket.caSecret (include "moldau.oidc" $ | fromJson).caSecret) }}
{{- $externalSecret := and $isBroker $.Values.external.tlsSecret }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote $name }}
data:
  node.properties: {{ toJson $properties }}
  {{- range list "configure-node.mts" "may-stop.mts" "watch-release.mts" }}
  {{ . }}: {{ $.Files.Get (print "scripts/" .) | toJson }}
  {{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $name }}
  {{- with $bucket.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
spec:
  serviceName: {{ quote $name }}
  replicas: {{ int $own.replicas }}
  # No controller is ready without the others. With OrderedReady, the loss of pod 0 would also keep all others down.
  podManagementPolicy: Parallel
  updateStrategy:
    {{- if not (int $own.updatePartition) }}
    # The operator replaces the pods.
    type: OnDelete
    {{- else }}
    # Only this strategy gives a deleted pod its old template again. The hook asks the operator before it replaces any.
    type: RollingUpdate
    rollingUpdate: { partition: {{ int $own.updatePartition }} }
    {{- end }}
  minReadySeconds: 5
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations:
        kubectl.kubernetes.io/default-container: moldau
        {{- with $bucket.serviceAccountAnnotations }}
        # A pod gets the role of its account only when it is created.
        checksum/service-account: {{ toJson . | sha256sum | quote }}
        {{- end }}
    spec:
      {{- include "moldau.pod" $ | nindent 6 }}
      serviceAccountName: {{ quote $name }}
      # The wait, 10 s for its last response, 30 s of controlled.shutdown.timeout.ms, and a margin.
      terminationGracePeriodSeconds: {{ add (int $.Values.stopWaitSeconds) 45 }}
      {{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
      {{- with get $own $field }}
      {{ $field }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- include "moldau.apart" (list $ $labels) | nindent 6 }}
      topologySpreadConstraints:
        - topologyKey: {{ quote $zones.label }}
          maxSkew: 1
          labelSelector: { matchLabels: {{ $labels }} }
          {{- if $zones.minimum }}
          whenUnsatisfiable: DoNotSchedule
          minDomains: {{ int $zones.minimum }}
          {{- else }}
          whenUnsatisfiable: ScheduleAnyway
          {{- end }}
      initContainers:
        - name: configure
          {{- include "moldau.container" $ | nindent 10 }}
          command: [node, /etc/moldau/chart/configure-node.mts, /etc/moldau/chart/node.properties, /etc/moldau/pod/node.properties]
          resources: {{ toJson $own.resources }}
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: FIRST_NODE_ID, value: {{ include "moldau.firstId" (list $site $role) | quote }} }
            - { name: ADVERTISED_LISTENERS, value: {{ include "moldau.advertisedListeners" (list $ $role) | quote }} }
            - { name: IS_BROKER, value: {{ quote $isBroker }} }
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: ZONE_LABEL, value: {{ quote $zones.label }} }
            - { name: IS_ZONE_REQUIRED, value: {{ not (empty $zones.minimum) | quote }} }
            {{- if $site.name }}
            - { name: POD_ZONE, value: {{ quote $site.name }} }
            # Machines of two sites may have the same name.
            - { name: NODE_NAME, value: "$(NODE_NAME).{{ $site.name }}" }
            {{- else if $asksApi }}
            - { name: API_CREDENTIALS, value: /etc/moldau/api }
            {{- else }}
            - { name: POD_ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
            {{- end }}
            {{- if and $isBroker (eq $.Values.external.type "NodePort") }}
            - { name: HOST_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            - { name: FIRST_NODE_PORT, value: {{ add1 (int $.Values.external.port) | quote }} }
            {{- end }}
          volumeMounts:
            - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
            - { name: pod, mountPath: /etc/moldau/pod }
            {{- if $asksApi }}
            - { name: api, mountPath: /etc/moldau/api, readOnly: true }
            {{- end }}
      containers:
        - name: moldau
          {{- include "moldau.container" $ | nindent 10 }}
          args: [server, --config, /etc/moldau/pod/node.properties]
          resources: {{ toJson $own.resources }}
          env:
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - name: RELEASE_SERVICES
              value: "{{ include "moldau.bootstrapHost" $ }},{{ include "moldau.name" $ }}-controller.{{ include "moldau.domain" $ }}"
            # A share of the memory limit for each shard. Records are in buffers, which are outside of the heap.
            - { name: NODE_OPTIONS, value: --max-old-space-size-percentage={{ div 50 (ternary (include "moldau.shards" $) 1 $isBroker) }} }
            {{- if and $isBroker $hasTls (include "moldau.brokersRegistry" $) }}
            - { name: PASSWORD_BROKER, valueFrom: {{ include "moldau.password" (list $ "broker") }} }
            - { name: MOLDAU_CONFLUENT_BASIC_AUTH_USER_INFO, value: "moldau-broker:$(PASSWORD_BROKER)" }
            {{- end }}
            {{- if $extraCa }}
            - { name: NODE_EXTRA_CA_CERTS, value: /etc/moldau/oidc-ca/ca.crt }
            {{- end }}
            {{- with $bucket }}
            {{- include "moldau.storageEnv" . | nindent 12 }}
            {{- end }}
            {{- range $own.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: admin, containerPort: 19644 }
            {{- if $isBroker }}
            {{- range include "moldau.shardPorts" $ | fromYamlArray }}
            - { name: grpc{{ .suffix }}, containerPort: {{ add 19100 .offset }} }
            - { name: kafka{{ .suffix }}, containerPort: {{ add 9092 .offset }} }
            {{- if include "moldau.hasExternal" $ }}
            - { name: external{{ .suffix }}, containerPort: {{ add 9094 .offset }} }
            {{- end }}
            {{- end }}
            {{- else }}
            - { name: controller, containerPort: 19090 }
            {{- end }}
          # Only readiness depends on other nodes. A restart would not help while they are missing, and would end a recovery.
          startupProbe:
            httpGet: { path: /livez, port: admin, scheme: {{ $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /livez, port: admin, scheme: {{ $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            # A blocked node cannot answer its preStop hook.
            terminationGracePeriodSeconds: 15
          readinessProbe:
            httpGet: { path: "/readyz?in-sync", port: admin, scheme: {{ $scheme }} }
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            preStop:
              exec:
                command:
                  - node
                  - --import=/etc/moldau/chart/watch-release.mts
                  - /etc/moldau/chart/may-stop.mts
                  - "19644"
                  - {{ int $.Values.stopWaitSeconds | quote }}
                  {{- if $hasTls }}
                  - /etc/moldau/tls
                  {{- end }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/moldau }
            - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
            - { name: pod, mountPath: /etc/moldau/pod, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if $hasTls }}
            # Without subPath, which would keep a renewed certificate from the node.
            - { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
            {{- end }}
            {{- if $externalSecret }}
            - { name: external-tls, mountPath: /etc/moldau/external-tls, readOnly: true }
            {{- end }}
            {{- if $extraCa }}
            - { name: oidc-ca, mountPath: /etc/moldau/oidc-ca, readOnly: true }
            {{- end }}
      volumes:
        {{- with $extraCa }}
        - {{ include "moldau.oidcVolume" . }}
        {{- end }}
        - { name: chart, configMap: { name: {{ quote $name }} } }
        - { name: pod, emptyDir: {} }
        - { name: tmp, emptyDir: {} }
        {{- if $hasTls }}
        - {{ include "moldau.tlsVolume" (list $ "nodes") | fromYaml | toJson }}
        {{- end }}
        {{- with $externalSecret }}
        - { name: external-tls, secret: { secretName: {{ quote . }}, defaultMode: 0440 } }
        {{- end }}
        {{- if $asksApi }}
        - {{ include "moldau.apiVolume" $ | fromYaml | toJson }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ quote $own.storage.size }} } }
        {{- with $own.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
{{- /* A budget for the only pod of the cluster would protect nothing, or block the drain of its machine for ever. */}}
{{- if and (int $own.replicas) (gt (include "moldau.total" (list $ (print $role "s")) | int) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote $name }}
spec:
  maxUnavailable: {{ ternary 1 ($own.maxUnavailable | default (include "moldau.spareControllers" $) | int) $isBroker }}
  # In an outage, the pod with the last copy or vote is not ready.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels: {{ $labels }}
{{- end }}
{{- end }}
{{- end }}
