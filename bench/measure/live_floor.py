"""What three real servers need in the sandbox's network by themselves: no operator, no API server.

Configuration and calls are written by hand. Prints the seconds until all three vote.
"""

import http.client
import json
import os
import ssl
import subprocess
import time

from dev.sandbox import DATA, HOSTS, images, network, world
from dev.sandbox.container import Container
from dev.stage.clients.cluster import VERSION
from dev.stage.waiting import until

CONFIG = """
api_addr = "https://{name}:8200"
cluster_addr = "https://{name}:8201"
listener "tcp" {{
  address = "[::]:8200"
  cluster_address = "[::]:8201"
  tls_cert_file = "/etc/bao/tls.crt"
  tls_key_file = "/etc/bao/tls.key"
}}
seal "static" {{
  current_key = "file:///etc/bao/unseal"
  current_key_id = "k1"
}}
storage "raft" {{
  path = "/bao/data"
  node_id = "{name}"
  performance_multiplier = 1
  autopilot_reconcile_interval = "1s"
  autopilot_update_interval = "500ms"
{join}}}
"""
JOIN = """  retry_join {{
    leader_api_addr = "https://{other}:8200"
    leader_ca_cert_file = "/etc/bao/tls.crt"
  }}
"""
NAMES = [f"floor-{ordinal}" for ordinal in range(3)]


def write_files(home):
    """One certificate that all three show and trust, and the seal's key."""
    home.mkdir(parents=True)
    names = ",".join(f"DNS:{name}" for name in NAMES)
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
    command += f" -subj /CN=floor -addext subjectAltName={names}"
    command += f" -keyout {home}/tls.key -out {home}/tls.crt"
    subprocess.run(command.split(), check=True, capture_output=True)
    (home / "unseal").write_bytes(os.urandom(32))


def start(name, attachment, common):
    home, data = DATA / name, DATA / f"{name}-data"
    home.mkdir()
    data.mkdir()
    for file in common.iterdir():
        (home / file.name).write_bytes(file.read_bytes())
    join = "".join(JOIN.format(other=other) for other in NAMES if other != name)
    (home / "config.hcl").write_text(CONFIG.format(name=name, join=join))
    spec = {"command": ["bao", "server", "-config=/etc/bao/config.hcl"]}
    root = images.Images(None).root_of(f"{images.OPENBAO[0]}:{VERSION}")
    mounts = [(home, "/etc/bao", False), (data, "/bao/data", True), (HOSTS, "/etc/hosts", False)]
    log, message = DATA / f"{name}.log", DATA / f"{name}.message"
    return Container(spec, (100, 1000), root, mounts, attachment, {}, log, message)


class Server:
    def __init__(self, address, authority):
        self._address, self._context = address, ssl.create_default_context(cafile=authority)
        self._context.check_hostname = False

    def call(self, method, path, body=None, token=None):
        connection = http.client.HTTPSConnection(
            self._address, 8200, context=self._context, timeout=20
        )
        try:
            headers = {"X-Vault-Token": token} if token else {}
            connection.request(method, "/v1/" + path, json.dumps(body) if body else None, headers)
            answer = connection.getresponse()
            return answer.status, json.loads(answer.read() or b"{}")
        except OSError:
            return 0, {}
        finally:
            connection.close()


def main():
    world.open_data()
    common = DATA / "common"
    write_files(common)
    attachments = {name: network.Attachment() for name in NAMES}
    lines = [f"{attachment.address} {name}" for name, attachment in attachments.items()]
    HOSTS.write_text("127.0.0.1 localhost\n" + "\n".join(lines) + "\n")
    began = time.monotonic()
    servers = [start(name, attachment, common) for name, attachment in attachments.items()]
    first = Server(attachments[NAMES[0]].address, common / "tls.crt")
    until("the first server to listen", lambda: first.call("GET", "sys/health")[0] == 501, 60, 0.05)
    keys = first.call("PUT", "sys/init", {"recovery_shares": 1, "recovery_threshold": 1})[1]

    def all_vote():
        _status, answer = first.call(
            "GET", "sys/storage/raft/configuration", token=keys["root_token"]
        )
        peers = answer.get("data", {}).get("config", {}).get("servers", [])
        return sum(peer["voter"] for peer in peers) == len(NAMES)

    until("all servers to vote", all_vote, 60, 0.05)
    print(f"{time.monotonic() - began:.2f}", flush=True)
    for server in servers:
        server.close()


if __name__ == "__main__":
    main()
