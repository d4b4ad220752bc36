# Blocks of free form keep any JSON value.
# expect: accepted
# returns: spec.selfInit.requests.0.data.nothing=null
# returns: spec.selfInit.requests.0.data.nested.list.1=0.5
# returns: spec.audit.0.httpOptions.headers.X-Team.0=a
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: free-forms
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  resources:
    requests: {cpu: 0.5}
  tls:
    enabled: true
  selfInit:
    enabled: true
    requests:
    - name: a
      operation: update
      path: auth/userpass/users/a
      data: {text: a, number: 1, flag: true, nothing: null, nested: {list: [1, 0.5, null], empty: {}}}
    - name: b
      operation: update
      path: sys/audit/b
      auditDevice:
        type: http
        httpOptions:
          uri: https://audit.example.com
          headers: {X-Team: [a]}
  audit:
  - type: http
    path: web
    httpOptions:
      uri: https://audit.example.com
      headers: {X-Team: [a, b]}
    options: {log_raw: "false"}
