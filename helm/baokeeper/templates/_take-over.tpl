{{/* Of take-over.yaml, and of the ServiceAccount that another operator of this API made. */}}

{{/*
The Helm release that the clusters' ServiceAccount belongs to; "-" where it exists and Helm knows
nothing of it, nothing where there is none. `helm template` asks no cluster.
*/}}
{{- define "baokeeper.accountOwner" -}}
{{- $account := lookup "v1" "ServiceAccount" .Release.Namespace .Values.serviceAccount.name -}}
{{- if $account -}}
{{- get ($account.metadata.annotations | default dict) "meta.helm.sh/release-name" | default "-" -}}
{{- end -}}
{{- end -}}

{{/*
"true" or nothing: whether this release has the ServiceAccount as an object of its own. Helm refuses
one that it does not own, so the take-over makes it this release's, and the next upgrade has it.
*/}}
{{- define "baokeeper.ownsAccount" -}}
{{- $owner := include "baokeeper.accountOwner" . -}}
{{- if .Values.serviceAccount.create -}}
{{- if or (not $owner) (eq $owner .Release.Name) -}}
true
{{- else if not .Values.takeOver -}}
{{- $account := lookup "v1" "ServiceAccount" .Release.Namespace .Values.serviceAccount.name -}}
{{- if hasPrefix "openbao-operator-" (get ($account.metadata.labels | default dict) "helm.sh/chart" | default "") -}}
{{- if and (ne $owner "-") (not (include "baokeeper.otherRecord" .)) -}}
{{- fail (printf "takeOver: release %s of another operator is gone and has left ServiceAccount %s behind, which the clusters admit; set takeOver=true to use it, or delete it first. More: %s" $owner .Values.serviceAccount.name (include "baokeeper.page" (list . "docs/takeover.md"))) -}}
{{- end -}}
{{- fail (printf "takeOver: another operator is installed here as release %s, and the clusters admit its ServiceAccount %s; set takeOver=true to take them over, or uninstall that release first. More: %s" $owner .Values.serviceAccount.name (include "baokeeper.page" (list . "docs/takeover.md"))) -}}
{{- end -}}
true
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "baokeeper.takeOverNote" -}}
{{ include "baokeeper.fullname" . }}-taken-over
{{- end -}}

{{/* "true" or nothing: whether uninstalling this release has something to give back. */}}
{{- define "baokeeper.givesBack" -}}
{{- if or .Values.takeOver (lookup "v1" "ConfigMap" .Release.Namespace (include "baokeeper.takeOverNote" .)) -}}true{{- end -}}
{{- end -}}

{{/* The Secret in which Helm remembers the newest revision of the other release; or nothing. */}}
{{- define "baokeeper.otherRecord" -}}
{{- $owner := include "baokeeper.accountOwner" . -}}
{{- if not (has $owner (list "" "-" .Release.Name)) -}}
{{- $newest := dict "version" 0 "name" "" -}}
{{- range (lookup "v1" "Secret" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "owner") "helm") (eq (get $labels "name") $owner) (gt (get $labels "version" | int) $newest.version) -}}
{{- $_ := set $newest "version" (get $labels "version" | int) -}}
{{- $_ := set $newest "name" .metadata.name -}}
{{- end -}}
{{- end -}}
{{- $newest.name -}}
{{- end -}}
{{- end -}}

{{- define "baokeeper.takeOverPodLabels" -}}
app.kubernetes.io/name: openbao-operator
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: take-over
{{- end -}}

{{- define "baokeeper.takeOverLabels" -}}
{{ include "baokeeper.takeOverPodLabels" . }}
{{ include "baokeeper.releaseLabels" . }}
{{- end -}}

{{/* Takes `root`, `on` (when Helm runs it) and `weight`: smaller ones come first. */}}
{{- define "baokeeper.takeOverHook" -}}
helm.sh/hook: {{ .on }}
helm.sh/hook-weight: {{ .weight | quote }}
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
{{- end -}}

{{/* What the first Job may do everywhere: look for the other operator, and unbind its admission policies. */}}
{{- define "baokeeper.wideRules.take-over" -}}
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list]
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicybindings]
  verbs: [list, delete]
- apiGroups: [openbao.org, kubebao.org]
  resources: [openbaotenants]
  verbs: [list, patch]
- apiGroups: [openbao.org, kubebao.org]
  resources: [openbaoclusters]
  verbs: [list]
{{- end -}}

{{/* And the second: bind the policies again, and give back the fields of clusters and StatefulSets. */}}
{{- define "baokeeper.wideRules.give-back" -}}
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicybindings]
  verbs: [create, patch]
- apiGroups: [openbao.org, kubebao.org]
  resources: [openbaoclusters]
  verbs: [get, list, patch]
- apiGroups: [openbao.org, kubebao.org]
  resources: [openbaoclusters/status]
  verbs: [patch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, patch]
{{- end -}}

{{/* What both may do in the release's namespace. */}}
{{- define "baokeeper.takeOverRules" -}}
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
{{- end -}}

{{/* What else the first may do there, by name. */}}
{{- define "baokeeper.namedRules.take-over" -}}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [openbao-controller-leader.openbao.org]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [{{ .Values.serviceAccount.name }}]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "baokeeper.takeOverNote" . }}]
  verbs: [get, create, patch]
{{- with include "baokeeper.otherRecord" . }}
# Helm's record of the other release, so that uninstalling that one leaves the ServiceAccount.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ . }}]
  verbs: [get, patch]
{{- end }}
{{- end -}}

{{/* And the second. */}}
{{- define "baokeeper.namedRules.give-back" -}}
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [{{ .Values.serviceAccount.name }}]
  verbs: [get, create, patch]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "baokeeper.takeOverNote" . }}]
  verbs: [get, delete]
{{- end -}}

{{/* Takes `root`, `action` (a command of `baokeeper job`), `hook`, and `record` where there is one. */}}
{{- define "baokeeper.takeOverJob" -}}
{{- $root := .root -}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ printf "%s-%s" (include "baokeeper.fullname" $root) .action }}
  namespace: {{ $root.Release.Namespace }}
  labels: {{- include "baokeeper.takeOverLabels" $root | nindent 4 }}
  annotations: {{- include "baokeeper.takeOverHook" .hook | nindent 4 }}
spec:
  backoffLimit: 0  # it tries again by itself, and Helm shows at once why it cannot work
  activeDeadlineSeconds: {{ include "baokeeper.hookDeadline" $root }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "baokeeper.takeOverPodLabels" $root | nindent 8 }}
        {{- with include "baokeeper.givenPodLabels" $root | trim }}
        {{- . | nindent 8 }}
        {{- end }}
      {{- with $root.Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "baokeeper.fullname" $root }}-{{ .action }}
      automountServiceAccountToken: true
      restartPolicy: Never
      {{- include "baokeeper.podSettings" $root | nindent 6 }}
      containers:
      - name: {{ .action }}
        image: {{ include "baokeeper.image" $root }}
        imagePullPolicy: {{ $root.Values.image.pullPolicy }}
        args:
        - job
        - {{ .action }}
        - --release={{ $root.Release.Name }}
        - --service-account={{ $root.Values.serviceAccount.name }}
        - --note={{ include "baokeeper.takeOverNote" $root }}
        {{- with .record }}
        - --helm-record={{ . }}
        {{- end }}
        {{- if eq .action "give-back" }}
        {{- with include "baokeeper.watchedNamespaces" $root | fromYamlArray }}
        - {{ printf "--watch-namespace=%s" (join "," .) | quote }}
        {{- end }}
        {{- with $root.Values.watchSelector }}
        - {{ printf "--watch-label-selector=%s" . | quote }}
        {{- end }}
        {{- end }}
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        {{- with include "baokeeper.apiGroupEnv" $root }}
        {{- . | nindent 8 }}
        {{- end }}
        resources: {{- toYaml $root.Values.resources | nindent 10 }}
        securityContext: {{- include "baokeeper.containerSecurityContext" $root | nindent 10 }}
{{- end -}}
