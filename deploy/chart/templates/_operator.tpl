{{- /*
The operator and its hook, whose code is in ../operator. The operator has the super user's certificate, but cannot change
what a pod runs. The hook can, so its rights last only while it runs. The role "admin" of a namespace can grant both.
*/ -}}
{{- define "moldau.operator" }}
{{- $name := include "moldau.name" . }}
{{- /* `helm upgrade --reuse-values` of an older release has no value. */}}
{{- $own := .Values.operator | default dict }}
{{- $nodes := list (print $name "-controller") (print $name "-broker") | toJson }}
{{- $hook := dict "helm.sh/hook" "pre-upgrade,pre-rollback" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- range $part, $annotations := dict "operator" dict "prepare" (merge (dict "helm.sh/hook-weight" "-1") $hook) }}
{{- $metadata := dict "name" (print $name "-" $part) }}
{{- with $annotations }}{{ $_ := set $metadata "annotations" . }}{{ end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{ toJson $metadata }}
{{- if dig "createRoles" true $own }}
{{- $rights := merge (dict "labels" (dict "app.kubernetes.io/component" "rights")) $metadata }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ toJson $rights }}
rules:
  - { apiGroups: [""], resources: [configmaps], resourceNames: ["{{ $name }}-status"], verbs: [get, patch] }
  {{- if eq $part "operator" }}
  - { apiGroups: [""], resources: [pods], verbs: [list, delete] }
  - { apiGroups: [""], resources: [events], verbs: [create] }
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: {{ $nodes }}, verbs: [get] }
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: {{ $nodes }}, verbs: [patch] }
  - { apiGroups: [apps], resources: [controllerrevisions], verbs: [list] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], resourceNames: {{ $nodes }}, verbs: [get, patch] }
  {{- else }}
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [list, patch] }
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: {{ $nodes }}, verbs: [get, patch, delete] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [create] }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ toJson $rights }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ quote $metadata.name }} }
subjects:
  - { kind: ServiceAccount, name: {{ quote $metadata.name }}, namespace: {{ quote $.Release.Namespace }} }
{{- end }}
{{- if and $.Values.networkPolicy.enabled $.Values.networkPolicy.restrictEgress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{ toJson $metadata }}
spec:
  podSelector:
    matchLabels: {{ include "moldau.releaseLabels" $ | nindent 6 }}
    # The hook of a change that lifts the restriction brings no policy, but still runs under it.
    matchExpressions: [{ key: app.kubernetes.io/component, operator: In, values: {{ list $part "prepare" | uniq | toJson }} }]
  policyTypes: [Egress]
  egress: {{ $own.apiEgress | default (fromYamlArray "[{ ports: [{ port: 443 }, { port: 6443 }] }]") | toJson }}
{{- end }}
{{- end }}
---
# The operator and the hook write its data.
apiVersion: v1
kind: ConfigMap
metadata:
  name: "{{ $name }}-status"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "{{ $name }}-operator"
data:
  client.properties: {{ include "moldau.clientProperties" . | toJson }}
  {{- range list "main" "round" "decide" "rollout" "brokers" "voters" "sites" "addresses" "view" "resources" "kubernetes" "cluster" "metrics" }}
  {{ . }}.mts: {{ $.Files.Get (printf "operator/%s.mts" .) | toJson }}
  {{- end }}
{{- $template := include "moldau.operatorPod" (list . "operator" "main") | fromYaml }}
{{- include "moldau.merge" (dict "target" $template.spec "patch" (include "moldau.operatorProcess" . | fromYaml)) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ $name }}-operator"
spec:
  replicas: 1
  revisionHistoryLimit: 2
  # The new pod is ready when all nodes are replaced, which has no deadline. Until then the old pod works too.
  progressDeadlineSeconds: 2147483647
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  selector:
    matchLabels: {{ toJson $template.metadata.labels }}
  template: {{ toJson $template }}
{{- $template = include "moldau.operatorPod" (list . "prepare" "prepare") | fromYaml }}
{{- $_ := set $template.spec "restartPolicy" "Never" }}
{{- $files := dict }}
{{- range list "prepare" "hook" "preparation" "view" "resources" "kubernetes" }}
  {{- $_ := set $files (print . ".mts") ($.Files.Get (printf "operator/%s.mts" .)) }}
{{- end }}
{{- include "moldau.embedFiles" (dict "template" $template "files" $files) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: "{{ $name }}-prepare"
  annotations: {{ merge (dict "helm.sh/hook-output-log-policy" "hook-succeeded,hook-failed") $hook | toJson }}
spec:
  # Only a pod that was evicted is repeated: after a failure, a later attempt could overrule a newer change.
  backoffLimit: 0
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
  activeDeadlineSeconds: 604800
  ttlSecondsAfterFinished: 600
  template: {{ toJson $template }}
{{- end }}

{{- /* The template of both pods. Takes the root, the component and its program. */ -}}
{{- define "moldau.operatorPod" }}
{{- $root := first . }}
{{- $name := include "moldau.name" $root }}
{{- $own := $root.Values.operator | default dict }}
{{- $tolerations := $own.tolerations | default $root.Values.controllers.tolerations }}
{{- /* By default a pod stays on a dead machine for 300 s. */}}
{{- range list "not-ready" "unreachable" }}
  {{- $tolerations = append $tolerations (dict "key" (print "node.kubernetes.io/" .) "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 15) }}
{{- end }}
metadata:
  labels: {{ include "moldau.podLabels" (initial .) | nindent 4 }}
spec:
  {{- include "moldau.pod" $root | nindent 2 }}
  serviceAccountName: "{{ $name }}-{{ index . 1 }}"
  terminationGracePeriodSeconds: 5
  tolerations: {{ toJson $tolerations }}
  {{- with $own.nodeSelector | default $root.Values.controllers.nodeSelector }}
  nodeSelector: {{ toJson . }}
  {{- end }}
  {{- with $own.priorityClassName }}
  priorityClassName: {{ quote . }}
  {{- end }}
  containers:
    - name: moldau
      {{- include "moldau.container" $root | nindent 6 }}
      command: [node, /etc/moldau/chart/{{ last . }}.mts]
      resources: {{ $own.resources | default (fromYaml "{ requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 512Mi } }") | toJson }}
      env:
        - { name: NAME, value: {{ quote $name }} }
        - { name: NAMESPACE, value: {{ quote $root.Release.Namespace }} }
        - { name: RELEASE, value: {{ quote $root.Release.Name }} }
      volumeMounts:
        - { name: chart, mountPath: /etc/moldau/chart, readOnly: true }
        - { name: api, mountPath: /etc/moldau/api, readOnly: true }
  volumes:
    - { name: chart, configMap: { name: "{{ $name }}-operator" } }
    - {{ include "moldau.apiVolume" $root | fromYaml | toJson }}
{{- end }}

{{- /* What the pod of the operator has beyond that. */ -}}
{{- define "moldau.operatorProcess" }}
{{- $hasTls := include "moldau.hasTls" . }}
containers:
  - name: moldau
    ports: [{ name: metrics, containerPort: 19644 }]
    startupProbe: { httpGet: { path: /livez, port: metrics, scheme: HTTP }, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 150 }
    livenessProbe: { httpGet: { path: /livez, port: metrics, scheme: HTTP }, timeoutSeconds: 5, failureThreshold: 6 }
    readinessProbe: { httpGet: { path: /readyz, port: metrics, scheme: HTTP }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 1 }
    env:
      - {{ include "moldau.outageBootstrap" . }}
      {{- if $hasTls }}
      - { name: CERTIFICATES, value: /etc/moldau/tls }
      {{- end }}
    volumeMounts:
      - { name: tmp, mountPath: /tmp }
      {{- if $hasTls }}
      - { name: tls, mountPath: /etc/moldau/tls, readOnly: true }
      {{- end }}
volumes:
  - { name: tmp, emptyDir: {} }
  {{- if $hasTls }}
  - {{ include "moldau.tlsVolume" (list . "admin") | fromYaml | toJson }}
  {{- end }}
{{- end }}

{{- /* Tells the operator and the hook what the rendering declares. Takes the root and all resources, after the patches. */ -}}
{{- define "moldau.declareToOperator" }}
  {{- $root := first . }}
  {{- $name := include "moldau.name" $root }}
  {{- $all := dict }}
  {{- range last . }}{{ $_ := set $all (print .kind (trimPrefix $name .metadata.name)) . }}{{ end }}
  {{- $roles := dict }}
  {{- $templates := list }}
  {{- range $role := list "controller" "broker" }}
    {{- $own := get $root.Values (print $role "s") }}
    {{- $spec := (get $all (print "StatefulSet-" $role)).spec }}
    {{- $templates = append $templates $spec.template }}
    {{- $_ := set $roles $role (dict
      "replicas" (dig "replicas" $own.replicas $spec | int)
      "shards" ($own.shards | default 1 | int)
      "updatePartition" (dig "updateStrategy" "rollingUpdate" "partition" $own.updatePartition $spec | int)
      "confirmScaleIn" (int $own.confirmScaleIn)
      "zonesMin" (int $root.Values.zones.minimum)
      "moveRate" ($root.Values.provisioning.moveRate | default "" | toString)
    ) }}
    {{- range $field, $value := include "moldau.declaredPlace" $root | fromJson }}{{ $_ := set (get $roles $role) $field $value }}{{ end }}
  {{- end }}
  {{- $checksum := list $roles $templates | toJson | sha256sum | trunc 16 }}
  {{- range $role, $declared := $roles }}
    {{- $nodes := get $all (print "StatefulSet-" $role) }}
    {{- include "moldau.declare" (list $nodes (set $declared "checksum" $checksum)) }}
    {{- $sizes := dict }}
    {{- range $nodes.spec.volumeClaimTemplates }}{{ $_ := set $sizes .metadata.name (toString .spec.resources.requests.storage) }}{{ end }}
    {{- $_ := set (set $declared "sizes" $sizes) "isOnDelete" (eq (dig "updateStrategy" "type" "" $nodes.spec) "OnDelete") }}
    {{- /* Only the operator sets the limit of a budget. Without one, Kubernetes allows no eviction. */}}
    {{- with get $all (print "PodDisruptionBudget-" $role) }}
      {{- include "moldau.declare" (list . (pick .spec "maxUnavailable" "minAvailable")) }}
      {{- $_ := set . "spec" (omit .spec "maxUnavailable" "minAvailable") }}
    {{- end }}
  {{- end }}
  {{- range $resource, $variable := dict "Deployment-operator" (dict "name" "CHECKSUM" "value" $checksum) "Job-prepare" (dict "name" "WANTED" "value" (toJson $roles)) }}
    {{- $container := first (get $all $resource).spec.template.spec.containers }}
    {{- $_ := set $container "env" (append $container.env $variable) }}
  {{- end }}
  {{- /* `kubectl apply` takes a hook for an ordinary job, which cannot be changed. */}}
  {{- with get $all "Job-prepare" }}{{ $_ := set .metadata "name" (print .metadata.name "-" (toJson .spec | sha256sum | trunc 8)) }}{{ end }}
{{- end }}

{{- /* Takes a resource and what the operator is to read in it. */ -}}
{{- define "moldau.declare" }}
  {{- $metadata := (first .).metadata }}
  {{- $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) "operator.moldau/declared" (toJson (last .))) }}
{{- end }}
