# Lets a person and an application into cluster vault. docs/first-steps.md goes through it.
# The cluster needs spec.management: {enabled: true, access: {namespaces: [shop]}}, and its namespace the Secrets
# alice and shop-db, each with the key password.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoConfiguration
metadata:
  name: vault
  namespace: vault
spec:
  cluster: vault
  policies:
  - name: admin
    rules: |
      path "*" { capabilities = ["create", "read", "update", "patch", "delete", "list", "scan", "sudo"] }
  mounts:
  - {path: secret, type: kv-v2}
  - {path: auth/userpass, type: userpass}
  writes:
  - path: auth/userpass/users/alice
    data: {token_policies: [admin], token_ttl: 8h}
    dataFrom:
      password: {secretKeyRef: {name: alice, key: password}}
  - path: secret/data/shop/db
    once: true  # from then on OpenBao is where this secret is changed
    dataFrom:
      password: {secretKeyRef: {name: shop-db, key: password}}
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoAccess
metadata:
  name: shop
  namespace: shop
spec:
  cluster: {name: vault, namespace: vault}
  serviceAccount: shop
  read: [db]  # secret/shop/db
