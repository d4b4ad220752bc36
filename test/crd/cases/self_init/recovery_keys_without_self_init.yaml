# Recovery keys are made by self-initialisation.
# expect: refused
# message: spec.recoveryKeys
# message: initial needs selfInit.enabled: true
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: recovery-keys-without-self-init
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  recoveryKeys:
    initial:
      shares: 1
      threshold: 1
      recipients:
      - name: anna
        fingerprint: abababababababababababababababababababab
        pgpPublicKey: bQ==
  unseal:
    type: awskms
    awskms:
      region: eu-central-1
      kmsKeyID: alias/bao
    credentialsSecretRef:
      name: seal
