# Sourced by the commands beside it: where a cluster keeps its state, and the processes that make it
# up. A process is known by its id and by the cluster's own network namespace, so an id that was
# reused after a reboot or a crash is never taken for one of ours.

export CLUSTER_DIR=${CLUSTER_DIR:-/tmp/cluster}
export CLUSTER_CACHE=${CLUSTER_CACHE:-$HOME/.cache/cluster}
. "$(dirname "${BASH_SOURCE[0]}")/kubernetes.sh" || exit 2

# The one cluster of this machine is written here, because cgroups and addresses allow only one at a
# time.
registry=/run/baokeeper-cluster

network_namespace() { cat "$CLUSTER_DIR/netns" 2>/dev/null || basename "$CLUSTER_DIR"; }

in_network() { nsenter --net="/run/netns/$(network_namespace)" "$@"; }

containers() { ctr --address "$CLUSTER_DIR/containerd.sock" --namespace k8s.io "$@"; }

# alive NAME: whether the process that was started under this name still runs.
alive() {
  local id
  id=$(cat "$CLUSTER_DIR/$1.pid" 2>/dev/null) && [ -n "$id" ] &&
    [ /proc/"$id"/ns/net -ef "/run/netns/$(network_namespace)" ]
}

# start NAME COMMAND...: runs it in the cluster's network, with its output in log/NAME.log.
start() {
  local name=$1
  shift
  # With Go's default, the API server spends half of its CPU time on garbage collection.
  GOGC=${GOGC:-400} setsid nsenter --net="/run/netns/$(network_namespace)" "$@" \
    >"$CLUSTER_DIR/log/$name.log" 2>&1 </dev/null 9>&- &
  echo $! >"$CLUSTER_DIR/$name.pid"
}

# stop NAME...: TERM, up to five seconds for a clean end, then KILL.
stop() {
  local name
  for name in "$@"; do send_signal TERM "$name"; done
  for name in "$@"; do
    for _ in $(seq 50); do alive "$name" || break; sleep 0.1; done
    send_signal KILL "$name"
  done
}

send_signal() { ! alive "$2" || kill "-$1" "$(cat "$CLUSTER_DIR/$2.pid")" 2>/dev/null || true; }

# wait_for WHAT SECONDS NAME COMMAND...: until the command succeeds; when it never does, shows the
# end of NAME's log.
wait_for() {
  local what=$1 seconds=$2 name=$3
  shift 3
  for _ in $(seq $((seconds * 2))); do
    "$@" >/dev/null 2>&1 && return 0
    sleep 0.5
    alive "$name" || break
  done
  echo "dev/cluster: waited in vain for $what; the end of $CLUSTER_DIR/log/$name.log:" >&2
  tail -n 15 "$CLUSTER_DIR/log/$name.log" >&2
  return 1
}
