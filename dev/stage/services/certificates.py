"""Certificates of tests: as a person has them (a root, an intermediate CA, one for the servers), or for one server."""

import base64
import subprocess
import tempfile
from pathlib import Path

from dev.stage.clients import api

SIGNS = "keyUsage=critical,keyCertSign"  # Python refuses a CA without it


def _openssl(directory, *arguments):
    command = ["openssl", *arguments]
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True)
    if done.returncode:
        raise RuntimeError(f"{' '.join(command)}: {done.stderr}")


def issue(directory, names):
    """Paths of CA, certificate (of `names`, as in "DNS:a,IP:::1") and key, made in `directory`."""
    directory = Path(directory)
    _issue(directory, "ca", None, "")
    _issue(directory, "tls", "ca", f"subjectAltName={names}")
    return tuple(directory / name for name in ("ca.crt", "tls.crt", "tls.key"))


def _issue(directory, name, issuer, extensions):
    subject = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    subject += ["-keyout", f"{name}.key", "-subj", f"/CN={name}"]
    if issuer is None:
        _openssl(directory, "req", "-x509", *subject, "-out", f"{name}.crt", "-days", "365", "-addext", SIGNS)
        return
    (directory / "extensions").write_text(extensions)
    _openssl(directory, "req", "-new", *subject, "-out", f"{name}.csr")
    _openssl(directory, "x509", "-req", "-in", f"{name}.csr", "-out", f"{name}.crt", "-days", "90",
             "-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key", "-CAcreateserial",
             "-extfile", "extensions")


def bring(namespace, cluster):
    """Makes, or replaces, both Secrets of tls.mode External. Gives the server's certificate."""
    names = [f"openbao-cluster-{cluster}.local", f"*.{cluster}.{namespace}.svc"]
    names += [f"{cluster}{end}.{namespace}.svc" for end in ("", "-active", "-public")]
    with tempfile.TemporaryDirectory() as made:
        directory = Path(made)
        _issue(directory, "root", None, "")
        _issue(directory, "between", "root", f"basicConstraints=critical,CA:true\n{SIGNS}")
        _issue(directory, "server", "between",
               "extendedKeyUsage=serverAuth\nsubjectAltName=" + ",".join(f"DNS:{n}" for n in names))
        read = lambda name: (directory / name).read_bytes()
        root, leaf = read("root.crt"), read("server.crt")
        put(namespace, f"{cluster}-tls-ca", {"ca.crt": root})
        put(namespace, f"{cluster}-tls-server",
            {"tls.crt": leaf + read("between.crt"), "tls.key": read("server.key"), "ca.crt": root})
    return leaf


def put(namespace, name, data):
    encoded = {key: base64.b64encode(value).decode() for key, value in data.items()}
    if api.get("Secret", namespace, name):
        api.merge("Secret", namespace, name, {"data": encoded})
        return
    api.create({
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": name, "namespace": namespace},
        "data": encoded,
    })
