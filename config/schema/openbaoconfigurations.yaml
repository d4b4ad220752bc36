# The CustomResourceDefinition of OpenBaoConfiguration. Its fields are in spec/management.yaml and status/management.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoconfigurations.openbao.org
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoConfiguration
    listKind: OpenBaoConfigurationList
    plural: openbaoconfigurations
    singular: openbaoconfiguration
    shortNames: [obconfig]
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
        $feature: configuration
        description: Policies, mounts and writes that a cluster of this namespace is to have.
        type: object
        required: [spec]
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoConfiguration.'
            type: string
          metadata:
            type: object
          spec:
            $ref: DeclaredSpec
          status:
            $ref: DeclaredStatus
