{{- /*
An OpenBaoCluster or OpenBaoRestore that names a Secret of another namespace: pods can only mount
those of their own, so another Secret would be used than the one that somebody meant. Elsewhere may
be: a Gateway, clients, the ServiceAccount of `policyApproverRef`, and what a restore test uses where
it runs. That the spec of a restore cannot change needs no policy: the definition says so.
*/ -}}
{{- if include "baokeeper.admissionMode" . }}
{{- $policy := dict "root" . "name" "references" }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ include "baokeeper.policyName" $policy }}
  labels: {{- include "baokeeper.policyLabels" . | nindent 4 }}
spec:
  # What cannot be evaluated is let through: the operator tells of such a field, too.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [{{ include "baokeeper.apiGroup" . }}]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [openbaoclusters, openbaorestores]
  matchConditions:
  {{- include "baokeeper.policyExceptions" . | nindent 2 }}
  variables:
  # What each field says now, and what it said before.
  - name: namespaces
    expression: |-
      [dyn(object), dyn(oldObject)].map(it, it == null ? {} : {
        'spec.unseal.credentialsSecretRef':
          it.spec.?unseal.?credentialsSecretRef.?namespace.orValue(''),
        'spec.upgrade.tokenSecretRef':
          it.spec.?upgrade.?tokenSecretRef.?namespace.orValue(''),
        'spec.backup.tokenSecretRef':
          it.spec.?backup.?tokenSecretRef.?namespace.orValue(''),
        'spec.backup.target.credentialsSecretRef':
          it.spec.?backup.?target.?credentialsSecretRef.?namespace.orValue(''),
        'spec.backup.restoreTest.credentialsSecretRef':
          it.spec.?backup.?restoreTest.?credentialsSecretRef.?namespace.orValue(''),
        'spec.backup.restoreTest.clusterTemplate.unseal.credentialsSecretRef':
          it.spec.?backup.?restoreTest.?clusterTemplate.?unseal.?credentialsSecretRef.?namespace.orValue(''),
        'spec.restoreFrom.target.credentialsSecretRef':
          it.spec.?restoreFrom.?target.?credentialsSecretRef.?namespace.orValue(''),
        'spec.tokenSecretRef':
          it.spec.?tokenSecretRef.?namespace.orValue(''),
        'spec.source.target.credentialsSecretRef':
          it.spec.?source.?target.?credentialsSecretRef.?namespace.orValue(''),
        'spec.clusterTemplate.unseal.credentialsSecretRef':
          it.spec.?clusterTemplate.?unseal.?credentialsSecretRef.?namespace.orValue('')
      })
  - name: testsRunIn
    expression: dyn(object).spec.?backup.?restoreTest.?namespace.orValue('')
  # What was there before stays, so that nobody is kept from changing another field.
  - name: wrong
    expression: |-
      variables.namespaces[0].filter(field,
        !(variables.namespaces[0][field] in ['', request.namespace])
        && variables.namespaces[0][field] != variables.namespaces[1][?field].orValue('')
        && !(field.startsWith('spec.backup.restoreTest.') && variables.namespaces[0][field] == variables.testsRunIn))
  validations:
  - expression: variables.wrong.size() == 0
    messageExpression: >-
      variables.wrong.map(field, field + '.namespace').join(', ') + ': a Secret of another namespace cannot be used. Make the Secret in namespace '
      + request.namespace + ', and remove the field.'
{{ include "baokeeper.policyBinding" $policy }}
{{- end }}
