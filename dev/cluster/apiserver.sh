# Sourced by up and signing-key, after process.sh: the API server. The file `signing` names the keys
# of service account tokens that it publishes, one a line; the first signs. As on OpenShift, it
# checks who may set owner references.

start_api_server() {
  local key keys=() args=()
  mapfile -t keys <"$CLUSTER_DIR/signing"
  for key in "${keys[@]}"; do args+=("--service-account-key-file=pki/$key"); done
  # shellcheck disable=SC2046 # apiserver.args is a list
  start apiserver "$CLUSTER_DIR/programs/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 \
    --secure-port=6443 --tls-cert-file=pki/api.crt \
    --tls-private-key-file=pki/api.key --token-auth-file=tokens.csv --authorization-mode=Node,RBAC \
    --service-account-signing-key-file="pki/${keys[0]}" \
    "${args[@]}" --allow-privileged=true --enable-admission-plugins=OwnerReferencesPermissionEnforcement \
    --kubelet-preferred-address-types=InternalIP --audit-policy-file=audit.yaml \
    --audit-log-path=log/audit.log $(cat "$CLUSTER_DIR/apiserver.args")
}

wait_for_api_server() {
  wait_for "the API server" 60 apiserver in_network "$CLUSTER_DIR/programs/kubectl" \
    --kubeconfig="$CLUSTER_DIR/admin.kubeconfig" get --raw /readyz
}
