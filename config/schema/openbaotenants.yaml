# The CustomResourceDefinition of OpenBaoTenant. Its fields are in spec/tenant.yaml and status/tenant.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaotenants.openbao.org
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoTenant
    listKind: OpenBaoTenantList
    plural: openbaotenants
    singular: openbaotenant
    shortNames: [obt]
    categories: [openbao]
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Target Namespace
      type: string
      jsonPath: .spec.targetNamespace
    - name: Provisioned
      type: boolean
      jsonPath: .status.provisioned
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    schema:
      openAPIV3Schema:
        $feature: tenants
        description: >-
          Gives a namespace a quota, limits and Pod Security labels. It needs tenants.enabled in the chart.
        type: object
        required: [spec]
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoTenant.'
            type: string
          metadata:
            type: object
          spec:
            $ref: TenantSpec
          status:
            $ref: TenantStatus
