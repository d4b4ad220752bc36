apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoconfigurations.openbao.org
  annotations:
    openbao.org/schema-version: "0.1.0"
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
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
            description: What you want.
            type: object
            required: [cluster]
            properties:
              cluster:
                description: >-
                  Name of the OpenBaoCluster in this namespace, for example vault. It cannot be changed later.
                type: string
                minLength: 1
                maxLength: 63
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: >-
                    cannot be changed, because status tells what is in that cluster; create another OpenBaoConfiguration
              namespace:
                description: >-
                  Namespace of OpenBao that all items are in, for example team-a; absent means the root namespace.
                type: string
                maxLength: 256
              drift:
                description: >-
                  Correct puts back what somebody changed in OpenBao; Report only says so in status. Edits of this
                  manifest are applied either way. Absent means Correct.
                type: string
                enum: [Correct, Report]
              policies:
                description: ACL policies. They are written first.
                type: array
                maxItems: 1024
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  description: One ACL policy.
                  type: object
                  required: [name, rules]
                  properties:
                    name:
                      description: Its name in lower case, for example admin.
                      type: string
                      maxLength: 256
                      pattern: ^[^A-Z\s]+$
                    rules:
                      description: Its text, in HCL or JSON.
                      type: string
                      minLength: 1
                    deletionPolicy:
                      description: >-
                        What happens in OpenBao when this item leaves the manifest, or the manifest is deleted; absent
                        means Retain.
                      type: string
                      enum: [Retain, Delete]
              mounts:
                description: Secrets engines and auth methods. They are enabled before the writes.
                type: array
                maxItems: 256
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [path]
                items:
                  description: One secrets engine or auth method.
                  type: object
                  required: [path, type]
                  properties:
                    path:
                      description: Where it is mounted, for example secret. The path of an auth method begins with
                        auth/.
                      type: string
                      minLength: 1
                      maxLength: 256
                    type:
                      description: Its type, for example kv-v2. The type of an existing mount is never changed.
                      type: string
                      minLength: 1
                    description:
                      description: Text for people; absent leaves it as it is.
                      type: string
                    options:
                      description: 'Options of the plugin, for example version: "2".'
                      type: object
                      additionalProperties:
                        description: Value of this option.
                        type: string
                    config:
                      description: 'Fields of the mount''s tune endpoint under OpenBao''s names, for example max_lease_ttl:
                        24h.'
                      type: object
                      additionalProperties:
                        description: A value of any type.
                        x-kubernetes-preserve-unknown-fields: true
                    sealWrap:
                      description: true asks for seal wrapping. It cannot be changed later.
                      type: boolean
                    local:
                      description: true marks the mount as local. It cannot be changed later.
                      type: boolean
                    deletionPolicy:
                      description: >-
                        Delete removes the mount with all its data when it leaves the manifest, after a snapshot through
                        the cluster's spec.backup; absent means Retain.
                      type: string
                      enum: [Retain, Delete]
              writes:
                description: Roles, users, settings and anything else. One that needs another is tried again after
                  it.
                type: array
                maxItems: 1024
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [path]
                items:
                  description: One request, as with bao write; for a secret of a KV mount, as with bao kv put.
                  type: object
                  required: [path]
                  properties:
                    path:
                      description: Path of the API without /v1/, for example auth/userpass/users/alice.
                      type: string
                      minLength: 1
                      maxLength: 512
                    data:
                      description: 'Fields of the request under OpenBao''s names, for example token_ttl: 1h.'
                      type: object
                      additionalProperties:
                        description: A value of any type.
                        x-kubernetes-preserve-unknown-fields: true
                    dataFrom:
                      description: Fields whose values are in Secrets of this namespace, by the name of the field.
                      type: object
                      additionalProperties:
                        description: Where the value of this key is.
                        type: object
                        properties:
                          secretKeyRef:
                            description: Key of a Secret in the same namespace.
                            type: object
                            properties:
                              name:
                                description: Name of the Secret.
                                type: string
                              key:
                                description: Key in the Secret.
                                type: string
                    once:
                      description: >-
                        true sends the request once, and not at all where the path has a value. Requests that generate
                        or rotate are always sent once.
                      type: boolean
                    revision:
                      description: Any text, for example "2". A new one sends the request again, also one that is
                        sent once.
                      type: string
                      maxLength: 63
                    deletionPolicy:
                      description: >-
                        What happens in OpenBao when this item leaves the manifest, or the manifest is deleted; absent
                        means Retain.
                      type: string
                      enum: [Retain, Delete]
          status:
            description: What the operator observed.
            type: object
            properties:
              observedGeneration:
                description: The metadata.generation that this status is about.
                type: integer
                format: int64
              items:
                description: One line for each item of spec, and for each that has left it and is not deleted yet.
                type: array
                items:
                  description: One policy, mount or write.
                  type: object
                  properties:
                    kind:
                      description: Policy, Mount or Write.
                      type: string
                    name:
                      description: Name of the policy, or path of the mount or write.
                      type: string
                    namespace:
                      description: Namespace of OpenBao that it is in; absent means the root namespace.
                      type: string
                    state:
                      description: InSync, or the reason why it is not.
                      type: string
                    message:
                      description: What is in the way, and the way out.
                      type: string
                    applied:
                      description: Hash of the item as OpenBao last had it. No value of a Secret goes into it.
                      type: string
                    fields:
                      description: >-
                        Fields of the mount or write that the manifest has set. One that leaves the manifest is reset.
                      type: array
                      items:
                        description: Name of a field.
                        type: string
                    uuid:
                      description: OpenBao's identifier of the mount. No other mount of that path is deleted.
                      type: string
                    deletionPolicy:
                      description: Delete when the item is to be deleted once it leaves the manifest.
                      type: string
                    snapshotRequestedAt:
                      description: When the operator asked for the snapshot that must exist before the mount is deleted.
                      type: string
                      format: date-time
              conditions:
                description: >-
                  The condition Ready says whether OpenBao has all items as declared, and names the first that differs.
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
