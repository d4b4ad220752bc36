{{/* Of crds.yaml, and who else speaks of the definitions. */}}

{{/*
"true" or nothing: without a role the Job could only fail. `helm upgrade --reuse-values` from a release
that had no such value leaves it out.
*/}}
{{- define "baokeeper.installsCrds" -}}
{{- $crds := default (dict "install" true) .Values.crds -}}
{{- if and $crds.install (.Values.rbac | default dict).create (include "baokeeper.clusterWide" .) -}}true{{- end -}}
{{- end -}}

{{- define "baokeeper.crdNames" -}}
{{- range list "openbaoaccesses" "openbaoclusters" "openbaoconfigurations" "openbaorestores" "openbaotenants" }}
- {{ . }}.{{ include "baokeeper.apiGroup" $ }}
{{- end }}
{{- end -}}

{{/* Not those of the operator's pods: no Service and no NetworkPolicy may mean this one. */}}
{{- define "baokeeper.crdsLabels" -}}
{{ include "baokeeper.crdsPodLabels" . }}
{{ include "baokeeper.releaseLabels" . }}
{{- end -}}

{{- define "baokeeper.crdsPodLabels" -}}
app.kubernetes.io/name: openbao-operator
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: crds
{{- end -}}

{{/* The argument is the weight: smaller ones come first. */}}
{{- define "baokeeper.crdsHook" -}}
helm.sh/hook: pre-install,pre-upgrade
helm.sh/hook-weight: {{ . | quote }}
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
helm.sh/hook-output-log-policy: hook-failed
{{- end -}}
