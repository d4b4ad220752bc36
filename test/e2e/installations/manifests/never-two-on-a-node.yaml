# Never two servers on one node (the chart's default), one in each zone, and none on nodes that come and go.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: tripod, namespace: tripod}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls: {enabled: true}
  scheduling:
    spread: {nodes: Required, zones: Required}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: example.com/spot, operator: DoesNotExist}
