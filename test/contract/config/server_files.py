"""Golden configuration files made startable: placeholders filled in, paths in a scratch directory,
free ports on 127.0.0.1.

Nothing else is changed.
"""

import pathlib
import re
import socket

GOLDEN = pathlib.Path(__file__).resolve().parents[2] / "golden"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class ServerFile:
    """One golden file for one server. `ports` maps the ports in the file to those it was given."""

    def __init__(self, text, scratch):
        self.ports = {}
        self.tls = "tls_cert_file" in text
        text = text.replace("$${HOSTNAME}", "demo-0").replace("$${POD_IP}", "127.0.0.1")
        text = text.replace("demo-0.demo.team.svc", "127.0.0.1")
        text = re.sub(r"\[::\]:(\d+)|127\.0\.0\.1:(820[01])", self._port, text)
        # Before any path in the scratch directory, which may itself be in /tmp.
        text = text.replace('"/tmp/', f'"{scratch}/')
        for path in ("/etc/bao", "/bao/data", "/openbao/plugins"):
            (scratch / path[1:]).mkdir(parents=True, exist_ok=True)
            text = re.sub(re.escape(path) + r'(?=[/"])', f"{scratch}{path}", text)
        self.text = text

    def _port(self, match):
        number = int(match.group(1) or match.group(2))
        if number not in self.ports:
            self.ports[number] = free_port()
        return f"127.0.0.1:{self.ports[number]}"


def oldest_server(case):
    """The first version that knows everything in the file, from the case's second document."""
    found = re.search(r"^oldestServer: (\S+)", case.with_suffix(".yaml").read_text(), re.M)
    return found.group(1) if found else "2.6.0"
