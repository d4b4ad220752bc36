# Amounts may be written as numbers, as in a Deployment.
# expect: accepted
# returns: spec.resources.requests.cpu=0.5
# returns: spec.storage.size=10737418240
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: numbers-for-amounts
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10737418240
  tls:
    enabled: true
  resources:
    requests:
      cpu: 0.5
      memory: 268435456
    limits:
      cpu: 1
      memory: 1Gi
