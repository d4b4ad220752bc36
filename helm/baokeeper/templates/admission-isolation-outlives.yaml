{{- /*
Before Kubernetes 1.33, a namespace that is deleted loses its NetworkPolicies while its pods still
run. A copy's servers would then reach what the original uses. So that policy is kept while the copy
has its finalizer, and the operator deletes it after the servers.
*/ -}}
{{- if include "baokeeper.admissionMode" . }}
{{- $name := include "baokeeper.policyName" (dict "root" . "name" "isolation-outlives") }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "baokeeper.policyLabels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: {{ include "baokeeper.apiGroup" . }}/v1alpha1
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
  name: {{ $name }}
  labels: {{- include "baokeeper.policyLabels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  {{- with include "baokeeper.watchedNamespaces" . | fromYamlArray }}
  matchResources:
    namespaceSelector:
      matchExpressions:
      - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson . }}}
  {{- end }}
{{- end }}
