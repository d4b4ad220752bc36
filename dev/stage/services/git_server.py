"""A Git repository that Flux and Argo CD can clone: git's own HTTP backend on a free port of the loopback address.

It lives as long as the story that made it.
"""

import http.server
import os
import shutil
import subprocess
import threading


class _Backend(http.server.BaseHTTPRequestHandler):
    """Hands each request to `git http-backend`, which is a CGI program."""

    def answer(self):
        path, _, query = self.path.partition("?")
        environment = {
            **os.environ,
            "GIT_PROJECT_ROOT": str(self.server.root),  # type: ignore[attr-defined]
            "GIT_HTTP_EXPORT_ALL": "1",
            "REQUEST_METHOD": self.command,
            "PATH_INFO": path,
            "QUERY_STRING": query,
            "CONTENT_TYPE": self.headers.get("Content-Type", ""),
            "HTTP_CONTENT_ENCODING": self.headers.get("Content-Encoding", ""),
        }
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        said = subprocess.run(
            ["git", "http-backend"], input=body, env=environment, capture_output=True, check=False
        ).stdout
        head, _, content = said.partition(b"\r\n\r\n")
        headers = dict(line.split(": ", 1) for line in head.decode().splitlines())
        self.send_response(int(headers.pop("Status", "200").split()[0]))
        for name, value in {**headers, "Content-Length": str(len(content))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = answer

    def log_message(self, *_words):
        pass


class GitServer:
    def __init__(self, directory):
        self.tree = directory / "platform"
        self.tree.mkdir()
        self._git("init", "--quiet", "--initial-branch=main")
        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), _Backend)
        self._server.root = directory  # type: ignore[attr-defined]
        threading.Thread(target=self._server.serve_forever, daemon=True).start()
        self.url = f"http://127.0.0.1:{self._server.server_port}/platform/.git"

    def _git(self, *words):
        who = ["-c", "user.name=story", "-c", "user.email=story@example.org"]
        command = ["git", "-C", str(self.tree), *who, *words]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()

    def copy(self, source, path):
        shutil.copytree(source, self.tree / path, dirs_exist_ok=True)

    def commit(self, files=None, tag=None):
        """Writes the files (path -> text) and commits all that has changed; gives the commit."""
        for path, text in (files or {}).items():
            (self.tree / path).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / path).write_text(text)
        self._git("add", "--all")
        self._git("commit", "--quiet", "--message=a change")
        if tag:
            self._git("tag", tag)
        return self._git("rev-parse", "HEAD")

    def close(self):
        self._server.shutdown()
        self._server.server_close()
