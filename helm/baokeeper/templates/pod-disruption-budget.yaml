{{- /* Not by default: on a single node it would hold up a drain for ever. */}}
{{- if gt (include "baokeeper.givenReplicas" . | int) 1 }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "baokeeper.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "baokeeper.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "baokeeper.selectorLabels" . | nindent 6 }}
{{- end }}
