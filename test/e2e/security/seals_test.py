"""Under two writers, the servers get a new key, and then their data moves to another seal."""

import time
from collections import Counter

from dev.stage.cases.story import Story, main
from dev.stage.clients import api
from dev.stage.clients.writer import Writer
from dev.stage.services.key_store import KeyStore, wait_key, wait_sealed_with


class Seals(Story):
    def restarts(self):
        """Pod name -> times that the operator said it restarts the server."""
        told = Counter()
        for event in self.vault.events():
            if event.get("reason") == "RestartingServer":
                times = api.at(event, "series", "count", default=1)
                told[event["note"].split()[0]] += times
        return told

    def play(self, what, change, wait):
        with Writer(self.vault, "-public") as public, Writer(self.vault, "-active") as active:
            began = time.monotonic()
            self.vault.change(unseal=change)
            wait()
            gaps = {"public": public.gap_since(began)[0], "active": active.gap_since(began)[0]}
            took = time.monotonic() - began
        self.assertEqual(public.lost() + active.lost(), [])
        self.record(**{f"{what}_{where}_gap": gap for where, gap in gaps.items()})
        self.record(**{f"{what}_seconds": took})

    def test_a_new_key_and_another_seal(self):
        self.vault = self.cluster().create(3, service={"type": "ClusterIP"})
        self.vault.wait_running().wait_voters(3)
        self.play(
            "new_key",
            {"static": {"currentKeyID": "next"}},
            lambda: wait_key(self.vault, "next"),
        )
        restarts = self.restarts()
        self.assertLessEqual(max(restarts.values()), 3, restarts)

        with KeyStore(self.namespace) as keys:
            keys.keep(keys.token)
            seal = {"static": None, **keys.unseal()}
            self.play("another_seal", seal, lambda: wait_sealed_with(self.vault, "transit"))
            for pod in self.vault.pods():
                api.delete("Pod", self.namespace, pod["metadata"]["name"])
            self.vault.wait_running().wait_voters(3)
            self.vault.change(deletionPolicy="DeleteAll")
            self.vault.delete()
            self.vault.wait_gone()


if __name__ == "__main__":
    main()
