# The CustomResourceDefinition of OpenBaoRestore. Its fields are in spec/restore.yaml and status/restore.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaorestores.openbao.org
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoRestore
    listKind: OpenBaoRestoreList
    plural: openbaorestores
    singular: openbaorestore
    shortNames: [obrestore]
    categories: [openbao]
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.cluster
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Recovery
      type: string
      jsonPath: .status.conditions[?(@.type=='RecoveryReleased')].reason
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Message
      type: string
      jsonPath: .status.message
      priority: 1
    schema:
      openAPIV3Schema:
        $feature: restore
        description: One restore of a snapshot; it runs once.
        type: object
        required: [spec]
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoRestore.'
            type: string
          metadata:
            type: object
          spec:
            $ref: RestoreSpec
          status:
            $ref: RestoreStatus
