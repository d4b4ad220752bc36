"""Manifests as somebody writes them who has read nothing but `kubectl explain`.

For every field of a spec: the smallest manifest with that field set to what its own description says: each value of its
enumeration, its example, what it says about being absent, its bounds; else any value of its type. What the field cannot
be without (required siblings, the type or mode that its block belongs to) is filled in the same way.
"""
import copy
import re

import yaml

MINIMAL = {'version': '2.7.2', 'profile': 'Development', 'replicas': 1, 'storage': {'size': '1Gi'}, 'tls': {'enabled': True}}
# "for example VALUE" and "absent means VALUE", up to what cannot be part of a value.
EXAMPLE = re.compile(r'for example (?:the \w+ )?(\[.*?\]|.+?)(?=;|,? (?:or|and|means|on|for|in|is) |, |\.$|\. [A-Z]|$| \()')
# A plain word is English: "the default class", "all".
ABSENT = re.compile(r'absent means (?=\S*[^a-z\s,;.])(\S+?)(?=[,;.]?(?: |$))')
TIME = '2026-01-02T03:04:05Z'
# How a rule complains about what stands beside a field; then the value itself is not to blame.
BESIDE = 'Invalid value: "object"'
SPELT = {'gcpCloudKMS': 'gcpckms'}
# A field below the first belongs to the value of the second.
DISCRIMINATORS = (
    (re.compile(r'^(?P<at>(.*\.)?tls)\.acme$'), 'mode', lambda _block: 'ACME'),
    (re.compile(r'^(?P<at>(.*\.)?unseal)\.(?P<block>static|transit|awskms|azureKeyVault|gcpCloudKMS|kmip|ocikms|pkcs11|kms)$'), 'type', lambda block: SPELT.get(block, block.lower())),
    (re.compile(r'^(?P<at>.*(audit|auditDevice)(\[\])?)\.(?P<block>file|http|socket|syslog)Options$'), 'type', str),
    (re.compile(r'^(?P<at>.*[tT]arget)\.(?P<block>s3|gcs|azure)$'), 'provider', str),
    (re.compile(r'^(?P<at>service)\.(loadBalancer\w+|nodePort|externalTrafficPolicy)$'), 'type', lambda _block: 'LoadBalancer'),
)


def fields(schema, path=''):
    """(path, schema) of every property; [] steps into the items of a list."""
    for name, child in schema.get('properties', {}).items():
        here = f'{path}.{name}' if path else name
        yield here, child
        yield from fields(child, here)
        yield from fields(child.get('items', {}), here + '[]')


def examples(schema):
    """What the description offers as values, as text."""
    return [found.strip('"') for found in EXAMPLE.findall(schema.get('description', ''))]


def _typed(text, schema):
    """The text as a value of the schema's type, or None."""
    kind = schema.get('type')
    if kind == 'array':
        if schema['items'].get('type') == 'object':
            return None
        return yaml.safe_load(text) if text.startswith('[') else [text]
    if kind == 'integer':
        return int(text) if re.fullmatch(r'-?\d+', text) else None
    if kind == 'boolean':
        return {'true': True, 'false': False}.get(text)
    return text if kind == 'string' or 'pattern' in schema or schema.get('x-kubernetes-int-or-string') else None


def told(schema):
    """Values that enumeration, default and description offer: these must be accepted."""
    values = list(schema.get('enum', []))
    if 'default' in schema and not isinstance(schema['default'], (dict, list)):
        values.append(schema['default'])
    if schema.get('type') == 'array':
        return [[value] for value in told(schema['items'])] + offered(schema, schema)
    return values + offered(schema, schema)  # an object's description gives no object


def offered(describing, schema):
    texts = examples(describing) + ABSENT.findall(describing.get('description', ''))
    typed = [_typed(text, schema) for text in texts if not text.startswith('<')]
    return [value for value in typed if value is not None]


def guesses(schema):
    """Values of the type, where nothing better is told: accepted, or refused by path."""
    kind = schema.get('type')
    if kind == 'boolean':
        return [True, False]
    if kind == 'integer':
        return sorted({schema.get('minimum', 0), schema.get('minimum', 0) + 1, schema.get('maximum', 1)})
    if kind == 'array':
        return [[any_value(schema['items'])]]
    if kind == 'object' and 'properties' in schema:
        return [filled(schema)]
    if kind == 'object' and isinstance(schema.get('additionalProperties'), dict):
        return [{'example': any_value(schema['additionalProperties'])}]
    if schema.get('x-kubernetes-int-or-string'):
        return [1, '1']
    if kind == 'object' or schema.get('x-kubernetes-preserve-unknown-fields'):
        return [{'example': 'x'}]
    return [TIME if schema.get('format') == 'date-time' else 'example']


def any_value(schema):
    return (told(schema) or guesses(schema))[0]


def filled(schema):
    """An object with what it requires."""
    return {name: any_value(schema['properties'][name]) for name in schema.get('required', [])}


def manifest(schema, path, value):
    """The spec with `value` at `path`."""
    spec = copy.deepcopy(MINIMAL)
    here, steps = spec, path.split('.')
    walked = ''
    for step in steps[:-1]:
        name = step.removesuffix('[]')
        child = schema['properties'][name]
        walked = f'{walked}.{step}' if walked else step
        if step.endswith('[]'):
            schema = child['items']
            here[name] = [filled(schema)]
            here = here[name][0]
        else:
            schema = child
            here[name] = {**filled(schema), **here.get(name, {})}
            here = here[name]
    here[steps[-1]] = value
    _set_discriminators(spec, path)
    return spec


def _set_discriminators(spec, path):
    """The type or mode of each block that the path goes through."""
    steps = path.split('.')
    for depth in range(1, len(steps) + 1):
        prefix = '.'.join(steps[:depth])
        for pattern, name, spelt in DISCRIMINATORS:
            found = pattern.match(prefix)
            if found:
                here = spec
                for step in found['at'].split('.'):
                    here = here[step.removesuffix('[]')]
                    here = here[0] if step.endswith('[]') else here
                here[name] = spelt(found.groupdict().get('block') or '')


def manifests(schema):
    """(path, value, whether the description told it, spec) for every field."""
    for path, field in fields(schema):
        values = told(field)
        for value in values:
            yield path, value, True, manifest(schema, path, value)
        for value in [] if values and field.get('type') != 'boolean' else guesses(field):
            yield path, value, False, manifest(schema, path, value)


def refuses_value(words, path):
    """Whether it is the value at the path that is refused, and not what is missing beside it."""
    here = re.escape('spec.' + path.replace('[]', '[0]'))
    return re.search(rf'{here}(\[0\])?: (?!{BESIDE})', words) is not None
