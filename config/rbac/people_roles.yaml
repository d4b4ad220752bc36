# What people may do with the API's objects: Kubernetes adds these rules to its own roles view, edit
# and admin. None of them reads a Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: baokeeper-view
  labels:
    app.kubernetes.io/name: openbao-operator
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [openbao.org]
  resources: [openbaoclusters, openbaorestores, openbaotenants, openbaoaccesses, openbaoconfigurations]
  verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: baokeeper-edit
  labels:
    app.kubernetes.io/name: openbao-operator
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [openbao.org]
  resources: [openbaoclusters, openbaorestores, openbaoaccesses, openbaoconfigurations]
  verbs: [create, update, patch, delete, deletecollection]
# `kubectl scale` reads this and changes it.
- apiGroups: [openbao.org]
  resources: [openbaoclusters/scale]
  verbs: [get, update, patch]
---
# The quota and limits of a namespace are for those who administer it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: baokeeper-admin
  labels:
    app.kubernetes.io/name: openbao-operator
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
- apiGroups: [openbao.org]
  resources: [openbaotenants]
  verbs: [create, update, patch, delete, deletecollection]
