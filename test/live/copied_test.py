"""A manifest with what many copy from examples: log files in /var/log, and an audit device that is
asked for by a request."""

from dev.stage.clients import self_init
from test.live.live_story import LiveStory, main

LOGS = "/var/log/openbao"
AUDIT = {
    "name": "file-audit",
    "operation": "update",
    "path": "sys/audit/file",
    "auditDevice": {"type": "file", "fileOptions": {"filePath": f"{LOGS}/audit.log"}},
}


class Copied(LiveStory):
    def test_servers_log_and_audit(self):
        self_init.make_account(self.vault.namespace)
        login = self_init.spec(self.vault.namespace)
        self.vault.create(
            3,
            selfInit={**login, "requests": [AUDIT, *login["requests"]]},
            configuration={"logging": {"file": f"{LOGS}/openbao.log", "format": "json"}},
        )
        self.vault.wait_running().wait_voters(3)
        leader = self.vault.leader_endpoint()
        status, devices = leader.call("GET", "sys/audit", token=self.vault.token())
        self.assertEqual(status, 200)
        self.assertEqual(devices["data"]["file/"]["options"]["file_path"], f"{LOGS}/audit.log")


if __name__ == "__main__":
    main()
