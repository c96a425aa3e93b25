{{- /* The values of console.oidc as JSON. They are empty without single sign-on. */ -}}
{{- define "moldau.oidc" }}{{ include "moldau.platform" . | fromJson | dig "console" "oidc" dict | toJson }}{{ end }}

{{- /* The console's arguments, as a list in JSON. Takes these values. */ -}}
{{- define "moldau.oidcArgs" }}
  {{- $args := list }}
  {{- range $flag, $value := dict "issuer" .issuer "client-id" .clientId "scope" .scope "token" .token "user-claim" .userClaim }}
    {{- if $value }}{{ $args = append $args (printf "--oidc-%s=%s" $flag $value) }}{{ end }}
  {{- end }}
  {{- range $name, $value := .parameters }}{{ $args = append $args (printf "--oidc-param=%s=%s" $name $value) }}{{ end }}
  {{- if .caSecret }}{{ $args = append $args "--oidc-ca=/etc/moldau/oidc-ca/ca.crt" }}{{ end }}
  {{- if .only }}{{ $args = append $args "--oidc-only" }}{{ end }}
  {{- toJson $args }}
{{- end }}

{{- /* The brokers' settings, as YAML. Only the listener that the services use takes tokens. Takes the root. */ -}}
{{- define "moldau.oidcSettings" }}
{{- $given := merge dict .Values.brokers.settings .Values.settings }}
{{- $mechanisms := get $given "sasl.enabled.mechanisms" | default "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512" | nospace | splitList "," }}
{{- with include "moldau.oidc" . | fromJson }}
{{- if .jwksUrl }}
listener.name.grpc.sasl.enabled.mechanisms: {{ append $mechanisms "OAUTHBEARER" | uniq | join "," | quote }}
sasl.oauthbearer.jwks.endpoint.url: {{ quote .jwksUrl }}
sasl.oauthbearer.expected.issuer: {{ quote .issuer }}
sasl.oauthbearer.expected.audience: {{ .audience | default .clientId | quote }}
sasl.oauthbearer.sub.claim.name: {{ .userClaim | default "sub" | quote }}
{{- $rules := list }}
{{- range $name, $values := .requiredClaims }}{{ $rules = append $rules (printf "%s=%s" $name (join "|" $values)) }}{{ end }}
{{- with $rules }}
sasl.oauthbearer.required.claims: {{ join "," . | quote }}
{{- end }}
{{- with .groupsClaim }}
sasl.oauthbearer.groups.claim.name: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The warnings about the most common mistakes. The log of a broker has these and more. Takes the root. */ -}}
{{- define "moldau.oidcWarnings" }}
{{- $all := merge dict .Values.brokers.settings .Values.settings (include "moldau.oidcSettings" . | fromYaml) }}
{{- $required := get $all "sasl.oauthbearer.required.claims" | toString | nospace }}
{{- $user := get $all "sasl.oauthbearer.sub.claim.name" | toString }}
{{- range get $all "sasl.oauthbearer.expected.audience" | toString | nospace | splitList "," }}
{{- if has . (list "account" "api://default" "00000003-0000-0000-c000-000000000000" "https://graph.microsoft.com") }}
WARNING: Tokens of other applications have the audience {{ . }} too. Give the cluster its own: see docs/guide/single-sign-on.md.
{{- end }}
{{- end }}
{{- if and (get $all "sasl.oauthbearer.expected.issuer" | toString | hasSuffix "accounts.google.com") (not (regexMatch "(^|,)(hd|sub|email)=" $required)) }}
WARNING: Strangers with a Google account can log in. Require your domain in the claim hd: see docs/guide/sso-providers.md#google.
{{- end }}
{{- if or (has $user (list "preferred_username" "name" "upn")) (and (eq $user "email") (not (has "email_verified=true" (splitList "," $required)))) }}
WARNING: Users are named by the claim {{ $user }}, which they may be able to choose: see docs/guide/single-sign-on.md.
{{- end }}
{{- end }}

{{- /* The volume with the provider's authority. The secret may also have a private key. Takes its name. */ -}}
{{- define "moldau.oidcVolume" }}{ name: oidc-ca, secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] } }{{ end }}

{{- define "moldau.guardOidc" }}
  {{- with include "moldau.oidc" . | fromJson }}
    {{- if not (include "moldau.hasTls" $) }}
      {{- fail "console.oidc would protect nothing, because tls.source=none has no logins and no ACLs" }}
    {{- end }}
    {{- $hasKeys := keys $.Values.settings $.Values.brokers.settings | join " " | contains "sasl.oauthbearer.jwks.endpoint.url" }}
    {{- if eq $hasKeys (hasKey . "jwksUrl") }}
      {{- fail "the brokers need the provider's keys: set either console.oidc.jwksUrl, or their OAuth settings yourself" }}
    {{- end }}
    {{- if and (include "moldau.isEgressClosed" $) (not .egress) }}
      {{- fail "console and brokers must reach the identity provider: allow it in console.oidc.egress" }}
    {{- end }}
  {{- end }}
{{- end }}
