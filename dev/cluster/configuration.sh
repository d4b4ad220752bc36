# Sourced by up, inside $CLUSTER_DIR: writes the certificates, credentials and configuration of
# every component.

write_certificates() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  mkdir -p pki
  openssl genrsa -out pki/sa.key 2048
  openssl req -x509 "${key[@]}" -days 30 -addext keyUsage=critical,keyCertSign -subj /CN=cluster-ca -keyout pki/ca.key -out pki/ca.crt
  openssl req "${key[@]}" -subj /CN=kube-apiserver -keyout pki/api.key -out pki/api.csr
  printf 'subjectAltName=%s' DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc,\
"DNS:kubernetes.default.svc.$CLUSTER_DOMAIN,DNS:localhost,IP:127.0.0.1,IP:$api_address,"\
IP:172.30.0.1,IP:fd00:30::1 >pki/san
  openssl x509 -req -in pki/api.csr -CA pki/ca.crt -CAkey pki/ca.key -CAcreateserial -days 30 \
    -extfile pki/san -out pki/api.crt
}

# Static tokens: this cluster is reachable from nowhere and lives for one test run.
write_users() {
  local user
  cat >tokens.csv <<'EOT'
admin-token,admin,admin,"system:masters"
node-token,system:node:node,node,"system:nodes"
kcm-token,system:kube-controller-manager,kcm,
scheduler-token,system:kube-scheduler,scheduler,
proxy-token,system:kube-proxy,proxy,
EOT
  for user in admin node kcm scheduler proxy; do
    cat >$user.kubeconfig <<EOT
apiVersion: v1
kind: Config
clusters: [{name: c, cluster: {server: "https://172.30.0.1:6443", certificate-authority: $CLUSTER_DIR/pki/ca.crt}}]
users: [{name: u, user: {token: $user-token}}]
contexts: [{name: x, context: {cluster: c, user: u}}]
current-context: x
EOT
  done
}

# One line for each request of a ServiceAccount, so that an operator's requests can be counted.
write_audit_policy() {
  cat >audit.yaml <<'EOT'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, userGroups: ["system:serviceaccounts"]}
- {level: None}
EOT
}

# Each probe of a pod starts the container runtime, and crun takes a fraction of runc's CPU time for that. It creates no
# container on a machine that has controllers in both versions of cgroups, so there it gets a view without version 2.
write_runtime() {
  if mountpoint -q /sys/fs/cgroup/unified; then
    cat >runtime <<'EOT'
#!/bin/sh
case " $* " in *" create "*) ;; *) exec crun "$@" ;; esac
exec unshare --mount sh -c 'umount --no-mtab --no-canonicalize /sys/fs/cgroup/unified && exec crun "$@"' crun "$@"
EOT
    chmod +x runtime
  else
    ln -s "$(command -v crun)" runtime
  fi
}

write_containerd() {
  cat >containerd.toml <<EOT
version = 2
root = "$CLUSTER_DIR/containerd/root"
state = "$CLUSTER_DIR/containerd/state"
[grpc]
  address = "$CLUSTER_DIR/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/local/pause:1"
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "$CLUSTER_DIR/cni"
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "$CLUSTER_DIR/registries"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    options = {BinaryName = "$CLUSTER_DIR/runtime"}
EOT
}

write_pod_network() {
  mkdir -p cni
  cat >cni/10-bridge.conflist <<EOT
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true, "ipMasq": false,
   "ipam": {"type": "host-local", "dataDir": "$CLUSTER_DIR/cni-ipam",
            "ranges": [$(each '[{"subnet": "10.244.0.0/24"}]' '[{"subnet": "fd00:244::/64"}]')],
            "routes": [$(each '{"dst": "0.0.0.0/0"}' '{"dst": "::/0"}')]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
EOT
  echo "nameserver $dns_address" >resolv.conf
}

write_kubelet() {
  cat >kubelet.yaml <<EOT
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: "$node_address"
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
failSwapOn: false
maxPods: 250
containerRuntimeEndpoint: unix://$CLUSTER_DIR/containerd.sock
clusterDNS: ["$dns_address"]
clusterDomain: $CLUSTER_DOMAIN
resolvConf: $CLUSTER_DIR/resolv.conf
imageGCHighThresholdPercent: 100
imageGCLowThresholdPercent: 99
# The default is a share of the disk: on a large one, images would be deleted with tens of GB free.
evictionHard: {memory.available: 100Mi, nodefs.available: 2Gi, imagefs.available: 2Gi}
EOT
  # The kubelet knows this field since 1.31.
  [ "$CLUSTER_KUBERNETES" = 1.30 ] || echo "failCgroupV1: false" >>kubelet.yaml
}

write_configuration() {
  write_certificates 2>log/openssl.log || { cat log/openssl.log >&2; return 1; }
  write_users
  write_audit_policy
  write_runtime
  write_containerd
  write_pod_network
  write_kubelet
}
