#!/usr/bin/python3
"""Writes a C++ file with the content of YAML files, packed: pack.py OUTPUT.cpp NAME FILE...

NAME is declared in src/crds/packed.hpp. The text is one JSON array with the documents of all files, in the order given,
compressed by zlib.
"""
import json
import pathlib
import sys
import zlib

import yaml

BYTES_A_LINE = 40


def documents(path):
    found = [document for document in yaml.load_all(path.read_text(), yaml.CSafeLoader) if document]
    for document in found:
        # The program writes its own version there, and must not take Argo CD's options from whoever set them.
        document['metadata'].pop('annotations', None)
    return found


def source(name, text):
    packed = zlib.compress(text, 9)
    lines = [packed[start : start + BYTES_A_LINE] for start in range(0, len(packed), BYTES_A_LINE)]
    # Three octal digits each: a digit that follows cannot be taken for a part of the number.
    literal = '\n'.join('    "' + ''.join(f'\\{byte:03o}' for byte in line) + '"' for line in lines)
    return f"""// Made by cmake/pack.py.
#include "packed.hpp"

namespace baokeeper::crds {{

const Packed {name}{{{{
{literal},
    {len(packed)}}}, {len(text)}}};

}}  // namespace baokeeper::crds
"""


def main(output, name, *files):
    found = [document for file in files for document in documents(pathlib.Path(file))]
    text = json.dumps(found, separators=(',', ':'), ensure_ascii=False).encode()
    pathlib.Path(output).write_text(source(name, text))


if __name__ == '__main__':
    main(*sys.argv[1:])
