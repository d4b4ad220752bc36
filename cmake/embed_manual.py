#!/usr/bin/python3
"""Writes a C++ file with the pages of the manual: embed_manual.py OUTPUT.cpp DOCS

src/plugin/explain/pages.hpp declares what it defines. The text is not compressed, because the plugin is built without zlib.
"""
import pathlib
import sys

END = ')~manual~"'


def row(docs: str, page: pathlib.Path) -> str:
    text = page.read_text(encoding='utf-8')
    if END in text:
        sys.exit(f'{page} has {END}, which would end its string')
    return f'    {{"{page.relative_to(docs).with_suffix("").as_posix()}", {{R"~manual~({text}{END}, {len(text.encode())}}}}},\n'


def main(output: str, docs: str) -> None:
    rows = ''.join(row(docs, page) for page in sorted(pathlib.Path(docs).rglob('*.md')))
    source = f"""// Made by cmake/embed_manual.py.
#include "explain/pages.hpp"

namespace baokeeper::plugin {{

constexpr ManualPage kPages[] = {{
{rows}}};

std::span<const ManualPage> manual_pages() {{ return kPages; }}

}}  // namespace baokeeper::plugin
"""
    pathlib.Path(output).write_text(source, encoding='utf-8')


if __name__ == '__main__':
    main(*sys.argv[1:])
