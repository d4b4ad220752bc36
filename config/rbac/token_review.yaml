# For the servers of clusters with spec.serviceAccount.tokenReview.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: baokeeper-token-review
  labels:
    app.kubernetes.io/name: openbao-operator
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: controller
  annotations:
    helm.sh/resource-policy: keep
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
---
# The operator keeps its subjects, so none is named here.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: baokeeper-token-review
  labels:
    app.kubernetes.io/name: openbao-operator
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: controller
  annotations:
    helm.sh/resource-policy: keep
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: baokeeper-token-review
