{{/* Names, labels and images, used by every template. */}}

{{- define "baokeeper.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else -}}
{{- $name := default .Chart.Name .Values.nameOverride -}}
{{- if contains $name .Release.Name -}}
{{- .Release.Name | trunc 48 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 48 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Cluster-wide objects carry the namespace too where several releases may share the work. Two releases
that both look after everything have the same names: Helm then refuses the second one.
*/}}
{{- define "baokeeper.clusterWideName" -}}
{{- if or (include "baokeeper.watchedNamespaces" . | fromYamlArray) .Values.watchSelector -}}
{{ .Release.Namespace }}-
{{- end -}}
{{ include "baokeeper.fullname" . }}
{{- end -}}

{{/* The NetworkPolicies of the OpenBao clusters admit pods by the first and the last of these. */}}
{{- define "baokeeper.selectorLabels" -}}
app.kubernetes.io/name: openbao-operator
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: controller
{{- end -}}

{{- define "baokeeper.labels" -}}
{{ include "baokeeper.selectorLabels" . }}
{{ include "baokeeper.releaseLabels" . }}
{{- end -}}

{{/* A version as the value of a label. Flux appends "+" and a revision, which no label may hold. */}}
{{- define "baokeeper.labelValue" -}}
{{- . | replace "+" "_" | trunc 63 | trimAll "-_." -}}
{{- end -}}

{{- define "baokeeper.releaseLabels" -}}
app.kubernetes.io/version: {{ include "baokeeper.labelValue" .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "baokeeper.labelValue" (printf "%s-%s" .Chart.Name .Chart.Version) }}
{{- include "baokeeper.givenLabels" (dict "value" "commonLabels" "labels" .Values.commonLabels) }}
{{- end -}}

{{/* Labels from the values, each on a line of its own. Those of the chart stay the chart's. */}}
{{- define "baokeeper.givenLabels" -}}
{{- $value := .value -}}
{{- range $name, $text := .labels | default dict -}}
{{- if regexMatch "^(app\\.kubernetes\\.io/(name|instance|component|version|managed-by)|helm\\.sh/chart)$" $name -}}
{{- fail (printf "%s: the chart sets label %s itself, and finds its pods by it; remove it there" $value $name) -}}
{{- end }}
{{ $name }}: {{ $text | quote }}
{{- end -}}
{{- end -}}

{{/* An image from global.imageRegistry, where a parent chart names one: the same path there. */}}
{{- define "baokeeper.fromRegistry" -}}
{{- $registry := get (.root.Values.global | default dict) "imageRegistry" -}}
{{- $host := splitList "/" .image | first -}}
{{- if not $registry -}}
{{- .image -}}
{{- else if and (contains "/" .image) (regexMatch "[.:]|^localhost$" $host) -}}
{{- printf "%s/%s" (trimSuffix "/" $registry) (trimPrefix (print $host "/") .image) -}}
{{- else -}}
{{- printf "%s/%s" (trimSuffix "/" $registry) .image -}}
{{- end -}}
{{- end -}}

{{/* A release's digest holds only for its own repository: a copy elsewhere may have another one. */}}
{{- define "baokeeper.image" -}}
{{- $released := .Chart.Annotations.image | default "" -}}
{{- $repository := include "baokeeper.fromRegistry" (dict "root" . "image" .Values.image.repository) -}}
{{- if .Values.image.digest -}}
{{ $repository }}@{{ .Values.image.digest }}
{{- else if and (not .Values.image.tag) (hasPrefix (print $repository "@") $released) -}}
{{ $released }}
{{- else -}}
{{ $repository }}:{{ default .Chart.AppVersion .Values.image.tag }}
{{- end -}}
{{- end -}}

{{- define "baokeeper.serviceAccountSubject" -}}
- kind: ServiceAccount
  name: {{ .Values.serviceAccount.name }}
  namespace: {{ .Release.Namespace }}
{{- end -}}

{{/* Where this release's pages are published, or nothing. */}}
{{- define "baokeeper.manual" -}}
{{- with index .Chart.Annotations "manual" -}}
{{ trimSuffix "/" . }}/v{{ $.Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{/* A page of the manual, for a sentence: (list . "docs/install.md") */}}
{{- define "baokeeper.page" -}}
{{- with include "baokeeper.manual" (first .) -}}
{{ . }}/{{ last $ }}
{{- else -}}
kubectl baokeeper explain {{ last . | trimPrefix "docs/" | replace ".md" "" }}
{{- end -}}
{{- end -}}
