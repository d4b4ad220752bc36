"""A cluster's whole life with the IP families and the domain that the node has.

    CLUSTER_IP_FAMILIES=IPv6 CLUSTER_DOMAIN=corp.test dev/e2e network
    CLUSTER_IP_FAMILIES=IPv4,IPv6 dev/e2e network
"""

from dev.stage import DOMAIN, IP_FAMILIES
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients import api
from dev.stage.clients.openbao import Endpoint
from dev.stage.waiting import until


def families(addresses):
    return ["IPv6" if ":" in address else "IPv4" for address in addresses]


class Network(WholeLifeStory):
    def test_whole_life(self):
        vault = self.begin(service={"type": "ClusterIP", "ipFamilyPolicy": "PreferDualStack"})
        if (IP_FAMILIES, DOMAIN) == (["IPv4"], "cluster.local"):
            self.wait_ready(vault)  # the other stories of this folder play the whole life on such a node
        else:
            self.live(vault)
        for pod in vault.pods():
            self.assertCountEqual(families(one["ip"] for one in pod["status"]["podIPs"]), IP_FAMILIES)

        addresses = api.get("Service", self.namespace, "vault-public")["spec"]["clusterIPs"]
        self.assertEqual(families(addresses), IP_FAMILIES)
        for address in addresses:
            public = Endpoint(address, vault.ca(), f"vault-public.{self.namespace}.svc.{DOMAIN}")
            self.assertTrue(vault.write(public, "by", address))

        vault.change(service={"ipFamilyPolicy": "SingleStack"})
        left = lambda: api.get("Service", self.namespace, "vault-public")["spec"]["clusterIPs"]
        until("the Service to keep its first address alone", lambda: left() == addresses[:1], 30, last=left)


if __name__ == "__main__":
    main()
