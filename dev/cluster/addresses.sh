# Sourced by up: the cluster's addresses, for the IP families and the domain that were asked for.
# They exist only inside the cluster's own network namespace. Each list has the first family first.

export CLUSTER_IP_FAMILIES=${CLUSTER_IP_FAMILIES:-IPv4}
export CLUSTER_DOMAIN=${CLUSTER_DOMAIN:-cluster.local}

case $CLUSTER_IP_FAMILIES in
  IPv4 | IPv6 | IPv4,IPv6 | IPv6,IPv4) ;;
  *) echo "CLUSTER_IP_FAMILIES is IPv4, IPv6, IPv4,IPv6 or IPv6,IPv4" >&2; exit 2 ;;
esac

# each FOR_IPV4 FOR_IPV6: one value for each family, with commas between them.
each() {
  local list=${CLUSTER_IP_FAMILIES/IPv4/"$1"}
  echo "${list/IPv6/"$2"}"
}

first() { [[ $CLUSTER_IP_FAMILIES = IPv4* ]] && echo "$1" || echo "$2"; }

node_addresses=$(each 172.30.0.1 fd00:30::1)
node_address=${node_addresses%%,*}
pod_ranges=$(each 10.244.0.0/16 fd00:244::/56)
service_ranges=$(each 10.96.0.0/16 fd00:96::/112)
api_address=$(first 10.96.0.1 fd00:96::1)
dns_address=$(first 10.96.0.10 fd00:96::a)
