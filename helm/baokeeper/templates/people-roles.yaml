{{- /*
What people may do with the API's objects: Kubernetes adds these rules to its own roles admin, edit
and view, so that whoever has one of those in a namespace needs nothing more. None of them reads a
Secret.
*/ -}}
{{- $rbac := .Values.rbac | default dict }}
{{- if and $rbac.create $rbac.aggregateClusterRoles (include "baokeeper.clusterWide" .) }}
{{- $wide := include "baokeeper.clusterWideName" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $wide }}-view
  labels:
    {{- include "baokeeper.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [{{ include "baokeeper.apiGroup" . }}]
  resources: [openbaoclusters, openbaorestores, openbaotenants, openbaoaccesses, openbaoconfigurations]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $wide }}-edit
  labels:
    {{- include "baokeeper.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [{{ include "baokeeper.apiGroup" . }}]
  resources: [openbaoclusters, openbaorestores, openbaoaccesses, openbaoconfigurations]
  verbs: [create, update, patch, delete, deletecollection]
# `kubectl scale` reads this and changes it.
- apiGroups: [{{ include "baokeeper.apiGroup" . }}]
  resources: [openbaoclusters/scale]
  verbs: [get, update, patch]
---
# The quota and limits of a namespace are for those who administer it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $wide }}-admin
  labels:
    {{- include "baokeeper.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [{{ include "baokeeper.apiGroup" . }}]
  resources: [openbaotenants]
  verbs: [create, update, patch, delete, deletecollection]
{{- end }}
