apiVersion: apps/v1
kind: Deployment
metadata:
  name: openbao-operator-controller
spec:
  replicas: 2
  selector: {matchLabels: {app.kubernetes.io/component: controller}}
  template:
    metadata: {labels: {app.kubernetes.io/component: controller}}
    spec:
      serviceAccountName: openbao-operator-controller
      securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: manager
        image: example.com/openbao-operator:0.6.3
        command: [/manager, controller]
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        env:
        - {name: OPERATOR_SERVICE_ACCOUNT_NAME, value: openbao-operator-controller}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openbao-operator-controller
  labels:
    helm.sh/chart: openbao-operator-0.6.3
    app.kubernetes.io/instance: openbao-operator
    app.kubernetes.io/version: 0.6.3
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: openbao-operator-openbao-lock-managed-resource-mutations-binding
spec:
  policyName: openbao-operator-openbao-lock-managed-resource-mutations
  validationActions: [Deny]
