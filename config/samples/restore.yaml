# Puts one snapshot back into the cluster `vault`, whose data it replaces. It runs once: to try
# again, delete it and create another one, which may have the same name. See
# docs/operations/restore.md before you apply it.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: vault-restore
spec:
  cluster: vault
  source:
    # As in spec.backup.target of the cluster that the snapshot was taken from.
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      region: eu-central-1
      bucket: vault-backups
      credentialsSecretRef: {name: backup-credentials}
    # The whole key: status.backup.lastBackupName of the cluster, or what the store lists.
    key: default/vault/2027-01-16T03-00-00Z-7ec464ae.snap
    # Optional, and compared before anything is sent: what the snapshot must be.
    # expectedDigest: sha256:...
    # expectedVersion: "2.7.2"
