{{- /*
The custom resource definitions come from the operator's own program, before each installation and
upgrade; Helm itself would install them once and never upgrade them. They are no part of the
release: uninstalling leaves them, and with them every cluster. Of the objects here nothing stays
but a Job that failed, for a day, because its log says why.
*/ -}}
{{- if include "baokeeper.installsCrds" . }}
{{- $name := printf "%s-crds" (include "baokeeper.fullname" .) }}
{{- $wide := printf "%s-crds" (include "baokeeper.clusterWideName" .) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "baokeeper.crdsLabels" . | nindent 4 }}
  annotations: {{- include "baokeeper.crdsHook" "-2" | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $wide }}
  labels: {{- include "baokeeper.crdsLabels" . | nindent 4 }}
  annotations: {{- include "baokeeper.crdsHook" "-2" | nindent 4 }}
rules:
# An apply names what it creates, so that even this right ends at these three.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: {{- include "baokeeper.crdNames" . | nindent 2 }}
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $wide }}
  labels: {{- include "baokeeper.crdsLabels" . | nindent 4 }}
  annotations: {{- include "baokeeper.crdsHook" "-1" | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $wide }}
subjects:
- kind: ServiceAccount
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "baokeeper.crdsLabels" . | nindent 4 }}
  annotations: {{- include "baokeeper.crdsHook" "0" | nindent 4 }}
spec:
  backoffLimit: 1
  activeDeadlineSeconds: {{ include "baokeeper.hookDeadline" . }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "baokeeper.crdsPodLabels" . | nindent 8 }}
        {{- with include "baokeeper.givenPodLabels" . | trim }}
        {{- . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: true
      restartPolicy: Never
      {{- include "baokeeper.podSettings" . | nindent 6 }}
      containers:
      - name: crds
        image: {{ include "baokeeper.image" . }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        args: [crds, apply]
        {{- with include "baokeeper.apiGroupEnv" . }}
        env: {{- . | nindent 8 }}
        {{- end }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
        securityContext: {{- include "baokeeper.containerSecurityContext" . | nindent 10 }}
{{- end }}
