{{- with include "baokeeper.tokenReviewName" . }}
# For the servers of clusters with spec.serviceAccount.tokenReview. They outlive the operator, so these do too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ . }}
  labels: {{- include "baokeeper.labels" $ | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
---
# The operator keeps its subjects, so the chart names none.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ . }}
  labels: {{- include "baokeeper.labels" $ | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ . }}
{{- end }}
