# Sourced by process.sh, after CLUSTER_CACHE is set: the Kubernetes version that was asked
# for, its Go module in go/, and the directory of its programs. Each version has its own
# place in the cache, so a switch builds nothing again.

export CLUSTER_KUBERNETES=${CLUSTER_KUBERNETES:-1.34}

case $CLUSTER_KUBERNETES in
  1.34) kube_module=kube kube_directory=$CLUSTER_CACHE ;;
  1.30) kube_module=kube-1.30 kube_directory=$CLUSTER_CACHE/kube-1.30 ;;
  1.37) kube_module=kube-1.37 kube_directory=$CLUSTER_CACHE/kube-1.37 ;;
  *) echo "CLUSTER_KUBERNETES is 1.30, 1.34 or 1.37" >&2; return 2 ;;
esac
