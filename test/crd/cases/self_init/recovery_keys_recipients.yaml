# One recipient for each share.
# expect: refused
# message: spec.recoveryKeys.initial.recipients
# message: exactly as many entries as shares says
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: recovery-keys-recipients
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
  unseal:
    type: awskms
    awskms:
      region: eu-central-1
      kmsKeyID: alias/bao
    credentialsSecretRef:
      name: seal
  recoveryKeys:
    initial:
      shares: 3
      threshold: 2
      recipients:
      - name: a
        pgpPublicKey: b
