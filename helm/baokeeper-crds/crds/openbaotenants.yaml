apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaotenants.openbao.org
  annotations:
    openbao.org/schema-version: "0.1.0"
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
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
            description: What you want.
            type: object
            required: [targetNamespace]
            properties:
              targetNamespace:
                description: >-
                  Namespace to prepare; outside the namespace of the operator only the own one. It cannot be changed
                  later.
                type: string
                minLength: 1
                maxLength: 63
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: >-
                    cannot be changed, because rights would stay behind in the old namespace; delete this tenant and
                    create another one
              quota:
                description: >-
                  ResourceQuota of the namespace; absent means 50 pods, requests of 20 CPUs and 64Gi, limits of 40
                  CPUs and 128Gi.
                type: object
                properties:
                  hard:
                    description: 'Limit of each resource or object count, for example pods: "50" or requests.cpu:
                      "20".'
                    type: object
                    additionalProperties:
                      description: Limit.
                      pattern: >-
                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-preserve-unknown-fields: true
                  scopes:
                    description: Scopes a pod must have to be counted, for example NotTerminating; absent counts all.
                    type: array
                    items:
                      description: One scope.
                      type: string
                  scopeSelector:
                    description: Conditions on scopes, with operators.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      matchExpressions:
                        description: Conditions that must all hold.
                        type: array
                        items:
                          description: One condition.
                          type: object
                          required: [operator, scopeName]
                          properties:
                            scopeName:
                              description: Scope the condition is about, for example PriorityClass.
                              type: string
                            operator:
                              description: In, NotIn, Exists or DoesNotExist.
                              type: string
                            values:
                              description: Values for In and NotIn.
                              type: array
                              items:
                                description: One value.
                                type: string
              limitRange:
                description: >-
                  LimitRange of the namespace; absent means limits of 500m and 512Mi and requests of 100m and 128Mi
                  for containers that set none.
                type: object
                required: [limits]
                properties:
                  limits:
                    description: Limits, one entry for each type of object.
                    type: array
                    items:
                      description: Limits of one type of object.
                      type: object
                      required: [type]
                      properties:
                        type:
                          description: Container, Pod or PersistentVolumeClaim.
                          type: string
                        default:
                          description: Limit that a container without one gets.
                          type: object
                          additionalProperties:
                            description: Amount of this resource.
                            pattern: >-
                              ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-preserve-unknown-fields: true
                        defaultRequest:
                          description: Request that a container without one gets.
                          type: object
                          additionalProperties:
                            description: Amount of this resource.
                            pattern: >-
                              ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-preserve-unknown-fields: true
                        max:
                          description: Largest allowed amount.
                          type: object
                          additionalProperties:
                            description: Amount of this resource.
                            pattern: >-
                              ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-preserve-unknown-fields: true
                        min:
                          description: Smallest allowed amount.
                          type: object
                          additionalProperties:
                            description: Amount of this resource.
                            pattern: >-
                              ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-preserve-unknown-fields: true
                        maxLimitRequestRatio:
                          description: Largest allowed ratio of limit to request.
                          type: object
                          additionalProperties:
                            description: Amount of this resource.
                            pattern: >-
                              ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-preserve-unknown-fields: true
          status:
            description: What the operator observed.
            type: object
            properties:
              provisioned:
                description: true once the namespace is prepared.
                type: boolean
              lastError:
                description: What is in the way, as a sentence.
                type: string
              conditions:
                description: The condition Provisioned says whether the namespace is prepared, and why not.
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  description: One condition.
                  type: object
                  required: [lastTransitionTime, message, reason, status, type]
                  properties:
                    type:
                      description: What the condition is about, in CamelCase.
                      type: string
                      pattern: >-
                        ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      maxLength: 316
                    status:
                      description: True, False or Unknown.
                      type: string
                      enum: ['True', 'False', Unknown]
                    reason:
                      description: One CamelCase word that says why.
                      type: string
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      minLength: 1
                      maxLength: 1024
                    message:
                      description: One sentence for a person; may be empty.
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      description: When status last changed.
                      type: string
                      format: date-time
                    observedGeneration:
                      description: metadata.generation that the condition was computed from.
                      type: integer
                      format: int64
                      minimum: 0
