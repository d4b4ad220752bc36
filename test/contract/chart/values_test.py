"""Values under the names that people know from other charts do what they do there.

usage: dev/python test/contract/chart/values_test.py [unittest arguments]

Rendering needs helm; see test/manifests_test.py, whose helpers this uses.
"""

import contextlib
import json
import re
import shutil
import tempfile
import unittest
from pathlib import Path

import yaml

from test import manifests_test as manifests

# What a person can do without, each with what it is when it is wanted.
OPTIONAL = {
    "global": {"imageRegistry": "registry.example:5000"},
    "networkPolicy": {"enabled": False},
    "watchSelector": "a=b",
    "leaseName": "mine",
    "admissionPolicies": {"mode": "Deny"},
    "serviceMonitor": {"enabled": True},
    "prometheusRule": {"enabled": True, "additionalGroups": [{"name": "mine", "rules": []}]},
    "commonLabels": {"a": "b"},
    "podLabels": {"a": "b"},
    "podSecurityContext": {"fsGroup": 1},
    "securityContext": {"runAsNonRoot": True},
    "podAnnotations": {"a": "b"},
    "nodeSelector": {"a": "b"},
    "tolerations": [{"key": "a"}],
    "affinity": {"podAffinity": {}},
    "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}],
    "extraArgs": ["--slots=3"],
    "extraArguments": ["--slots=3"],
    "extraEnv": [{"name": "A", "value": "b"}],
    "imagePullSecrets": [{"name": "a"}],
}


def helm_with(values, *arguments):
    """Helm's answer to these values, which may be of any kind; for every namespace unless they name some."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        json.dump({"watchNamespaces": "all", **values}, file)
        file.flush()
        return manifests.helm_template(str(manifests.CHART), "-f", file.name, *arguments)


def rendered(values, *arguments):
    answer = helm_with(values, *arguments)
    assert not answer.returncode, answer.stderr
    return manifests.documents(answer.stdout)


def refusal(values):
    return helm_with(values).stderr


@contextlib.contextmanager
def published(manual):
    """The chart, to be changed, with the manual at that address; gives the one of this release's pages."""
    with tempfile.TemporaryDirectory() as directory:
        chart = Path(directory) / "baokeeper"
        shutil.copytree(manifests.CHART, chart)
        about = (chart / "Chart.yaml").read_text()
        (chart / "Chart.yaml").write_text(re.sub("manual: .*", f'manual: "{manual}"', about))
        before, manifests.CHART = manifests.CHART, chart
        try:
            yield f"{manual.rstrip('/')}/v{yaml.safe_load(about)['appVersion']}"
        finally:
            manifests.CHART = before


def pod(objects):
    return manifests.of_kind(objects, "Deployment")[0]["spec"]["template"]


class Values(unittest.TestCase):
    maxDiff = None

    def test_what_is_not_wanted_may_be_written_in_every_way(self):
        default = manifests.render()
        for nothing in (None, "", []):
            # Helm itself wants `global` to be a map.
            values = {name: nothing for name in OPTIONAL if name != "global"}
            self.assertEqual(rendered(values), default, repr(nothing))

    def test_what_is_wanted_changes_something(self):
        default = manifests.render()
        for name, value in OPTIONAL.items():
            self.assertNotEqual(rendered({name: value}), default, name)

    def test_images_come_from_the_parents_registry(self):
        objects = rendered({"global": {"imageRegistry": "registry.example:5000/mirror", "imagePullSecrets": ["a", {"name": "b"}]}})
        container = manifests.operator(objects)
        self.assertTrue(container["image"].startswith("registry.example:5000/mirror/baokeeper/baokeeper:"))
        openbao = next(one["value"] for one in container["env"] if one["name"] == "RELATED_IMAGE_OPENBAO")
        self.assertEqual(openbao, "registry.example:5000/mirror/openbao/openbao")
        for item in manifests.of_kind(objects, "Deployment", "Job"):
            self.assertEqual(item["spec"]["template"]["spec"]["imagePullSecrets"], [{"name": "a"}, {"name": "b"}])

    def test_replicas_has_two_names(self):
        for values, count in (({"replicaCount": 2}, 2), ({"replicas": 2}, 2), ({"replicaCount": 0}, 0), ({"replicas": 1}, 1)):
            objects = rendered(values)
            self.assertEqual(manifests.of_kind(objects, "Deployment")[0]["spec"]["replicas"], count, values)
            self.assertEqual(len(manifests.of_kind(objects, "PodDisruptionBudget")), int(count > 1), values)

    def test_by_default_a_second_operator_stands_by_and_one_node_is_enough(self):
        objects = manifests.render()
        self.assertEqual(manifests.of_kind(objects, "Deployment")[0]["spec"]["replicas"], 2)
        self.assertEqual(manifests.of_kind(objects, "PodDisruptionBudget"), [])
        (spread,) = pod(objects)["spec"]["topologySpreadConstraints"]
        self.assertEqual((spread["whenUnsatisfiable"], spread["matchLabelKeys"]), ("ScheduleAnyway", ["pod-template-hash"]))

    def test_without_an_election_there_is_never_a_second_operator(self):
        for values in ({"extraArgs": ["--no-leader-elect"]}, {"extraArguments": ["--leader-elect=false"]}):
            objects = rendered(values)
            self.assertEqual(manifests.of_kind(objects, "Deployment")[0]["spec"]["replicas"], 1, values)
            self.assertNotIn("tolerations", pod(objects)["spec"], values)

    def test_given_tolerations_of_a_dead_node_win(self):
        longer = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "tolerationSeconds": 99, "effect": "NoExecute"}
        for given, seconds in (({"key": "a"}, [None, 10, 10]), (longer, [99, 10]), ({"operator": "Exists"}, [None])):
            found = pod(rendered({"tolerations": [given]}))["spec"]["tolerations"]
            self.assertEqual([one.get("tolerationSeconds") for one in found], seconds, given)

    def test_labels_reach_every_object_and_no_selector(self):
        plain = pod(manifests.render())
        objects = rendered({"commonLabels": {"team": "a"}, "podLabels": {"pod": "b"}})
        for item in objects:
            self.assertEqual(item["metadata"]["labels"]["team"], "a", item["metadata"]["name"])
        self.assertEqual(pod(objects)["metadata"]["labels"], {**plain["metadata"]["labels"], "team": "a", "pod": "b"})
        selector = manifests.of_kind(objects, "Deployment")[0]["spec"]["selector"]["matchLabels"]
        self.assertEqual(selector, plain["metadata"]["labels"])

    def test_the_charts_own_names_are_refused_with_the_value_that_has_them(self):
        self.assertIn("podLabels: the chart sets", refusal({"podLabels": {"app.kubernetes.io/name": "x"}}))
        self.assertIn("extraEnv: the chart sets WATCH", refusal({"extraEnv": [{"name": "WATCH_NAMESPACE", "value": "x"}]}))
        both = {"enabled": True, "authorization": {"type": "Bearer"}, "bearerTokenFile": "/token"}
        self.assertIn("serviceMonitor: authorization and", refusal({"serviceMonitor": both}))

    def test_every_named_namespace_is_watched_once(self):
        objects = rendered({"watchNamespace": "a", "watchNamespaces": ["b", "a"]})
        self.assertIn({"name": "WATCH_NAMESPACE", "value": "a,b"}, manifests.operator(objects)["env"])

    def test_who_may_install_nothing_cluster_wide_gets_roles_only(self):
        objects = rendered({"watchNamespaces": ["a", "b"], "rbac": {"clusterWide": False}})
        own = manifests.NAMESPACE
        for item in objects:
            self.assertIn(item["metadata"].get("namespace"), ("a", "b", own), item["kind"])
        places = sorted(item["metadata"]["namespace"] for item in manifests.of_kind(objects, "Role"))
        self.assertEqual(places, ["a", "b", own])
        self.assertIn("name some in watchNamespaces", refusal({"rbac": {"clusterWide": False}}))

    def test_releases_that_share_the_work_have_no_name_in_common(self):
        shared = {"watchNamespaces": ["team"], "watchSelector": "shard=a"}
        first = manifests.keyed(rendered(shared))
        second = manifests.keyed(rendered(shared, "--namespace", "elsewhere"))
        self.assertEqual(set(first) & set(second), set())


class Monitoring(unittest.TestCase):
    def test_prometheus_gets_a_token_that_reads_metrics_only(self):
        objects = rendered({"serviceMonitor": {"enabled": True, "namespace": "monitoring"}, "metrics": {"service": False}})
        endpoint = manifests.of_kind(objects, "ServiceMonitor")[0]["spec"]["endpoints"][0]
        credentials = endpoint["authorization"]["credentials"]
        found = manifests.keyed(objects)
        secret = found[("Secret", "monitoring", credentials["name"])]
        account = secret["metadata"]["annotations"]["kubernetes.io/service-account.name"]
        bindings = [item for item in objects if {"kind": "ServiceAccount", "name": account, "namespace": "monitoring"} in item.get("subjects", [])]
        self.assertEqual(len(bindings), 1)
        role = found[("ClusterRole", "", bindings[0]["roleRef"]["name"])]
        self.assertEqual(role["rules"], [{"nonResourceURLs": ["/metrics"], "verbs": ["get"]}])

    def test_the_monitor_finds_the_service(self):
        objects = rendered({"serviceMonitor": {"enabled": True}, "metrics": {"service": False}})
        spec = manifests.of_kind(objects, "ServiceMonitor")[0]["spec"]
        service = manifests.of_kind(objects, "Service")[0]
        self.assertLessEqual(spec["selector"]["matchLabels"].items(), service["metadata"]["labels"].items())
        self.assertIn(spec["endpoints"][0]["port"], [port["name"] for port in service["spec"]["ports"]])

    def test_another_token_leaves_none_here(self):
        for other in ({"bearerTokenFile": "/token"}, {"authorization": {"credentials": {"name": "mine", "key": "token"}}}):
            objects = rendered({"serviceMonitor": {"enabled": True, **other}})
            self.assertEqual(manifests.of_kind(objects, "Secret"), [])

    def test_alerts_and_dashboard_are_those_of_the_files(self):
        with published(""):
            group = {"name": "shipped", "rules": [{"alert": "A", "expr": "up == 0", "annotations": {"summary": "{{ $labels.name }}"}}]}
            (manifests.CHART / "files/alerts.yaml").write_text(json.dumps({"groups": [group]}))
            (manifests.CHART / "files/dashboard.json").write_text('{\n  "title": "{{name}}"\n}\n')
            values = {"prometheusRule": {"enabled": True, "additionalGroups": [{"name": "mine", "rules": []}]}, "grafanaDashboard": {"enabled": True}}
            objects = rendered(values)
        groups = manifests.of_kind(objects, "PrometheusRule")[0]["spec"]["groups"]
        self.assertEqual(groups, [group, {"name": "mine", "rules": []}])
        dashboard = manifests.of_kind(objects, "ConfigMap")[0]
        self.assertEqual(dashboard["metadata"]["labels"]["grafana_dashboard"], "1")
        self.assertEqual(json.loads(dashboard["data"]["baokeeper.json"]), {"title": "{{name}}"})

    def test_pages_have_addresses_once_the_manual_is_published(self):
        """Without one an alert names the file, and a refusal the command that prints it."""
        values = {"prometheusRule": {"enabled": True}}
        refused = {"takeOver": True, "rbac": {"create": False}}

        def links(objects):
            (rule,) = manifests.of_kind(objects, "PrometheusRule")
            noted = [one["annotations"] for group in rule["spec"]["groups"] for one in group["rules"]]
            return {one["runbook"]: one.get("runbook_url") for one in noted}

        with published(""):
            pages = links(rendered(values))
            self.assertEqual(set(pages.values()), {None})
            self.assertIn("kubectl baokeeper explain takeover", refusal(refused))
        with published("https://docs.example.com/baokeeper/") as address:
            self.assertEqual(links(rendered(values)), {page: f"{address}/{page}" for page in pages})
            self.assertIn(f"{address}/docs/takeover.md", refusal(refused))
            own = {"prometheusRule": {"enabled": True, "runbookUrl": "https://wiki.example.com"}}
            self.assertEqual(links(rendered(own)), {page: f"https://wiki.example.com/{page}" for page in pages})


if __name__ == "__main__":
    raise SystemExit(manifests.main())
