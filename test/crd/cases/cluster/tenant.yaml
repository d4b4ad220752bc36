# A tenant with limits of its own.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata:
  name: tenant
spec:
  targetNamespace: team
  quota:
    hard:
      pods: 50
      requests.cpu: '20'
  limitRange:
    limits:
    - type: Container
      default:
        cpu: 500m
