# The CustomResourceDefinition of OpenBaoAccess. Its fields are in spec/management.yaml and status/management.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoaccesses.openbao.org
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoAccess
    listKind: OpenBaoAccessList
    plural: openbaoaccesses
    singular: openbaoaccess
    shortNames: [obaccess]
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
      jsonPath: .spec.cluster.name
    - name: Service Account
      type: string
      jsonPath: .spec.serviceAccount
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].status
    - name: Reason
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].reason
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Message
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].message
      priority: 1
    schema:
      openAPIV3Schema:
        $feature: applications
        description: Lets one ServiceAccount of this namespace log in to a cluster, and read or write secrets there.
        type: object
        required: [spec]
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoAccess.'
            type: string
          metadata:
            type: object
          spec:
            $ref: AccessSpec
          status:
            $ref: AccessStatus
