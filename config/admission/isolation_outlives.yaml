# Before Kubernetes 1.33, a namespace that is deleted loses its NetworkPolicies while its pods still
# run. A copy's servers would then reach what the original uses. So that policy is kept while the copy
# has its finalizer, and the operator deletes it after the servers.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: baokeeper-isolation-outlives
  labels:
    app.kubernetes.io/name: baokeeper
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: openbao.org/v1alpha1
    kind: OpenBaoCluster
  matchConstraints:
    objectSelector:
      matchExpressions: [{key: openbao.org/cluster, operator: Exists}]
    resourceRules:
    - apiGroups: [networking.k8s.io]
      apiVersions: ["*"]
      operations: [DELETE]
      resources: [networkpolicies]
  matchConditions:
  - name: by-kubernetes
    expression: >-
      request.userInfo.username in ['system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager']
      && !has(oldObject.metadata.ownerReferences)
  validations:
  - expression: >-
      dyn(oldObject).metadata.?annotations[?'openbao.org/owner-uid'].orValue('') != dyn(params).metadata.uid
      || !dyn(params).metadata.?finalizers.orValue([]).exists(it, it.startsWith('openbao.org/'))
    reason: Forbidden
    messageExpression: >-
      'NetworkPolicy ' + oldObject.metadata.name + ' isolates OpenBaoCluster ' + params.metadata.name + ' until its servers have ended'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: baokeeper-isolation-outlives
  labels:
    app.kubernetes.io/name: baokeeper
    app.kubernetes.io/instance: baokeeper
    app.kubernetes.io/component: admission
spec:
  policyName: baokeeper-isolation-outlives
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
