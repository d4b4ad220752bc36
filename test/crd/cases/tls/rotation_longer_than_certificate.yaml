# A period longer than the certificate would reissue it on every pass.
# expect: refused
# message: spec.tls.rotationPeriod
# message: shorter than 8760h
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: rotation-longer-than-certificate
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
    rotationPeriod: 8760h
