{{- /*
The logins that the services need, with the operations that each has on each resource. The login KEY is the user
moldau-KEY, and its password is the key KEY of one secret. A user exists while all services of `needs` are enabled.
*/ -}}
{{- define "moldau.logins" }}
console:
  needs: [console]
  {{- if include "moldau.oidc" . | fromJson }}
  rights: { _moldau-console-sessions: [create, read, write] }
  {{- end }}
gateway: { needs: [gateway], rights: { _moldau-idempotency: [create, read, write] } }
registry:
  needs: [registry]
  rights: { _schemas: [create, read, write, describe-configs], "txn:moldau-registry-_schemas": [write] }
connect:
  needs: [connect]
  rights:
    {{- range list "configs" "offsets" "status" }}
    moldau-connect-{{ . }}: [read, write, describe-configs]
    {{- end }}
    # The workers encrypt passwords from a level of metadata.version on.
    cluster: [describe]
    "group:moldau-connect": [read]
    # The groups of sinks. A reset of the offsets deletes one.
    "group:connect-*": [read, delete]
    "txn:moldau-connect/*": [write]
# Whoever configures a connector can learn this password, so it is not that of the workers.
converter: { needs: [connect, registry], rights: { _schemas: [describe, create] } }
broker: { needs: [registry], rights: { _schemas: [describe] } }
admin: { needs: [registry], rights: { _schemas: [describe, create, alter-configs] } }
metrics: { needs: [] }
{{- end }}

{{- define "moldau.loginSecret" }}{{ .Values.loginSecret | default (print (include "moldau.name" .) "-logins") }}{{ end }}

{{- /* The valueFrom of a password. Takes the root and the login. */ -}}
{{- define "moldau.password" }}
  {{- dict "secretKeyRef" (dict "name" (include "moldau.loginSecret" (first .)) "key" (last .)) | toJson }}
{{- end }}

{{- /* These logins in the form of provisioning.users, as JSON. Another site may need one that this site does not. */ -}}
{{- define "moldau.serviceUsers" }}
  {{- $all := include "moldau.platform" . | fromJson }}
  {{- $users := list }}
  {{- range $key, $login := include "moldau.logins" . | fromYaml }}
    {{- $isNeeded := and $all (include "moldau.hasTls" $) }}
    {{- range .needs }}{{ $isNeeded = and $isNeeded (hasKey $all .) }}{{ end }}
    {{- if $isNeeded }}
      {{- $acls := dig $key "acls" list $all }}
      {{- range $resource, $operations := .rights }}
        {{- range $operations }}{{ $acls = append $acls (dict "operation" . "resource" $resource) }}{{ end }}
      {{- end }}
      {{- $secret := dict "name" (include "moldau.loginSecret" $) "key" $key }}
      {{- $users = append $users (dict "name" (print "moldau-" $key) "passwordSecret" $secret "acls" (uniq $acls) "shared" (not (empty $.Values.sites))) }}
    {{- end }}
  {{- end }}
  {{- toJson $users }}
{{- end }}
