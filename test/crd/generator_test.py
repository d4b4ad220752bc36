"""What dev/schema writes after an edit of config/schema, and which mistakes it refuses. Works on a copy."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from dev.schemagen import features
from dev.schemagen.command import CRDS, LINKS, PATH_LIST, ROOT, generate, outputs, update_links
from dev.schemagen.source import SchemaError

CLUSTERS, RESTORES = f"{CRDS}/openbaoclusters.yaml", f"{CRDS}/openbaorestores.yaml"
GENERATED = outputs(ROOT)


class Generator(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.reset_schema()
        shutil.copytree(ROOT / "config/reasons", self.root / "config/reasons")
        for name, text in GENERATED.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
        update_links(self.root, check=False)

    def reset_schema(self):
        shutil.copytree(ROOT / "config/schema", self.root / "config/schema", dirs_exist_ok=True)

    def edit(self, feature, old, new):
        path = self.root / f"config/schema/spec/{feature}.yaml"
        self.assertIn(old, path.read_text())
        path.write_text(path.read_text().replace(old, new, 1))

    def add(self, feature, field):
        self.edit(feature, "\n  properties:\n", f"\n  properties:\n    {field}\n")

    def test_a_description_changes_no_cpp_and_check_writes_nothing(self):
        self.edit("store_target", "for example", "such as")
        self.assertEqual(generate(self.root, check=True), [CLUSTERS, RESTORES])
        self.assertEqual((self.root / CLUSTERS).read_text(), GENERATED[CLUSTERS])

    def test_a_second_copy_of_a_crd_becomes_a_link(self):
        copy, left_over = self.root / LINKS / "openbaotenants.yaml", self.root / LINKS / "openbaoothers.yaml"
        text = copy.read_text()
        copy.unlink()
        for path in (copy, left_over):
            path.write_text(text)
        self.assertEqual(generate(self.root, check=True), [f"{LINKS}/{path.name}" for path in (left_over, copy)])
        self.assertFalse(copy.is_symlink())
        generate(self.root)
        self.assertEqual((copy.is_symlink(), copy.read_text(), left_over.exists()), (True, text, False))

    def test_a_field_of_a_shared_block_reaches_every_use(self):
        self.add("store_target", "class: {type: string, enum: ['y', '1e3']}")
        generate(self.root)
        for name, text in (
            (CLUSTERS, "enum: ['y', '1e3']"),
            (RESTORES, "enum: ['y', '1e3']"),
            (PATH_LIST, "OpenBaoRestore spec.source.target.class string"),
            ("include/baokeeper/api/schema/paths.hpp", "Text class_;"),
            ("src/api/schema/paths.cpp", 'class_(this, "class")'),
            ("src/api/schema/types.cpp", '{"backup.target.class", Shape::Text, "y|1e3"}'),
        ):
            self.assertTrue(text in (self.root / name).read_text(), f"{name} lacks {text}")

    def test_only_an_uncommitted_field_may_be_removed_freely(self):
        git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        for arguments in (["init"], ["add", PATH_LIST], ["commit", "-m", "Release"]):
            subprocess.run([*git, *arguments], cwd=self.root, capture_output=True, check=True)
        self.add("backup", "extra: {type: string}")
        generate(self.root)
        self.reset_schema()
        self.edit("backup", "    jwtAuthRole:", "    role:")
        with self.assertRaisesRegex(SchemaError, r"removal:\n  OpenBaoCluster spec.backup.jwtAuthRole string$"):
            generate(self.root)
        self.assertIn(PATH_LIST, generate(self.root, allow_removal=True))

    def test_mistakes_are_named(self):
        for feature, field, message in (
            ("cluster", "extra: {type: string}", r"spec.extra needs \$inPodHash"),
            ("cluster", "extra: {type: string, $inPodHash: true}", r"OpenBaoCluster spec.extra needs \$feature"),
            ("tenant", "extra: {type: string}", r"OpenBaoTenant spec.extra needs \$feature"),
            ("backup", "extra: {type: string, $feature: nothing}", "has no feature nothing"),
            ("backup", "extra: {type: string, enum: [A], $valueFeatures: {B: acme}}", "has no value B"),
            ("backup", "extra: {type: string, $inPodHash: true}", "only for the top-level"),
            ("backup", "extra: {type: string, maxlength: 3}", "Backup.extra: unknown keyword maxlength"),
            ("backup", "extra: {type: text}", "needs a type"),
            ("backup", "extra: {type: integer}", "needs format"),
            ("backup", "extra: {type: string, enum: [On, Off]}", "quote the values"),
            ("backup", "extra-time: {type: string}", "camelCase"),
            ("backup", "extra: {$ref: Nothing}", "no file has a block Nothing"),
            ("backup", "extra: {$ref: Backup}", "contains itself"),
            ("backup", "extra: {$ref: Duration, type: integer}", "only descriptions may differ"),
            ("backup", "schedule: {type: string}", r"backup.yaml:\d+: the key schedule is repeated"),
            ("backup", "extra: {", "backup.yaml"),
        ):
            self.reset_schema()
            self.add(feature, field)
            with self.subTest(field), self.assertRaisesRegex(SchemaError, message):
                generate(self.root)


class Maturity(unittest.TestCase):
    def test_a_field_says_its_level_and_never_more_than_the_field_above_it(self):
        def field(feature, **more):
            return {"description": "Words.", "$feature": feature, **more}

        mode = {"description": "Mode.", "enum": ["A", "B"], "$valueFeatures": {"A": "beta", "B": "experimental"}}
        outer = field("beta", properties={"inner": field("stable"), "mode": mode})
        whole = field("stable", properties={"spec": {"properties": {"outer": outer, "outermost": field("stable")}}})
        crd = {"spec": {"versions": [{"schema": {"openAPIV3Schema": whole}}]}}
        features.describe_levels(crd, {level: features.Feature("Title", "page.md", level) for level in features.LEVELS})
        self.assertEqual(
            {path: schema["description"] for path, schema in features.marked(crd)},
            {
                "": "Words. Maturity: stable.",
                "spec.outer": "Words. Maturity: beta.",
                "spec.outer.inner": "Words. Maturity: beta.",
                "spec.outer.mode": "Mode. Maturity: beta; experimental with B.",
                "spec.outermost": "Words. Maturity: stable.",
            },
        )

    def test_a_level_needs_its_evidence(self):
        two = ["e2e/a_test.py", "e2e/b_test.py"]
        for level, evidence, message in (
            ("alpha", {}, "must be one of"),
            ("beta", {}, "it is experimental"),
            ("beta", {"tests": ["unit/a_test.cpp"]}, "have real servers"),
            ("stable", {"tests": [two[0], "live/a_test.py"]}, "needs two tests"),
            ("stable", {"tests": two, "needs_workers": True}, "needs a test in e2e/nodes/"),
            ("stable", {"tests": two, "serious": True}, "serious fault"),
        ):
            lack = features.lack_of_evidence(features.Feature("Title", "page.md", level, **evidence))
            self.assertIn(message, lack or "", evidence)

    def test_a_named_test_must_exist(self):
        feature = features.Feature("Title", "README.md", "beta", ["live/gone_test.py"])
        with self.assertRaisesRegex(SchemaError, "names test/live/gone_test.py"):
            features.check_files_exist(ROOT, {"one": feature})


if __name__ == "__main__":
    unittest.main()
