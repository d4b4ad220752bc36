# A restricted pod mounts no files of its node.
# expect: refused
# message: restricted pods may not mount
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: volume-of-the-node
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  volumes:
  - name: node
    hostPath:
      path: /etc
