"""Every path and glob in the code spans and commands of a page matches something in the tree.

On every page, a word that begins with a top folder must match from the top, or from the page's folder. On the pages for
developers, so must the end of a path that names a source file or a folder, such as `rolling/decide.cpp`. A word in
capitals, such as NAME, stands for any name, but not for several folders.
"""

import functools
import posixpath
import re
import unittest

from test.docs import pages

FOR_DEVELOPERS = re.compile(r"docs/(architecture|testing|quality|coroutines)\.md|(bench|config|dev|test)/")
# In the manual, config/urls is a path of OpenBao.
FROM_THE_TOP = re.compile(r"(\.ci|bench|cmake|dev|docs|helm|include|src|test|config/(samples|crd|schema))/")
SOURCE_OR_FOLDER = re.compile(r".*[\w*](\.(cpp|hpp|inc|py|txt|yaml|cmake|md|tpl)|/)")
GENERATED = ("build/", "bench/results/")


def words_of_code(text):
    spans = [found[0] for found in pages.INLINE.finditer(pages.CODE.sub("", text))]
    commands = re.findall(r"^ {4,}(?:[A-Z_]+=\S+ )*[\w.]+/.*", text, re.MULTILINE)
    words = re.findall(r"[^\s`'\"()=,;:]+", " ".join(spans + commands + [found[0] for found in pages.CODE.finditer(text)]))
    return {word for word in words if re.fullmatch(r"[\w.*][\w./*+-]*", word) and not word.startswith(GENERATED)}


@functools.cache
def tree():
    """One line for each file and folder, with a slash before it and, for a folder, behind it."""
    folders = {name[: found.end()] for name in pages.tracked() for found in re.finditer("/", name)}
    return "\n".join(f"/{name}" for name in sorted({*pages.tracked(), *folders}))


def matches(path, anywhere=False):
    parts = re.split(r"(\*|(?<![A-Za-z])(?!README)[A-Z]{3,}(?![A-Za-z]))", path)
    pattern = "".join("[^/\n]*" if index % 2 else re.escape(part) for index, part in enumerate(parts))
    return re.search(f"{'' if anywhere else '^'}/{pattern}/?$", tree(), re.MULTILINE) is not None


def unmatched(page, text):
    found = []
    for word in sorted(words_of_code(text)):
        from_top = FROM_THE_TOP.match(word) or (FOR_DEVELOPERS.match(page) and word.startswith("config/"))
        if from_top or (FOR_DEVELOPERS.match(page) and SOURCE_OR_FOLDER.fullmatch(word)):
            beside = posixpath.normpath(posixpath.join(posixpath.dirname(page), word))
            if not matches(word, anywhere=not from_top) and not matches(beside):
                found.append(f"{page}: {word}")
    return found


class Paths(unittest.TestCase):
    maxDiff = None

    def test_every_path_and_glob_matches(self):
        self.assertEqual([word for page in pages.names() for word in unmatched(page, pages.text(page))], [])

    def test_what_matches_nothing_is_found(self):
        good = ["test/scenario/stories/*/upgrade_*", "test/unit/MODULE/NAME_test.cpp", "rolling/decide.cpp", "dev/test"]
        bad = ["dev/nothing", "olling/decide.cpp", "test/scenario/stories/NAME.txt", "test/scenario/stories/upgrade_*"]
        for text in (" ".join(f"`ls {word}`" for word in good + bad), "    dev/python " + " ".join(good + bad)):
            self.assertEqual(unmatched("docs/testing.md", text), [f"docs/testing.md: {word}" for word in bad])


if __name__ == "__main__":
    unittest.main()
