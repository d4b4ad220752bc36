"""Before OpenBao 2.7.3 a raised request limit does not hold for what a standby forwards, and the operator says so."""

from dev.stage.clients.cluster import NEWER_VERSION
from dev.stage.waiting import until
from test.live.live_story import LiveStory, main

MANY_STRINGS = {f"key-{number}": "value" for number in range(1500)}


class ForwardedLimits(LiveStory):
    def notices(self):
        return [one for one in self.vault.events() if "maxRequestJSONStrings" in one.get("note", "")]

    def test_the_notice_is_true_and_its_advice_helps(self):
        vault, limits = self.vault, {"listener": {"maxRequestJSONStrings": 10_000}}
        vault.create(3, version=NEWER_VERSION, configuration=limits, service={"type": "ClusterIP"})
        vault.wait_running().wait_following()
        write = lambda endpoint: endpoint.call("PUT", "kv/many", MANY_STRINGS, vault.token())[0]
        leader = vault.leader()
        for name, server in vault.servers().items():
            self.assertEqual(write(server) == 204, name == leader, name)
        told = until("the notice", self.notices, 30)
        self.assertIn("spec.service.target: Active", told[0]["note"])

        vault.change(service={"target": "Active"})
        vault.wait_running()
        public = vault.service("-public")
        until("every write to succeed", lambda: all(write(public) == 204 for _ in range(20)), 30)
        self.assertEqual(self.notices(), told)


if __name__ == "__main__":
    main(NEWER_VERSION)
