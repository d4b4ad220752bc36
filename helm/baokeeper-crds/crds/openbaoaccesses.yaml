apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoaccesses.openbao.org
  annotations:
    openbao.org/schema-version: "0.1.0"
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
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
        description: >-
          Lets one ServiceAccount of this namespace log in to a cluster, and read or write secrets there.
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
            description: What you want.
            type: object
            required: [cluster, serviceAccount]
            properties:
              cluster:
                description: The OpenBaoCluster. Its spec.management.access must allow this namespace.
                type: object
                required: [name]
                properties:
                  name:
                    description: Its name, for example vault.
                    type: string
                    minLength: 1
                    maxLength: 63
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                  namespace:
                    description: Its namespace, for example vault; absent means this one.
                    type: string
                    maxLength: 63
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
              serviceAccount:
                description: ServiceAccount of this namespace that may log in, for example shop.
                type: string
                maxLength: 253
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
              read:
                description: Secrets that it may read and list, below the prefix of this namespace, for example [db].
                type: array
                maxItems: 64
                items:
                  description: A path below the namespace's prefix. It may end with *, which stands for any rest.
                  type: string
                  maxLength: 256
                x-kubernetes-validations:
                - rule: >-
                    self.all(p, p.matches('^(\\.?[\\w@=-][\\w.@=-]*/)*(\\.?[\\w@=-][\\w.@=-]*\\*?|\\*)$')) || (oldSelf.hasValue()
                    && self == oldSelf.value())
                  optionalOldSelf: true
                  message: >-
                    takes paths below the prefix of this namespace, such as db or config/*: letters, digits and _
                    . @ = - between single slashes, no .. and * only at the end
              write:
                description: >-
                  Secrets that it may write and delete, below the same prefix, for example [uploads/*]. That does
                  not include reading them, or destroying versions.
                type: array
                maxItems: 64
                items:
                  description: A path below the namespace's prefix. It may end with *, which stands for any rest.
                  type: string
                  maxLength: 256
                x-kubernetes-validations:
                - rule: >-
                    self.all(p, p.matches('^(\\.?[\\w@=-][\\w.@=-]*/)*(\\.?[\\w@=-][\\w.@=-]*\\*?|\\*)$')) || (oldSelf.hasValue()
                    && self == oldSelf.value())
                  optionalOldSelf: true
                  message: >-
                    takes paths below the prefix of this namespace, such as db or config/*: letters, digits and _
                    . @ = - between single slashes, no .. and * only at the end
              secretStore:
                description: >-
                  true creates a SecretStore of this name for External Secrets, which logs in as the ServiceAccount.
                type: boolean
          status:
            description: What the operator observed.
            type: object
            properties:
              observedGeneration:
                description: The metadata.generation that this status is about.
                type: integer
                format: int64
              conditions:
                description: The condition Ready says whether the application can log in, and why not.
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
