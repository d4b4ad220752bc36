"""A cluster that initialises itself gives each of two people a share of its recovery key."""

import re
from pathlib import Path

from dev.stage.clients import self_init
from test.live.live_story import LiveStory, main

MANIFEST = Path(__file__).resolve().parents[1] / "golden" / "self_init" / "recovery_keys.yaml"


class RecoveryKeys(LiveStory):
    def test_people_fetch_their_shares(self):
        text = MANIFEST.read_text()
        keys = re.findall(r"pgpPublicKey: (\S+)", text)
        people = [{"name": f"p{at}", "pgpPublicKey": key} for at, key in enumerate(keys)]
        self_init.make_account(self.vault.namespace)
        self.vault.create(
            3,
            selfInit=self_init.spec(self.vault.namespace),
            recoveryKeys={"initial": {"shares": 2, "threshold": 2, "recipients": people}},
        ).wait_running()
        leader, token = self.vault.leader_endpoint(), self.vault.token()
        status, answer = leader.call("GET", "sys/rotate/recovery/backup", token=token)
        self.assertEqual(status, 200, answer)
        shares = answer["data"]["keys_base64"]
        self.assertEqual([len(one) for one in shares.values()], [1, 1])
        self.assertIn(re.search(r"fingerprint: (\w+)", text)[1].lower(), shares)


if __name__ == "__main__":
    main()
