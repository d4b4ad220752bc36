# The operator for every namespace, which amounts to cluster-admin, without Helm:
#   kubectl apply --server-side -k config
# (--server-side, because the definitions are longer than a client-side apply can note down.)
# To stop the operator, delete its Deployment. `kubectl delete -k` also deletes the definitions, and
# with them every cluster.
# For named namespaces let the chart write the manifests:
#   helm template baokeeper helm/baokeeper -n openbao-operator-system --no-hooks --set 'watchNamespaces={vault}'
# The API is in the group openbao.org here. For kubebao.org add --set apiGroup=kubebao.org, and let
# the program write the definitions:  baokeeper crds print --api-group=kubebao.org
# These are the objects that the chart renders with watchNamespaces=all; test/manifests_test.py
# keeps the two equal.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- crd
- rbac/service_account.yaml
- rbac/cluster_role.yaml
- rbac/role.yaml
- rbac/metrics_reader.yaml
- rbac/people_roles.yaml
- rbac/token_review.yaml
- admission/isolation_outlives.yaml
- admission/managed_objects.yaml
- admission/references.yaml
- admission/volumes_and_keys.yaml
- operator/deployment.yaml
- operator/metrics_service.yaml
- operator/network_policy.yaml

# Choose the image here (newName, newTag or digest); the operator is told the same one for the
# clusters' pods.
images:
- name: docker.io/baokeeper/baokeeper
  newTag: 0.1.0
replacements:
- source:
    kind: Deployment
    name: baokeeper
    fieldPath: spec.template.spec.containers.[name=operator].image
  targets:
  - select: {kind: Deployment, name: baokeeper}
    fieldPaths: ["spec.template.spec.containers.[name=operator].env.[name=BAOKEEPER_IMAGE].value"]
