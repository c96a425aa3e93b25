{{- /* Lets the init container of a node read the labels of its machine. */ -}}
{{- define "moldau.zoneAccess" }}
{{- if eq .Values.zones.from "node" }}
{{- $name := printf "%s:%s:zones" .Release.Namespace (include "moldau.name" .) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ quote $name }}
rules:
  - { apiGroups: [""], resources: [nodes], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ quote $name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $name }} }
subjects:
  {{- range list "broker" "controller" }}
  - { kind: ServiceAccount, name: "{{ include "moldau.name" $ }}-{{ . }}", namespace: {{ quote $.Release.Namespace }} }
  {{- end }}
{{- end }}
{{- end }}
