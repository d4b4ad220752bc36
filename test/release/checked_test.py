"""A stranger can check a release with cosign and syft, as docs/release.md says. Nothing but loopback is reachable."""

import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path

import yaml

from dev import ROOT
from dev.releasing import notices, plugin, signing, sysroot, version
from dev.stage import alone
from dev.stage.services.image_registry import Registry
from test.release import shipped, tools

NUMBER = version.version()
FILES = shipped.files_of(shipped.CLONE)
IMAGE = FILES / f"baokeeper-{NUMBER}-image.tar"
# The packages of the sysroot that give nothing to the operator's program.
NOT_LINKED = re.compile(r"base-files|gcc-\d+-base|libgmock-dev|libgtest-dev|linux-libc-dev")


def run(*command, cwd=None):
    program = tools.program(command[0]) if command[0] in tools.VERSIONS else command[0]
    environment = {**os.environ, "SYFT_CHECK_FOR_APP_UPDATE": "false", "COSIGN_PASSWORD": ""}
    return subprocess.run([program, *command[1:]], cwd=cwd, env=environment, capture_output=True, text=True, check=False)


class Check(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def passes(self, *command):
        done = run(*command, cwd=self.directory)
        self.assertEqual(done.returncode, 0, f"{command}\n{done.stdout}{done.stderr}")
        return done.stdout

    def fails(self, words, *command):
        done = run(*command, cwd=self.directory)
        self.assertNotEqual(done.returncode, 0, command)
        self.assertRegex(done.stdout + done.stderr, words)


class Signatures(Check):
    def setUp(self):
        super().setUp()
        shutil.copytree(FILES, self.directory, dirs_exist_ok=True)
        self.key = ["--key", shipped.KEYS / "cosign.pub", "--insecure-ignore-tlog"]
        self.passes("cosign", "generate-key-pair")
        self.other_key = ["--key", "cosign.pub", "--insecure-ignore-tlog"]

    def test_a_changed_file_is_noticed(self):
        sums = ["--bundle", signing.SUMS_BUNDLE, "SHA256SUMS"]
        self.passes("cosign", "verify-blob", *self.key, *sums)
        checked = set(re.findall(r"(\S+): OK", self.passes("sha256sum", "--check", "SHA256SUMS")))
        signatures = {signing.SUMS_BUNDLE, signing.IMAGE_PAYLOAD, signing.IMAGE_SIGNATURE}
        self.assertEqual({file.name for file in FILES.iterdir()} - checked, {"SHA256SUMS", *signatures})
        self.fails("signature", "cosign", "verify-blob", *self.other_key, *sums)

        (self.directory / "install.yaml").write_text("something else")
        self.fails("install.yaml: FAILED", "sha256sum", "--check", "SHA256SUMS")
        (self.directory / "SHA256SUMS").write_text(self.passes("sha256sum", *sorted(checked)))
        self.fails("signature", "cosign", "verify-blob", *self.key, *sums)

    def test_the_image_that_the_chart_names_is_signed_after_the_push(self):
        with tarfile.open(FILES / f"baokeeper-{NUMBER}.tgz") as chart:
            repository, _, digest = yaml.safe_load(chart.extractfile("baokeeper/Chart.yaml"))["annotations"]["image"].partition("@")
        self.assertEqual(repository, shipped.REPOSITORY)
        registry = Registry("127.0.0.1")
        self.addCleanup(registry.close)
        pushed = f"{registry.host}/team/baokeeper"
        self.passes("skopeo", "copy", "--all", "--preserve-digests", "--dest-tls-verify=false",
                    f"oci-archive:{IMAGE}", f"docker://{pushed}:{NUMBER}")
        self.fails("no signatures found", "cosign", "verify", *self.key, f"{pushed}@{digest}")
        attach = ["cosign", "attach", "signature", "--payload", signing.IMAGE_PAYLOAD, "--signature", signing.IMAGE_SIGNATURE]
        self.passes(*attach, f"{pushed}@{digest}")
        self.assertIn(digest, self.passes("cosign", "verify", *self.key, f"{pushed}:{NUMBER}"))
        self.fails("no matching signatures", "cosign", "verify", *self.other_key, f"{pushed}:{NUMBER}")

        other = registry.push("team/baokeeper", NUMBER, "another image under the same tag")
        self.passes(*attach, f"{pushed}@{other}")
        self.fails("no matching signatures", "cosign", "verify", *self.key, f"{pushed}:{NUMBER}")


class Contents(Check):
    def scan(self, architecture):
        self.passes("skopeo", "copy", "--override-arch", architecture, f"oci-archive:{IMAGE}", f"oci:{architecture}")
        return json.loads(self.passes("syft", f"oci-dir:{architecture}", "--output", "json"))

    def test_syft_finds_every_library_with_its_version(self):
        wanted = {name: number for name, number in sysroot.pinned().items() if not NOT_LINKED.fullmatch(name)}
        bill = json.loads((FILES / "sbom.spdx.json").read_text())["packages"]
        for architecture in sysroot.ARCHITECTURES:
            with self.subTest(architecture):
                scanned = self.scan(architecture)
                self.assertEqual((scanned["distro"]["id"], scanned["distro"]["versionCodename"]), ("debian", sysroot.SUITE))
                found = {one["name"]: one for one in scanned["artifacts"]}
                self.assertEqual({name: one["version"] for name, one in found.items()}, wanted)
                # Advisories are filed under the source package.
                self.assertIn("upstream=openssl", found["libssl-dev"]["purl"])
                self.assertEqual(found["libc6-dev"]["metadata"]["architecture"], architecture)
                program = (shipped.CLONE / f"build/release-{architecture}/baokeeper").read_bytes()
                self.assertTrue(f"OpenSSL {wanted['libssl-dev'].partition('-')[0]} ".encode() in program)
                listed = {one["name"]: one for one in bill if one["SPDXID"].startswith(f"SPDXRef-{architecture}-")}
                self.assertEqual(set(listed), {*wanted, "tzdata"})
                self.assertNotIn("NOASSERTION", {one["licenseDeclared"] for one in listed.values()})

    def test_syft_reads_the_bill_of_materials(self):
        read = json.loads(self.passes("syft", "convert", FILES / "sbom.spdx.json", "--output", "json"))["artifacts"]
        self.assertEqual({licence["value"] for one in read if one["name"] == "libssl-dev" for licence in one["licenses"]}, {"Apache-2.0"})

    def test_the_notices_are_in_image_release_and_plugin(self):
        of_release = (FILES / notices.FILE).read_bytes()
        with tarfile.open(shipped.CLONE / "build/release-amd64/image.tar") as saved, tarfile.open(fileobj=saved.extractfile("layer.tar")) as layer:
            image = {entry.name: layer.extractfile(entry).read() for entry in layer if entry.isfile()}
        packages = [Path(name).name for name in image if name.startswith("var/lib/dpkg/status.d/")]
        self.assertIn("libc6-dev", packages)
        for package in packages:
            notice = image[f"usr/share/doc/{package}/copyright"]
            referred = re.findall(rb"usr/share/common-licenses/[\w.+-]*\w", notice)
            for text in (notice, *(image[name.decode()] for name in referred)):
                self.assertTrue(text in of_release, package)
        self.assertIn(b"Version 2.1, February 1999", image["usr/share/common-licenses/LGPL-2.1"])
        self.assertIn(b"linked statically with the GNU C Library", image[f"usr/share/doc/baokeeper/{notices.FILE}"])
        for system in plugin.SYSTEMS:
            with tarfile.open(FILES / plugin.file_name(NUMBER, system)) as packed:
                text = packed.extractfile(notices.FILE).read()
            for words in (b"Boost Software License", b"Victor Zverovich", b"Rich Felker", b"LLVM Exceptions", b"Zig contributors", b"tzdata"):
                self.assertTrue(words in text and words in of_release, words)


class Workflow(Check):
    def test_actionlint_accepts_it(self):
        self.passes("actionlint", ROOT / ".github/workflows/gate.yml")


if __name__ == "__main__":
    lacking = [name for name in tools.VERSIONS if not tools.program(name)] + ["skopeo"] * (not shutil.which("skopeo"))
    if lacking:
        print(f"skipped: this machine lacks {', '.join(lacking)}. Debian has skopeo, and micromamba brings the others")
        sys.exit(77)
    shipped.make()
    if not alone.enter({}):
        print("skipped: this machine allows no network namespace")
        sys.exit(77)
    unittest.main()
