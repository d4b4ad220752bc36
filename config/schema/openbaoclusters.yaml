# The CustomResourceDefinition of OpenBaoCluster. Its fields are in spec/cluster.yaml and status/cluster.yaml.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoclusters.openbao.org
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoCluster
    listKind: OpenBaoClusterList
    plural: openbaoclusters
    singular: openbaocluster
    shortNames: [bao, baoc]
    categories: [openbao]
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.readyReplicas
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].status
    - name: Servers
      type: integer
      description: Voting servers that are Ready.
      jsonPath: .status.readyReplicas
    - name: Running
      type: string
      description: Version that all servers run.
      jsonPath: .status.currentVersion
    - name: Leader
      type: string
      jsonPath: .status.activeLeader
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Reason
      type: string
      description: The worst problem, or what goes on; kubectl baokeeper status says more.
      jsonPath: .status.reason
    - name: Wanted
      type: string
      description: Version that spec asks for.
      jsonPath: .spec.version
      priority: 1
    - name: Message
      type: string
      jsonPath: .status.message
      priority: 1
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    schema:
      openAPIV3Schema:
        $feature: cluster
        description: A cluster of OpenBao servers that the operator creates, repairs, upgrades and backs up.
        type: object
        required: [spec]
        x-kubernetes-validations:
        - rule: oldSelf.hasValue() || self.metadata.name.size() <= 52
          message: >-
            may have at most 52 characters, because names and revision labels of pods add to it and must fit in 63;
            choose a shorter name
          fieldPath: .metadata.name
          optionalOldSelf: true
        - rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: >-
            must consist of lower-case letters, digits and -, start with a letter and hold no dots, because Services
            are named after it
          fieldPath: .metadata.name
          optionalOldSelf: true
        - rule: >-
            !(has(self.spec.upgrade) && has(self.spec.upgrade.strategy) && self.spec.upgrade.strategy == 'BlueGreen')
            || self.metadata.name.size() <= 35 || (oldSelf.hasValue() && has(oldSelf.value().spec.upgrade) &&
            has(oldSelf.value().spec.upgrade.strategy) && oldSelf.value().spec.upgrade.strategy == 'BlueGreen')
            || (oldSelf.hasValue() && self.spec == oldSelf.value().spec)
          message: >-
            strategy BlueGreen allows cluster names of at most 35 characters, because the revision adds 17 to names
            that must fit in 63; use RollingUpdate or a shorter name
          fieldPath: .spec.upgrade.strategy
          optionalOldSelf: true
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoCluster.'
            type: string
          metadata:
            type: object
            properties:
              name:
                type: string
                maxLength: 253
          spec:
            $ref: Spec
          status:
            $ref: Status
