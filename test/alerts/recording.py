"""An upgrade as Prometheus saw it, kept in upgrade.yaml for tests that need no servers.

The file has the form in which promtool takes series, and what the alerts and the dashboard read. Its
times begin at 0, as promtool's clock does, and so do the Unix times in values.
"""

import json
import pathlib
import re

from test.alerts import dashboard, promtool

FILE = pathlib.Path(__file__).parent / "upgrade.yaml"
NAMESPACE, CLUSTER = "team", "vault"
HEAD = """# Metrics of a real upgrade of three servers from 2.6.2 to 2.7.2, one sample a second, after a backup and a restore test.
# Written by BAOKEEPER_REWRITE=1 dev/python test/alerts/upgrade_test.py.
"""


def _samples(values):
    """How many a series in promtool's words has."""
    return sum(int(times) + (word != "_") if times else 1 for word, times in re.findall(r"(\S+?)(?:x(\d+))?(?:\s|$)", values))


def length():
    """In seconds."""
    return _samples(re.search(r'values: "(.*)"', FILE.read_text(encoding="utf-8"))[1]) - 1


def metrics():
    """The names that alerts and dashboard read."""
    read = promtool.ALERTS.read_text(encoding="utf-8") + dashboard.DASHBOARD.read_text(encoding="utf-8")
    return sorted(set(re.findall(r"\b(?:baokeeper|openbao|leader|controller|workqueue|reactor|rest|process)_\w+", read)))


def name_of(labels):
    shown = ", ".join(f"{name}={json.dumps(value)}" for name, value in sorted(labels.items()) if name != "__name__")
    return f"{labels['__name__']}{{{shown}}}"


def _number(value, shift):
    number = float(value) - shift
    return f"{number:.6g}" if abs(number) < 1e5 else f"{number:.0f}"


def _run(value, count):
    """Of a missing sample promtool wants to know how many there are, of others how many more."""
    if value == "_":
        return f"_x{count}"
    return value if count == 1 else f"{value}x{count - 1}"


def values_of(samples, begin, end, shift):
    """1x3 0 _x2: repeated ones once, with how often they come again."""
    known = {int(at): _number(value, shift) for at, value in samples}
    runs = []
    for second in range(begin, end + 1):
        value = known.get(second, "_")
        if runs and runs[-1][0] == value:
            runs[-1][1] += 1
        else:
            runs.append([value, 1])
    return " ".join(_run(value, count) for value, count in runs)


def write(prometheus, namespace, begin, end):
    """`namespace`: of the cluster; others had other clusters."""
    begin, end = int(begin), int(end)
    lines = []
    for series in prometheus.over(f'{{__name__=~"{"|".join(metrics())}"}}', begin, end):
        labels = series["metric"]
        if labels.get("namespace", namespace) != namespace:
            continue
        labels.update({"namespace": NAMESPACE} if "namespace" in labels else {}, instance="operator:8443")
        is_time = labels["__name__"].endswith("_timestamp_seconds")
        values = values_of(series["values"], begin, end, begin if is_time else 0)
        lines.append(f"- series: {json.dumps(name_of(labels))}\n  values: {json.dumps(values)}\n")
    FILE.write_text(HEAD + "".join(sorted(lines)), encoding="utf-8")
