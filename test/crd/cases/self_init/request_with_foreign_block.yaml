# A block that would not be sent is refused.
# expect: refused
# message: spec.selfInit.requests[0].policy
# message: paths under sys/policies/ need policy, and only they take it
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-with-foreign-block
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  selfInit:
    enabled: true
    requests:
    - name: a
      operation: update
      path: secret/a
      policy:
        policy: x
