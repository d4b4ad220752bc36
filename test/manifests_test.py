"""What the chart and config/ promise: the same objects, least rights, safe pods, known values.

usage: dev/python test/manifests_test.py [unittest arguments]

Rendering needs helm, and kustomize needs kubectl, from PATH or from $CLUSTER_CACHE
(`dev/cluster/build helm kube` puts them there). Without them those tests are skipped, and the exit
code says that not everything was checked: 77 instead of 0.
"""

import copy
import functools
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import yaml

from dev.releasing.manifests import kustomized_files

ROOT = pathlib.Path(__file__).resolve().parent.parent
CHART = ROOT / "helm/baokeeper"
CONFIG = ROOT / "config"
NAMESPACE = "openbao-operator-system"
HELM_LABELS = ("app.kubernetes.io/managed-by", "app.kubernetes.io/version", "helm.sh/chart")
CACHE = os.environ.get("CLUSTER_CACHE", os.path.expanduser("~/.cache/cluster"))
SKIPPED = 77
ALL = ("--set", "watchNamespaces=all")
VARIANTS = {
    "default": [],
    "two replicas": ["--set", "replicas=2"],
    "one namespace": ["--set", "watchNamespace=team"],
    "several namespaces": ["--set", "watchNamespaces={team,other}"],
    "one of several releases": ["--set", "watchSelector=shard=a,leaseName=shard-a"],
    "openshift": ["--set", "platform=openshift"],
    "the other API group": ["--set", "apiGroup=kubebao.org"],
}
GROUPS = {"openbao.org", "kubebao.org"}
LEAD_TO_OTHERS = {
    *("pods", "jobs", "cronjobs", "statefulsets", "deployments", "daemonsets", "replicasets"),
    *("secrets", "serviceaccounts", "roles", "rolebindings", "clusterroles", "namespaces", "nodes", "persistentvolumes"),
}


def tool(name):
    found = shutil.which(name, path=os.environ["PATH"] + os.pathsep + CACHE)
    if not found:
        raise unittest.SkipTest(f"{name} is neither in PATH nor in {CACHE}: run dev/cluster/build")
    return found


def helm(*arguments):
    """For every namespace, unless the arguments name some."""
    named = any("watchNamespace" in word for word in arguments)
    return helm_template(str(CHART), *([] if named else ALL), *arguments)


@functools.cache  # each takes a second, and the tests ask for the same ones
def helm_template(chart, *arguments):
    command = [tool("helm"), "template", "baokeeper", chart, "--namespace", NAMESPACE, *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def render(*arguments):
    answer = helm(*arguments)
    if answer.returncode:
        raise AssertionError(answer.stderr)
    return documents(answer.stdout)


def documents(text):
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    return [document for document in yaml.load_all(text, loader) if document]


def config_files():
    return [document for file in kustomized_files(CONFIG) for document in documents(file.read_text())]


def keyed(objects):
    """(kind, namespace, name) -> object, without what only Helm adds."""
    result = {}
    for item in copy.deepcopy(objects):
        for label in HELM_LABELS:
            item["metadata"].get("labels", {}).pop(label, None)
        metadata = item["metadata"]
        result[(item["kind"], metadata.get("namespace", ""), metadata["name"])] = item
    return result


def of_kind(objects, *kinds):
    return [item for item in objects if item["kind"] in kinds]


def without(objects, *kinds):
    return [item for item in objects if item["kind"] not in kinds]


def people_roles(objects):
    """Those that Kubernetes adds to its own roles; all others are the operator's."""
    return [
        item
        for item in of_kind(objects, "ClusterRole")
        if any("aggregate-to-" in label for label in item["metadata"]["labels"])
    ]


def operator(objects):
    """The container that the operator runs in."""
    return of_kind(objects, "Deployment")[0]["spec"]["template"]["spec"]["containers"][0]


def hook_of(item):
    """When Helm runs it; "" for what the release consists of."""
    return item["metadata"].get("annotations", {}).get("helm.sh/hook", "")


def release(*arguments):
    return [item for item in render(*arguments) if not hook_of(item)]


def hooks(*arguments):
    return [item for item in render(*arguments) if hook_of(item)]


class SameObjects(unittest.TestCase):
    maxDiff = None

    def test_chart_and_config_render_the_same(self):
        chart = keyed(release())
        config = keyed(without(config_files(), "Namespace", "CustomResourceDefinition"))
        self.assertEqual(sorted(chart), sorted(config))
        for key, item in chart.items():
            self.assertEqual(item, config[key], key)

    def test_a_busy_node_does_not_restart_the_operator(self):
        """With its small CPU request, it takes more than the default second to answer on a node without idle CPU."""
        container = of_kind(config_files(), "Deployment")[0]["spec"]["template"]["spec"]["containers"][0]
        for probe in ("livenessProbe", "readinessProbe"):
            self.assertGreaterEqual(container[probe].get("timeoutSeconds", 1), 5, probe)

    def test_kustomize_adds_nothing(self):
        command = [tool("kubectl"), "kustomize", str(CONFIG)]
        built = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        self.assertEqual(keyed(documents(built)), keyed(config_files()))

    def test_every_definition_is_in_config(self):
        sources = sorted(source.resolve() for source in (CONFIG / "crd").glob("*.yaml"))
        self.assertEqual(sources, [file for file in kustomized_files(CONFIG) if file.parent.name == "crds"])

    def test_one_version_everywhere(self):
        project = re.search(
            r"project\(baokeeper .*VERSION ([0-9.]+)", (ROOT / "CMakeLists.txt").read_text()
        )[1]
        chart = yaml.safe_load((CHART / "Chart.yaml").read_text())
        self.assertEqual([chart["version"], chart["appVersion"]], [project, project])
        container = of_kind(config_files(), "Deployment")[0]["spec"]["template"]["spec"][
            "containers"
        ][0]
        self.assertTrue(container["image"].endswith(":" + project))
        kustomization = yaml.safe_load((CONFIG / "kustomization.yaml").read_text())
        self.assertEqual(kustomization["images"][0]["newTag"], project)


class Rights(unittest.TestCase):
    def rules(self):
        sets = {"config": config_files()}
        if shutil.which("helm", path=os.environ["PATH"] + os.pathsep + CACHE):
            sets.update((name, release(*arguments)) for name, arguments in VARIANTS.items())
        for name, objects in sets.items():
            people = people_roles(objects)
            roles = [role for role in of_kind(objects, "Role", "ClusterRole") if role not in people]
            self.assertTrue(roles)
            for role in roles:
                for rule in role["rules"]:
                    yield f"{name}: {role['metadata']['name']}", rule

    def test_no_wildcard(self):
        for where, rule in self.rules():
            for part in ("apiGroups", "resources", "verbs", "nonResourceURLs", "resourceNames"):
                for value in rule.get(part, []):
                    self.assertNotIn("*", value, where)

    def test_no_rights_that_lead_to_others(self):
        """Running pods, reading Secrets and writing roles do lead to others. So with named namespaces they end there."""
        for where, rule in self.rules():
            self.assertFalse({"escalate", "bind", "impersonate"} & set(rule["verbs"]), where)
            self.assertFalse(
                {"pods/exec", "pods/attach", "nodes/proxy"} & set(rule.get("resources", [])), where
            )
            if "serviceaccounts/token" in rule.get("resources", []):
                self.assertEqual(rule["resourceNames"], ["openbao-operator-controller"], where)

        def places(variant):
            objects = release(*VARIANTS[variant])
            return {
                role["metadata"].get("namespace", "everywhere")
                for role in of_kind(objects, "Role", "ClusterRole")
                for rule in role["rules"]
                if LEAD_TO_OTHERS & set(rule.get("resources", []))
            }

        self.assertEqual(places("several namespaces"), {"team", "other"})
        self.assertEqual(places("one namespace"), {"team"})
        self.assertEqual(places("default"), {"everywhere"})  # the notes and docs/security.md say so

    def test_nobody_gets_every_namespace_without_asking(self):
        for given in ([], ["--is-upgrade"], ["--set", "watchNamespaces=null"], ["--set", "accessNamespaces={shop}"],
                      ["--set", "watchSelector=team=a"], ["--set", "tenants.enabled=true"], ["--set", "rbac.create=false"]):
            answer = helm_template(str(CHART), *given)
            self.assertEqual(answer.stdout, "", given)
            for way in ("--set 'watchNamespaces={vault}'", "--set watchNamespaces=all"):
                self.assertIn(way, answer.stderr, given)
        self.assertIn("remove one of the two", helm(*ALL, "--set", "watchNamespace=a").stderr)
        self.assertIn("watchNamespaces", helm("--set", "watchNamespaces=vault").stderr)
        self.assertIn({"name": "WATCH_NAMESPACE", "value": "all"}, operator(release("--set", "watchNamespaces={all}"))["env"])

    def test_an_applications_namespace_gives_only_what_an_access_needs(self):
        objects = release("--set", "watchNamespaces={team},accessNamespaces={shop,team}")
        self.assertIn({"name": "ACCESS_NAMESPACES", "value": "shop"}, operator(objects)["env"])
        (role,) = [one for one in of_kind(objects, "Role") if one["metadata"]["namespace"] == "shop"]
        held = {f"{verb} {resource}" for rule in role["rules"] for verb in rule["verbs"] for resource in rule["resources"]}
        lines = (ROOT / "test/scenario/access_rights.txt").read_text().splitlines()
        self.assertEqual(held, {line for line in lines if not line.startswith("#")})
        self.assertEqual(keyed(release("--set", "accessNamespaces={shop}")), keyed(release()))

    def test_the_manuals_role_for_prometheus_is_there(self):
        name = re.search(r"--clusterrole=(\S+)", (ROOT / "docs/metrics.md").read_text())[1]
        for variant, arguments in VARIANTS.items():
            self.assertIn(("ClusterRole", "", name), keyed(release(*arguments)), variant)

    def test_secrets_are_never_listed(self):
        seen = 0
        for where, rule in self.rules():
            if "secrets" in rule.get("resources", []):
                seen += 1
                self.assertFalse({"list", "watch", "deletecollection"} & set(rule["verbs"]), where)
        self.assertGreater(seen, 0)

    def test_operator_holds_what_it_grants_to_the_servers(self):
        rules = next(
            role
            for role in of_kind(config_files(), "ClusterRole")
            if role["metadata"]["name"] == "baokeeper"
        )
        verbs = next(
            set(rule["verbs"]) for rule in rules["rules"] if rule.get("resources") == ["pods"]
        )
        self.assertLessEqual({"get", "list", "patch"}, verbs)

    def test_what_is_made_may_be_removed(self):
        wanted = {
            # Executor Jobs are made once and never changed.
            "jobs": {"get", "list", "watch", "create", "delete"},
            # Pull pods, images patched in place, broken pods replaced; `update` is in Roles that it adopts.
            "pods": {"get", "list", "watch", "create", "patch", "update", "delete"},
            # Those without an owner are deleted by name, as spec.deletionPolicy says.
            "secrets": {"get", "create", "patch", "delete"},
        }
        for resource, verbs in wanted.items():
            seen = [
                set(rule["verbs"])
                for where, rule in self.rules()
                if resource in rule.get("resources", [])
            ]
            self.assertTrue(seen, resource)
            for found in seen:
                self.assertEqual(found, verbs, resource)

    def test_every_call_has_its_right(self):
        """The calls are those that the contract suite makes, because a scenario showed them."""
        held = set()
        for _, rule in self.rules():
            for resource in rule.get("resources", []):
                held |= {(verb, resource) for verb in rule["verbs"]}
        verbs = {"apply": "patch", "post": "create"}
        calls = (ROOT / "test/contract/kube/operator_calls.txt").read_text().splitlines()
        for call in calls:
            verb, _, what = call.partition(" ")
            if call.startswith("#") or not call or verb == "get-path":
                continue
            kind, _, part = what.partition("/")
            plural = kind.lower()
            if plural.endswith("y"):
                plural = plural[:-1] + "ies"
            else:
                plural += "es" if plural.endswith("s") else "s"
            resource = plural + ("/" + part if part else "")
            self.assertIn((verbs.get(verb, verb), resource), held, call)

    def test_no_right_that_no_call_needs(self):
        wanted = {
            "openbaoclusters": {"get", "list", "watch", "create", "patch", "delete"},
            "openbaoclusters/status": {"patch"},
            # Restore tests make and remove theirs.
            "openbaorestores": {"get", "list", "watch", "create", "patch", "delete"},
            # Whether one takes restore tests, and which get a copy of a CA.
            "namespaces": {"get", "list"},
            "clusterrolebindings": {"get", "patch"},
            "controllerrevisions": {"get"},
            # Whether a second set of servers fits is asked once in a while, and never followed.
            "resourcequotas": {"list"},
            "nodes": {"list"},
            "endpointslices": {"list", "watch"},
            "jobs": {"get", "list", "watch", "create", "delete"},
            "openbaotenants": {"list", "watch"},
            "openbaoaccesses": {"list", "watch"},
            "openbaoconfigurations": {"list", "watch", "patch"},
            "secretstores": {"get", "create", "patch", "delete"},
            "customresourcedefinitions": {"get"},
            "leases": {"get", "watch", "create", "patch"},
            "secrets": {"get", "create", "patch", "delete"},
            # On OpenShift a patch of the owner needs `delete`, too (test/e2e/platforms/openshift_test.py).
            "serviceaccounts": {"get", "list", "watch", "create", "patch", "delete"},
            "roles": {"get", "list", "watch", "create", "patch", "delete"},
            "networkpolicies": {"get", "list", "watch", "create", "patch", "delete"},
        }
        for where, rule in self.rules():
            if rule.get("resources") == ["openbaoclusters"] and self.is_of_other_group(where, rule):
                self.assertEqual(set(rule["verbs"]), {"get", "list"}, where)
                continue
            for resource in rule.get("resources", []):
                if resource in wanted:
                    self.assertEqual(set(rule["verbs"]), wanted[resource], (where, resource))

    def is_of_other_group(self, where, rule):
        served = "kubebao.org" if where.startswith("the other API group") else "openbao.org"
        return set(rule["apiGroups"]) == GROUPS - {served}

    def test_one_group_is_served_everywhere(self):
        objects = render(*VARIANTS["the other API group"])
        self.assertIn({"name": "OPENBAO_API_GROUP", "value": "kubebao.org"}, operator(objects)["env"])
        for item in of_kind(objects, "Job"):
            container = item["spec"]["template"]["spec"]["containers"][0]
            self.assertEqual(container["env"], [{"name": "OPENBAO_API_GROUP", "value": "kubebao.org"}])
        for role in of_kind(objects, "Role", "ClusterRole"):
            for rule in role["rules"]:
                for name in rule.get("resourceNames", []):
                    self.assertFalse(name.endswith("s.openbao.org"), name)
                if rule.get("apiGroups") == ["openbao.org"]:
                    self.assertEqual(rule["verbs"], ["get", "list"])
        for rule in [rule for role in people_roles(objects) for rule in role["rules"]]:
            self.assertEqual(rule["apiGroups"], ["kubebao.org"])
        default = render()
        self.assertNotIn("OPENBAO_API_GROUP", str(default))
        self.assertIn("value must be one of", helm("--set", "apiGroup=example.org").stderr)

    def test_of_endpoints_only_the_api_servers_own_are_read(self):
        sets = {"config": config_files()}
        if shutil.which("helm", path=os.environ["PATH"] + os.pathsep + CACHE):
            sets.update((name, release(*arguments)) for name, arguments in VARIANTS.items())
        for name, objects in sets.items():
            found = [
                (role["kind"], role["metadata"]["namespace"], rule.get("resourceNames"))
                for role in of_kind(objects, "Role", "ClusterRole")
                for rule in role["rules"]
                if "endpointslices" in rule.get("resources", [])
            ]
            self.assertEqual(found, [("Role", "default", ["kubernetes"])], name)

    def test_named_namespaces_leave_only_what_has_none_cluster_wide(self):
        for variant, names in (("one namespace", "team"), ("several namespaces", "team,other")):
            objects = release(*VARIANTS[variant])
            people = people_roles(objects)
            for role in of_kind(objects, "ClusterRole"):
                for rule in role["rules"] if role not in people else []:
                    allowed = {"tokenreviews", "subjectaccessreviews", "customresourcedefinitions"}
                    if rule.get("resourceNames") == [role["metadata"]["name"] + "-token-review"]:
                        allowed = {"clusterrolebindings"}
                    self.assertLessEqual(
                        set(rule.get("resources", [])), allowed, role["metadata"]["name"]
                    )
            for name in names.split(","):
                self.assertIn(("Role", name, "baokeeper"), keyed(objects))
                self.assertIn(("RoleBinding", name, "baokeeper"), keyed(objects))
            self.assertIn({"name": "WATCH_NAMESPACE", "value": names}, operator(objects)["env"])

    def test_people_get_the_api_and_no_secret(self):
        roles = people_roles(config_files())
        self.assertEqual(
            [role["metadata"]["name"] for role in roles],
            ["baokeeper-view", "baokeeper-edit", "baokeeper-admin"],
        )
        for role in roles:
            for rule in role["rules"]:
                self.assertEqual(rule["apiGroups"], ["openbao.org"])
        self.assertEqual(
            [rule["verbs"] for rule in roles[0]["rules"]], [["get", "list", "watch"]]
        )


class Pods(unittest.TestCase):
    """The Pod Security Standard `restricted`, field by field."""

    VOLUMES = {
        "configMap",
        "csi",
        "downwardAPI",
        "emptyDir",
        "ephemeral",
        "persistentVolumeClaim",
        "projected",
        "secret",
    }

    def check(self, pod):
        for field in ("hostNetwork", "hostPID", "hostIPC"):
            self.assertNotIn(field, pod)
        for volume in pod.get("volumes", []):
            self.assertLessEqual(set(volume) - {"name"}, self.VOLUMES)
        context = pod["securityContext"]
        self.assertIs(context["runAsNonRoot"], True)
        self.assertNotEqual(context.get("runAsUser"), 0)
        self.assertIn(context["seccompProfile"]["type"], ("RuntimeDefault", "Localhost"))
        self.assertNotIn("sysctls", context)
        for container in pod["containers"] + pod.get("initContainers", []):
            own = container["securityContext"]
            self.assertIs(own["allowPrivilegeEscalation"], False)
            self.assertIs(own["readOnlyRootFilesystem"], True)
            self.assertEqual(own["capabilities"], {"drop": ["ALL"]})
            self.assertFalse({"privileged", "procMount", "runAsUser", "runAsNonRoot"} & set(own))
            self.assertFalse([port for port in container.get("ports", []) if "hostPort" in port])
            self.assertEqual(sorted(container["resources"]), ["limits", "requests"])

    def test_config(self):
        self.check(of_kind(config_files(), "Deployment")[0]["spec"]["template"]["spec"])

    def test_chart(self):
        for name, arguments in VARIANTS.items():
            with self.subTest(name):
                for item in of_kind(render(*arguments), "Deployment", "Job"):
                    self.check(item["spec"]["template"]["spec"])

    def test_only_the_metrics_port_is_open(self):
        # Null, as `helm upgrade --reuse-values` leaves it after a release without this value.
        for given in ([], ["--set", "networkPolicy=null"], VARIANTS["one namespace"]):
            objects = release(*given)
            (policy,) = of_kind(objects, "NetworkPolicy")
            (metrics,) = [port["containerPort"] for port in operator(objects)["ports"] if port["name"] == "metrics"]
            selector = of_kind(objects, "Deployment")[0]["spec"]["selector"]
            ingress = [{"ports": [{"port": metrics, "protocol": "TCP"}]}]
            self.assertEqual(policy["spec"], {"podSelector": selector, "policyTypes": ["Ingress"], "ingress": ingress})
        (policy,) = of_kind(release("--set", "networkPolicy.metricsFrom[0].ipBlock.cidr=10.0.0.0/8"), "NetworkPolicy")
        self.assertEqual(policy["spec"]["ingress"][0]["from"], [{"ipBlock": {"cidr": "10.0.0.0/8"}}])
        self.assertEqual(of_kind(release("--set", "networkPolicy.enabled=false"), "NetworkPolicy"), [])

    def test_disruption_budget_only_where_the_values_ask_for_several(self):
        self.assertEqual(of_kind(render(), "PodDisruptionBudget"), [])
        self.assertEqual(len(of_kind(render(*VARIANTS["two replicas"]), "PodDisruptionBudget")), 1)


class Definitions(unittest.TestCase):
    """The Job that brings the definitions, and all that it needs."""

    OBJECTS = ["ClusterRole", "ClusterRoleBinding", "Job", "ServiceAccount"]

    def test_helm_never_owns_them(self):
        self.assertFalse((CHART / "crds").exists(), "Helm would install these once, and no others")
        for name, arguments in VARIANTS.items():
            self.assertEqual(of_kind(render(*arguments), "CustomResourceDefinition"), [], name)

    def test_before_each_installation_and_upgrade_and_never_left_over(self):
        for name, arguments in VARIANTS.items():
            found = hooks(*arguments)
            self.assertEqual(sorted(item["kind"] for item in found), self.OBJECTS, name)
            for item in found:
                annotations = item["metadata"]["annotations"]
                self.assertEqual(annotations["helm.sh/hook"], "pre-install,pre-upgrade")
                self.assertEqual(
                    annotations["helm.sh/hook-delete-policy"], "before-hook-creation,hook-succeeded"
                )
            last = max(found, key=lambda item: int(item["metadata"]["annotations"]["helm.sh/hook-weight"]))
            self.assertEqual(last["kind"], "Job")

    def test_may_do_nothing_else(self):
        names = sorted(
            documents(source.read_text())[0]["metadata"]["name"]
            for source in (CONFIG / "crd").glob("*.yaml")
        )
        for role in of_kind(hooks(), "ClusterRole"):
            self.assertEqual(
                role["rules"],
                [
                    {
                        "apiGroups": ["apiextensions.k8s.io"],
                        "resources": ["customresourcedefinitions"],
                        "resourceNames": names,
                        "verbs": ["get", "create", "patch"],
                    }
                ],
            )

    def test_its_pod_is_not_taken_for_the_operator(self):
        selector = of_kind(release(), "Deployment")[0]["spec"]["selector"]["matchLabels"]
        labels = of_kind(hooks(), "Job")[0]["spec"]["template"]["metadata"]["labels"]
        self.assertFalse(selector.items() <= labels.items())

    def test_image_and_its_secrets_are_those_of_the_operator(self):
        given = ["--set", "image.repository=r/b,imagePullSecrets[0].name=pull", "--set", "nodeSelector.a=b"]
        pods = [item["spec"]["template"]["spec"] for item in of_kind(render(*given), "Deployment", "Job")]
        self.assertEqual(len(pods), 2)
        for pod in pods:
            self.assertTrue(pod["containers"][0]["image"].startswith("r/b:"))
            self.assertEqual(pod["imagePullSecrets"], [{"name": "pull"}])
            self.assertEqual(pod["nodeSelector"], {"a": "b"})

    def test_may_be_left_to_a_person(self):
        self.assertEqual(hooks("--set", "crds.install=false"), [])
        self.assertEqual(hooks("--set", "rbac.create=false"), [])
        # As `helm upgrade --reuse-values` leaves it after a release without this value.
        self.assertEqual(len(hooks("--set", "crds=null")), len(self.OBJECTS))


class TakeOver(unittest.TestCase):
    """The Jobs that take clusters over from another operator and give them back."""

    GIVEN = ("--set", "takeOver=true")

    def jobs(self):
        return {item["metadata"]["name"]: item for item in of_kind(hooks(*self.GIVEN), "Job")}

    def test_nothing_of_it_without_the_value(self):
        self.assertFalse([item for item in render() if "take-over" in item["metadata"]["name"]])

    def test_the_operator_itself_gets_no_further_right(self):
        self.assertEqual(keyed(release(*self.GIVEN)), keyed(release()))

    def test_it_comes_first_and_goes_back_last(self):
        jobs = self.jobs()
        when = {name: item["metadata"]["annotations"] for name, item in jobs.items()}
        self.assertEqual(when["baokeeper-take-over"]["helm.sh/hook"], "pre-install,pre-upgrade")
        self.assertEqual(when["baokeeper-give-back"]["helm.sh/hook"], "post-delete")
        weight = {name: int(notes["helm.sh/hook-weight"]) for name, notes in when.items()}
        self.assertLess(weight["baokeeper-take-over"], weight["baokeeper-crds"])

    def rights(self, job):
        """The objects that Helm makes for the Job before it runs."""
        when = self.jobs()[f"baokeeper-{job}"]["metadata"]["annotations"]["helm.sh/hook"]
        for item in hooks(*self.GIVEN):
            notes = item["metadata"]["annotations"]
            ours = item["metadata"]["labels"].get("app.kubernetes.io/component") == "take-over"
            if ours and when in notes["helm.sh/hook"] and int(notes["helm.sh/hook-weight"]) < -10:
                yield item

    def granted(self, job, *kinds):
        roles = of_kind(list(self.rights(job)), *kinds)
        rules = [rule for role in roles for rule in role["rules"]]
        return {(verb, resource) for rule in rules for verb in rule["verbs"] for resource in rule["resources"]}

    def needed(self, job):
        """An apply creates what is not there, and needs both rights."""
        for line in (ROOT / "test/job/take_over_calls.txt").read_text().splitlines():
            caller, call, kind = line.split()
            kind, slash, part = kind.partition("/")
            if caller == job and kind != "Secret":  # by the name of Helm's record, which only a cluster tells
                for verb in ("create", "patch") if call == "apply" else (call,):
                    yield verb, kind.lower() + "s" + slash + part

    def test_their_rights_are_there_whenever_they_run(self):
        for job in ("take-over", "give-back"):
            kinds = sorted(item["kind"] for item in self.rights(job))
            self.assertEqual(kinds, ["ClusterRole", "ClusterRoleBinding", "Role", "RoleBinding", "ServiceAccount"])

    def test_the_way_back_needs_only_hooks_that_are_exactly_post_delete(self):
        """Argo CD up to 3.3.2 runs no others after a deletion, and 3.3.3 leaves one that has both out of a sync."""
        found = hooks(*self.GIVEN)
        self.assertEqual({hook_of(item) for item in found}, {"pre-install,pre-upgrade", "post-delete"})
        after = [item for item in found if hook_of(item) == "post-delete"]
        names = {(item["kind"], item["metadata"]["name"]) for item in after}
        account = of_kind(after, "Job")[0]["spec"]["template"]["spec"]["serviceAccountName"]
        self.assertIn(("ServiceAccount", account), names)
        for binding in of_kind(after, "RoleBinding", "ClusterRoleBinding"):
            self.assertIn((binding["roleRef"]["kind"], binding["roleRef"]["name"]), names)
            self.assertEqual([subject["name"] for subject in binding["subjects"]], [account])

    def test_a_hook_that_gets_no_pod_ends(self):
        deadlines = {name: job["spec"].get("activeDeadlineSeconds") for name, job in self.jobs().items()}
        self.assertEqual(deadlines, {"baokeeper-crds": 900, "baokeeper-take-over": 900, "baokeeper-give-back": 900})

    def test_the_way_back_knows_which_clusters_are_its_own(self):
        found = hooks(*self.GIVEN, "--set", "watchNamespaces={a,b}", "--set-string", "watchSelector=team in (a)")
        (job,) = [item for item in of_kind(found, "Job") if item["metadata"]["name"] == "baokeeper-give-back"]
        words = job["spec"]["template"]["spec"]["containers"][0]["args"]
        self.assertEqual(words[-2:], ["--watch-namespace=a,b", "--watch-label-selector=team in (a)"])

    def test_secrets_only_where_helm_remembers_the_other_release(self):
        for role in of_kind(hooks(*self.GIVEN), "Role", "ClusterRole"):
            for rule in role["rules"]:
                self.assertNotIn("secrets", rule["resources"])
                self.assertNotIn("*", rule["verbs"] + rule["resources"])

    def test_each_may_make_its_calls_and_no_others_everywhere(self):
        for job in ("take-over", "give-back"):
            needed = set(self.needed(job))
            self.assertEqual(needed - self.granted(job, "Role", "ClusterRole"), set(), job)
            self.assertEqual(self.granted(job, "ClusterRole") - needed, set(), job)

    def test_its_pod_is_not_taken_for_the_operator(self):
        selector = of_kind(release(), "Deployment")[0]["spec"]["selector"]["matchLabels"]
        for job in self.jobs().values():
            labels = job["spec"]["template"]["metadata"]["labels"]
            self.assertFalse(selector.items() <= labels.items())

    def test_refused_without_the_rights(self):
        for value in ("rbac.create=false", "rbac.clusterWide=false,watchNamespaces={team}"):
            answer = helm("--set", f"takeOver=true,{value}")
            self.assertIn("takeOver: the Job needs rights", answer.stderr)


class Tenants(unittest.TestCase):
    def rights(self, *values):
        """The operator's, without the roles for people."""
        roles = of_kind(release("--set", ",".join(["rbac.aggregateClusterRoles=false", *values])), "Role", "ClusterRole")
        rules = [rule for role in roles for rule in role["rules"]]
        return {(verb, resource) for rule in rules for verb in rule["verbs"] for resource in rule.get("resources", [])}

    def test_they_bring_the_rights_for_their_calls_and_no_others(self):
        needed = set()
        for line in (ROOT / "test/scenario/tenant_calls.txt").read_text().splitlines():
            call, kind = line.split()
            needed |= {(verb, kind.lower() + "s") for verb in (("create", "patch") if call == "apply" else (call,))}
        needed -= {("list", "namespaces")}  # every installation has it
        self.assertEqual(self.rights("tenants.enabled=true") - self.rights(), needed)
        without_labels = self.rights("tenants.enabled=true", "tenants.podSecurityLabels=false") - self.rights()
        self.assertEqual(needed - without_labels, {("patch", "namespaces")})

    def test_the_operator_is_told(self):
        self.assertNotIn("tenants", str(operator(release())["args"]))
        self.assertIn("--tenants=all", operator(release("--set", "tenants.enabled=true"))["args"])
        self.assertIn("--tenants=limits", operator(release("--set", "tenants.enabled=true,tenants.podSecurityLabels=false"))["args"])

    def test_with_roles_it_has_no_secret_and_makes_nothing_outside_of_them(self):
        made = release("--set", "rbac.aggregateClusterRoles=false,tenants.enabled=true,tenants.roles=true")
        role = next(word for word in operator(made)["args"] if word.startswith("--tenant-role=")).partition("=")[2]
        roles = {one["metadata"]["name"]: one["rules"] for one in of_kind(made, "ClusterRole")}
        bound = [one["roleRef"]["name"] for one in of_kind(made, "ClusterRoleBinding")]
        self.assertNotIn(role, bound)
        everywhere = [rule for rule in roles[role.removesuffix("-tenant")] if "resourceNames" not in rule]
        held = {(verb, kind) for rule in everywhere for verb in rule["verbs"] for kind in rule.get("resources", [])}
        self.assertEqual({kind for verb, kind in held if verb in ("create", "delete")},
                         {"events", "tokenreviews", "subjectaccessreviews"})
        self.assertNotIn("secrets", {kind for _, kind in held})
        # It watches all that it does otherwise, and in a tenant's namespace it lacks nothing.
        usual = self.rights("tenants.enabled=true")
        self.assertEqual({one for one in usual if one[0] == "watch"} - held, {("watch", "leases"), ("watch", "endpointslices")})
        limited = self.rights("tenants.enabled=true", "tenants.roles=true")
        self.assertEqual(limited ^ usual, {("bind", "clusterroles")})
        self.assertIn("tenants.roles: ", helm("--set", "tenants.roles=true").stderr)

    def test_refused_where_it_cannot_see_them_all(self):
        self.assertIn("tenants.enabled: ", helm("--set", "tenants.enabled=true,watchNamespaces={team}").stderr)


class AdmissionPolicies(unittest.TestCase):
    """What they accept and refuse is in test/contract/admission."""

    KINDS = ("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")

    def actions(self, *arguments):
        found = of_kind(render(*arguments), "ValidatingAdmissionPolicyBinding")
        return [item["spec"]["validationActions"] for item in found]

    def test_modes(self):
        warn = ["Warn", "Audit"]
        # The first refuses only Kubernetes itself; the fourth is that of deleted volumes and keys.
        usual = [["Deny"], warn, warn, ["Deny"], warn]
        for given, wanted in (
            ([], usual),
            (["--set", "admissionPolicies.mode=Deny"], [["Deny"]] * 5),
            (["--set", "admissionPolicies.mode=Off"], []),
            # As YAML reads `mode: Off`.
            (["--set-json", 'admissionPolicies={"mode":false}'], []),
            (["--is-upgrade"], usual),
            (["--set", "admissionPolicies.mode=Warn"], [["Deny"], *[warn] * 4]),
            # Who may install nothing cluster-wide.
            (["--set", "rbac.clusterWide=false,watchNamespaces={team}"], []),
        ):
            self.assertEqual(self.actions(*given), wanted, given)
        answer = helm("--set", "rbac.clusterWide=false,watchNamespaces={team},admissionPolicies.mode=Deny")
        self.assertIn("admissionPolicies.mode: policies are for the whole Kubernetes cluster", answer.stderr)

    def test_a_take_over_leaves_them(self):
        """It removes another operator's, by their label and their names (src/api/other_operator.cpp)."""
        source = (ROOT / "src/api/other_operator.cpp").read_text()
        table = re.search(r"kPolicies\[\] = \{(.*?)\}", source, re.DOTALL)[1]
        names = re.findall(r'"([a-z-]+)"', table)
        self.assertTrue(names)
        for variant in ([], VARIANTS["one namespace"], ["--set", "fullnameOverride=openbao-operator-x"]):
            found = of_kind(release(*variant), *self.KINDS)
            # With named namespaces, three more keep the operator's Role while one is deleted.
            self.assertEqual(len(found), 15 if variant == VARIANTS["one namespace"] else 9)
            for item in found:
                self.assertEqual(item["metadata"]["labels"]["app.kubernetes.io/name"], "baokeeper")
                for name in (item["metadata"]["name"], item["spec"].get("policyName", "")):
                    self.assertFalse(name.startswith("openbao-operator-") or any(word in name for word in names), name)

    def test_what_fails_refuses_nothing(self):
        for item in of_kind(config_files(), self.KINDS[0]):
            self.assertEqual(item["spec"]["failurePolicy"], "Ignore", item["metadata"]["name"])

    def test_only_where_the_release_looks_after_clusters(self):
        for item in of_kind(release(*VARIANTS["several namespaces"]), self.KINDS[1]):
            (expression,) = item["spec"]["matchResources"]["namespaceSelector"]["matchExpressions"]
            self.assertEqual(expression["values"], ["team", "other"])


class Values(unittest.TestCase):
    def test_unknown_and_wrong_values_are_refused(self):
        values = yaml.safe_load((CHART / "values.yaml").read_text())
        fixed = [
            name
            for name, value in values.items()
            if isinstance(value, dict) and value and name not in ("resources", "global")
        ]
        wrong = [f"{name}.bogus=1" for name in fixed] + [
            "bogus=1",
            "resources.bogus=1",
            "replicas=-1",
            "platform=x",
        ]
        for value in wrong:
            answer = helm("--set", value)
            self.assertNotEqual(answer.returncode, 0, value)
            self.assertIn("values don't meet the specifications", answer.stderr)

    def test_schema_and_values_name_the_same(self):
        def same(values, schema, where):
            self.assertEqual(sorted(values), sorted(schema["properties"]), where)
            for name, value in values.items():
                if isinstance(value, dict) and "properties" in schema["properties"][name] and value:
                    same(value, schema["properties"][name], name)

        schema = yaml.safe_load((CHART / "values.schema.json").read_text())
        same(yaml.safe_load((CHART / "values.yaml").read_text()), schema, "values")

    def test_labels_are_valid_with_the_versions_that_flux_gives_a_chart(self):
        for version in ("0.1.0+1", "0.1.0+abcdef123456.2", "0.1.0+" + "a" * 46 + ".b" * 9):
            with tempfile.TemporaryDirectory() as directory:
                chart = shutil.copytree(CHART, pathlib.Path(directory, "baokeeper"))
                about = yaml.safe_load((CHART / "Chart.yaml").read_text())
                (chart / "Chart.yaml").write_text(yaml.safe_dump({**about, "version": version, "appVersion": version}))
                objects = documents(helm_template(str(chart), *ALL, "--set", "takeOver=true").stdout)
            self.assertGreater(len(objects), 20)
            for item in objects:
                for value in item["metadata"]["labels"].values():
                    self.assertRegex(value, r"^[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$", item["metadata"]["name"])

    def test_image_is_passed_on(self):
        digest = "sha256:" + "0" * 64
        deployment = of_kind(
            render("--set", f"image.digest={digest},image.repository=r/b"), "Deployment"
        )[0]
        container = deployment["spec"]["template"]["spec"]["containers"][0]
        self.assertEqual(container["image"], f"r/b@{digest}")
        self.assertIn({"name": "BAOKEEPER_IMAGE", "value": f"r/b@{digest}"}, container["env"])


class Samples(unittest.TestCase):
    def schema(self, kind):
        definition = documents(next((CONFIG / "crd").glob(f"{kind.lower()}*s.yaml")).read_text())[0]
        version = definition["spec"]["versions"][0]
        return version["schema"]["openAPIV3Schema"]["properties"]["spec"]

    def check(self, value, schema, where):
        """Known fields, required fields, types and enumerations; the API server checks the rest."""
        types = {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool}
        if "type" in schema:
            self.assertIsInstance(value, types[schema["type"]], where)
        self.assertIn(value, schema.get("enum", [value]), where)
        if isinstance(value, list):
            for item in value:
                self.check(item, schema["items"], where + "[]")
        if isinstance(value, dict) and "properties" in schema:
            self.assertLessEqual(set(schema.get("required", [])), set(value), where)
            for name, item in value.items():
                self.assertIn(name, schema["properties"], where)
                self.check(item, schema["properties"][name], f"{where}.{name}")

    def test_samples_fit_the_definition(self):
        samples = sorted((CONFIG / "samples").glob("*.yaml"))
        self.assertEqual([path.stem for path in samples], ["backup", "drill", "first-steps", "minimal", "production", "restore", "restore_new_cluster", "self-init", "trial-store"])
        for path in samples:
            if path.stem == "trial-store":  # of Kubernetes' own kinds alone
                continue
            objects = [one for one in documents(path.read_text()) if one["kind"].startswith("OpenBao")]
            self.assertTrue(objects, path)
            for one in objects:
                self.check(one["spec"], self.schema(one["kind"]), path.stem)

    def test_notes_show_the_minimal_sample(self):
        notes = (CHART / "templates/NOTES.txt").read_text()
        shown = (
            re.search(r"<<'END'\n(.*?)\n  END", notes, re.DOTALL)[1]
            .replace("{{", "")
            .replace("}}", "")
        )
        minimal = documents((CONFIG / "samples/minimal.yaml").read_text())[0]
        self.assertEqual(
            yaml.safe_load(re.sub(r"namespace: .*}", "}", shown))["spec"], minimal["spec"]
        )


def main():
    result = unittest.main(exit=False).result
    if not result.wasSuccessful():
        return 1
    if result.skipped:
        reasons = "; ".join(sorted({reason for _test, reason in result.skipped}))
        count = f"{len(result.skipped)} of {result.testsRun}"
        print(f"SKIPPED: {count} checks of the manifests, the others hold ({reasons})")
        return SKIPPED
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
