{{- /*
Takes the clusters of the Go operator over before this release's operator starts, and gives them back
after this release is uninstalled. The operator itself never has these rights: they go with the Job.
The two Jobs share no object: Argo CD up to 3.3.2 runs a hook after deletion only where its annotation
is exactly post-delete.
*/ -}}
{{- if and .Values.takeOver (not (and (.Values.rbac | default dict).create (include "baokeeper.clusterWide" .))) }}
{{- fail (printf "takeOver: the Job needs rights in the whole Kubernetes cluster, for the other operator's admission policies; set rbac.create and rbac.clusterWide to true, or do its work by hand: %s" (include "baokeeper.page" (list . "docs/takeover.md"))) }}
{{- end }}
{{- if and (include "baokeeper.givesBack" .) (.Values.rbac | default dict).create (include "baokeeper.clusterWide" .) }}
{{- $actions := dict "give-back" "post-delete" }}
{{- if .Values.takeOver }}
{{- $_ := set $actions "take-over" "pre-install,pre-upgrade" }}
{{- end }}
{{- range $action, $on := $actions }}
{{- $name := printf "%s-%s" (include "baokeeper.fullname" $) $action }}
{{- $wide := printf "%s-%s" (include "baokeeper.clusterWideName" $) $action }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "baokeeper.takeOverLabels" $ | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" (dict "on" $on "weight" "-12") | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $wide }}
  labels: {{- include "baokeeper.takeOverLabels" $ | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" (dict "on" $on "weight" "-12") | nindent 4 }}
rules:
{{ include (print "baokeeper.wideRules." $action) $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $wide }}
  labels: {{- include "baokeeper.takeOverLabels" $ | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" (dict "on" $on "weight" "-11") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $wide }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "baokeeper.takeOverLabels" $ | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" (dict "on" $on "weight" "-12") | nindent 4 }}
rules:
{{ include "baokeeper.takeOverRules" $ }}
{{ include (print "baokeeper.namedRules." $action) $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "baokeeper.takeOverLabels" $ | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" (dict "on" $on "weight" "-11") | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
{{- end }}
{{- if .Values.takeOver }}
{{- $hook := dict "on" "pre-install,pre-upgrade" "weight" "-10" }}
{{ include "baokeeper.takeOverJob" (dict "root" . "action" "take-over" "hook" $hook "record" (include "baokeeper.otherRecord" .)) }}
{{- end }}
{{- $hook := dict "on" "post-delete" "weight" "-10" }}
{{ include "baokeeper.takeOverJob" (dict "root" . "action" "give-back" "hook" $hook) }}
{{- end }}
