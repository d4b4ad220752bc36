# A path never leads out of the namespace's prefix.
# expect: refused
# message: spec.read
# message: takes paths below the prefix of this namespace
apiVersion: openbao.org/v1alpha1
kind: OpenBaoAccess
metadata:
  name: access-outside
spec:
  cluster: {name: vault, namespace: vault}
  serviceAccount: shop
  read: [db, ../blog/db]
