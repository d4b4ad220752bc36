"""Who writes to a cluster's objects with good reason is let through."""

import copy

from test.contract.admission.cases import CHANGES, DELETED, Policies
from test.contract.admission.world import CLUSTER, NAMESPACE, ROBOTS, ROOT, cluster, made, managed_objects, path

MACHINERY = [
    "system:kube-controller-manager",
    "system:node:worker-1",
    *(f"system:serviceaccount:kube-system:{name}" for name in ("generic-garbage-collector", "namespace-controller")),
    *(f"system:serviceaccount:kube-system:{name}" for name in ("statefulset-controller", "job-controller", "ttl-after-finished-controller")),
    *(f"system:serviceaccount:kube-system:{name}" for name in ("disruption-controller", "pvc-protection-controller")),
    *(f"system:serviceaccount:kube-system:{name}" for name in ("endpointslice-controller", "horizontal-pod-autoscaler")),
]


class Others(Policies):
    def test_kubernetes_itself(self):
        """With every right, so that the policies alone decide."""
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
        subjects = [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": who} for who in MACHINERY]
        binding = {"metadata": {"name": "machinery"}, "roleRef": role, "subjects": subjects}
        self.world.must("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding)
        self.world.wait(lambda: self.world.delete(MACHINERY[0], "Pod", "demo-0").status < 300, "the role is not in force")
        for who in MACHINERY:
            for kind in DELETED:
                self.passes(self.world.delete(who, kind, self.names[kind]), who)
            for kind, change in CHANGES.items():
                self.passes(self.world.patch(who, kind, self.names[kind], change), who)
            self.passes(self.world.patch(who, "StatefulSet", CLUSTER, {"spec": {"replicas": 1}}, "scale"), who)

    def test_a_deleted_namespace_keeps_the_policy_of_a_copy_until_the_copy_is_gone(self):
        copied = cluster("copy")
        copied["metadata"]["finalizers"] = ["openbao.org/openbaocluster-finalizer"]
        owner = {"openbao.org/owner-uid": self.world.make(copied)["metadata"]["uid"]}
        policy = made("NetworkPolicy", "copy-network-policy", {"openbao.org/cluster": "copy"}, owner, spec={"podSelector": {}})
        self.world.make(policy)
        who = "system:serviceaccount:kube-system:namespace-controller"
        delete = lambda: self.world.delete(who, "NetworkPolicy", "copy-network-policy")
        self.world.wait(lambda: "until its servers have ended" in delete().message, "the policy can be deleted")
        self.passes(self.world.delete("operator", "NetworkPolicy", "copy-network-policy"))
        self.passes(self.world.patch("jane", "OpenBaoCluster", "copy", {"metadata": {"finalizers": None}}, stored=True))
        self.world.wait(lambda: delete().status < 300, "the policy cannot be deleted")

    def test_the_operator_makes_every_call_that_it_makes(self):
        """Those of operator_calls.txt that write. Its rights are those of config/rbac."""
        calls = (ROOT / "test/contract/kube/operator_calls.txt").read_text().splitlines()
        seen = 0
        for call, _, what in (line.partition(" ") for line in calls if not line.startswith("#")):
            kind, _, part = what.partition("/")
            if call in ("apply", "patch", "create", "delete") and kind in self.names:
                seen += 1
                self.passes(self.call_of_the_operator(call, kind, part), f"{call} {what}")
        self.assertGreater(seen, 30)

    def call_of_the_operator(self, call, kind, part):
        name = self.names[kind]
        if call == "delete":
            return self.world.delete("operator", kind, name)
        if call == "create":
            item = next(item for item in managed_objects() if item["kind"] == kind)
            return self.world.create("operator", {**item, "metadata": {**item["metadata"], "name": "new"}})
        # An apply that changes as much as a patch does.
        return self.world.patch("operator", kind, name, {"status": {}} if part else CHANGES.get(kind, {"metadata": {}}), part)

    def test_the_operator_of_another_release(self):
        """It is known by its rights, whatever its name."""
        account = {"kind": "ServiceAccount", "namespace": "ops", "name": "second"}
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "baokeeper"}
        binding = made("RoleBinding", "second", {}, roleRef=role, subjects=[account])
        who = "system:serviceaccount:ops:second"
        self.world.make(binding)
        self.world.wait(lambda: self.world.delete(who, "StatefulSet", CLUSTER).status != 403, "the role is not in force")
        for kind in ("StatefulSet", "PersistentVolumeClaim", "Ingress"):
            self.passes(self.world.delete(who, kind, self.names[kind]), kind)

    def test_pods_are_deleted_and_evicted(self):
        for who in ("jane", *ROBOTS.values()):
            self.passes(self.world.delete(who, "Pod", "demo-0"), who)
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "demo-0", "namespace": NAMESPACE}}
        self.passes(self.world.send("jane", "POST", path("Pod", "demo-0", "eviction"), eviction))

    def test_a_server_labels_its_own_pod(self):
        account = f"system:serviceaccount:{NAMESPACE}:demo-serviceaccount"
        labels = {"openbao-active": "true", "openbao-initialized": "true", "openbao-sealed": "false", "openbao-version": "2.7.2"}
        self.passes(self.world.patch(account, "Pod", "demo-0", {"metadata": {"labels": labels}}))

    def test_notes_of_clouds_meshes_and_backups(self):
        notes = {"annotations": {"backup.velero.io/backup-volumes": "data"}, "labels": {"velero.io/backup-name": "a"}}
        for kind in (*CHANGES, "PersistentVolumeClaim", "ServiceAccount", "Secret", "Job"):
            for who in ("jane", ROBOTS["velero"]):
                self.passes(self.world.patch(who, kind, self.names[kind], {"metadata": notes}), kind)
        self.passes(self.world.patch("jane", "ServiceAccount", "demo-serviceaccount", {"imagePullSecrets": [{"name": "a"}]}))
        grown = {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}
        self.passes(self.world.patch("jane", "PersistentVolumeClaim", "data-demo-0", grown))

    def test_velero_restores_everything(self):
        """Into another namespace, with labels and all."""
        self.world.must("POST", "/api/v1/namespaces", {"metadata": {"name": "restored"}})
        for item in managed_objects():
            item = copy.deepcopy(item)
            item["metadata"].update(namespace="restored", ownerReferences=[])
            self.passes(self.world.send("velero", "POST", path(item["kind"], namespace="restored"), item), item["kind"])

    def test_certificates_and_keys_are_written(self):
        for who in ("cert-manager", "external-secrets", "argocd", "jane"):
            self.passes(self.world.patch(who, "Secret", "demo-tls-server", {"data": {"tls.crt": "YQ=="}}), who)
            self.passes(self.world.create(who, made("Secret", "demo-new", {"openbao.org/cluster": CLUSTER})), who)
        self.passes(self.world.delete("jane", "Secret", "demo-tls-server"))

    def test_cert_manager_answers_a_challenge_in_the_ingress(self):
        note = {"metadata": {"annotations": {"acme.cert-manager.io/http01-edit-in-place": "true"}}}
        self.passes(self.world.patch("jane", "Ingress", CLUSTER, note, stored=True))
        self.passes(self.world.patch("cert-manager", "Ingress", CLUSTER, CHANGES["Ingress"]))
        note["metadata"]["annotations"] = {"acme.cert-manager.io/http01-edit-in-place": None}
        self.passes(self.world.patch("jane", "Ingress", CLUSTER, note, stored=True))
        self.refused(self.world.patch("cert-manager", "Ingress", CLUSTER, CHANGES["Ingress"]))

    def test_objects_of_others(self):
        labels = {"app.kubernetes.io/name": "openbao", "app.kubernetes.io/managed-by": "Helm"}
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        for item in (made("Service", "mine", labels, spec={"ports": [{"port": 1}]}), made("PersistentVolumeClaim", "mine", labels, spec=claim)):
            self.world.make(item)
            self.passes(self.world.delete("jane", item["kind"], "mine"))
        self.world.make(made("Secret", "mine-tls-ca", {"openbao.org/cluster": "mine"}))
        self.passes(self.world.delete("jane", "Secret", "mine-tls-ca"))
        self.passes(self.world.patch("jane", "Service", "mine", {"spec": {"sessionAffinity": "ClientIP"}}))
