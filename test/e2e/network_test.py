#!/usr/bin/env python3
"""A cluster's whole life with the IP families and the domain that the node has.

    CLUSTER_IP_FAMILIES=IPv6 CLUSTER_DOMAIN=corp.test dev/e2e network
    CLUSTER_IP_FAMILIES=IPv4,IPv6 dev/e2e network
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "dev"))
from stage import DOMAIN, IP_FAMILIES, api
from stage.openbao import Endpoint
from stage.story import main
from stage.waiting import until
from stage.whole_life import WholeLifeStory


def families(addresses):
    return ["IPv6" if ":" in address else "IPv4" for address in addresses]


class Network(WholeLifeStory):
    def test_whole_life(self):
        vault = self.begin(service={"type": "ClusterIP", "ipFamilyPolicy": "PreferDualStack"})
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
