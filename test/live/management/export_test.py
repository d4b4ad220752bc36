"""An export changes nothing in the cluster that it is from, and gives the same logins in an empty one."""

import copy
import sys
import urllib.parse

import yaml

from dev.stage.clients import accesses, api, plugin
from dev.stage.clients.cluster import NEWER_VERSION, VERSION, Cluster
from dev.stage.clients.one_secret import Person
from test.live.live_story import LiveStory, main

PASSWORD = "of everybody"
USERS = ("joerg", "bob", "banned", "visitor")
ISSUER = "https://id.example.org"
ENTITY, STAFF, EXTERNAL = "identity/entity/name/Jörg M", "identity/group/name/all staff", "identity/group/name/Domain Admins"
OIDC = "identity/oidc"


def ask(cluster, method, path, body=None, token=None):
    return accesses.must(cluster, token or cluster.token(), method, urllib.parse.quote(path), body).get("data")


def log_in(cluster, user):
    """The status, and what the token is."""
    status, answer = cluster.leader_endpoint().call("POST", f"auth/userpass/login/{user}", {"password": PASSWORD})
    return status, api.at(answer, "auth", default={})


def set_up_people(cluster):
    """Gives the ID of the group that has them all."""
    post = lambda path, body: ask(cluster, "POST", path, body)
    for kind in ("userpass", "jwt"):
        post(f"sys/auth/{kind}", {"type": kind})
    post("sys/mounts/secret", {"type": "kv"})
    userpass, jwt = (ask(cluster, "GET", "sys/auth")[mount]["accessor"] for mount in ("userpass/", "jwt/"))
    for user in USERS:
        post(f"auth/userpass/users/{user}", {"password": PASSWORD})
    joerg = post(ENTITY, {"metadata": {"note": "${id:is no reference}"}})["id"]
    post("identity/entity-alias", {"name": "joerg", "canonical_id": joerg, "mount_accessor": userpass, "custom_metadata": {"desk": "7"}})
    bob, banned, _visitor = (log_in(cluster, user)[1]["entity_id"] for user in USERS[1:])  # OpenBao makes their entities
    post(f"identity/entity/id/{banned}", {"disabled": True})

    external = post(EXTERNAL, {"type": "external"})["id"]
    post("identity/group-alias", {"name": "CN=Domain Admins", "canonical_id": external, "mount_accessor": jwt})
    team = post("identity/group/name/team", {"member_entity_ids": [joerg, bob]})["id"]
    office = post("identity/group/name/büro", {"member_group_ids": [team]})["id"]
    rules = (
        f'path "secret/{{{{identity.entity.aliases.{userpass}.name}}}}" {{ capabilities = ["read"] }}\n'
        f'path "secret/{{{{identity.groups.ids.{team}.name}}}}" {{ capabilities = ["list"] }}\n'
        'path "identity/oidc/*" { capabilities = ["read"] } # ${accessor:is no reference}\n'
    )
    post("sys/policies/acl/own", {"policy": rules, "allow_slashes_in_identity_templates": True, "ttl": "24h"})
    post("identity/group/name/team", {"policies": ["own"]})
    return post(STAFF, {"member_group_ids": [office, external], "policies": ["default"]})["id"]


def set_up_services(cluster, staff):
    post = lambda path, body: ask(cluster, "POST", path, body)
    post(f"{OIDC}/key/apps", {"rotation_period": "12h"})
    post(f"{OIDC}/role/ci", {"key": "apps"})
    post(f"{OIDC}/scope/groups", {"template": '{"groups": {{identity.entity.groups.names}}}'})
    post(f"{OIDC}/assignment/staff", {"group_ids": [staff]})
    post(f"{OIDC}/client/grafana", {"key": "apps", "assignments": ["staff"], "redirect_uris": ["https://grafana.example.org/cb"]})
    client, role = (ask(cluster, "GET", f"{OIDC}/{path}")["client_id"] for path in ("client/grafana", "role/ci"))
    post(f"{OIDC}/key/apps", {"allowed_client_ids": [client, role]})
    post(f"{OIDC}/provider/company", {"issuer": ISSUER, "allowed_client_ids": [client], "scopes_supported": ["groups"]})
    post(f"{OIDC}/provider/plain", {"allowed_client_ids": ["*"]})
    method = post("identity/mfa/method/totp", {"method_name": "phone", "issuer": "Example"})["method_id"]
    post("auth/userpass/users/careful", {"password": PASSWORD})
    careful = post("identity/entity/name/careful", {})["id"]
    userpass = ask(cluster, "GET", "sys/auth")["userpass/"]["accessor"]
    post("identity/entity-alias", {"name": "careful", "canonical_id": careful, "mount_accessor": userpass})
    post("identity/mfa/login-enforcement/careful", {"mfa_method_ids": [method], "identity_entity_ids": [careful]})


def what_people_get(cluster):
    """By using it, and without any ID."""
    seen = {}
    for user in (*USERS, "careful"):
        status, auth = log_in(cluster, user)
        methods = api.at(auth, "mfa_requirement", "mfa_constraints", "careful", "any", default=[])
        seen[user] = [status, sorted(auth.get("policies") or []), [one["name"] for one in methods]]
        if token := auth.get("client_token"):
            paths = {"paths": [f"secret/{user}", "secret/team"]}
            seen[user].append(ask(cluster, "POST", "sys/capabilities-self", paths, token))
    client = ask(cluster, "GET", f"{OIDC}/client/grafana")["client_id"]
    query = {"client_id": client, "redirect_uri": "https://grafana.example.org/cb", "response_type": "code", "scope": "openid groups"}
    token = log_in(cluster, "joerg")[1]["client_token"]
    _status, answer = cluster.leader_endpoint().call("GET", f"{OIDC}/provider/company/authorize?{urllib.parse.urlencode(query)}", token=token)
    seen["a code for grafana"] = "code" in answer
    seen["an identity token"] = "token" in ask(cluster, "GET", f"{OIDC}/token/ci", token=token)
    seen["the key signs for grafana"] = client in ask(cluster, "GET", f"{OIDC}/key/apps")["allowed_client_ids"]
    seen["issuer"] = ask(cluster, "GET", f"{OIDC}/provider/company")["issuer"]
    seen["note"] = ask(cluster, "GET", ENTITY)["metadata"]["note"]
    return seen


class Export(LiveStory):
    version = VERSION

    def start(self, cluster):
        return cluster.create(1, version=self.version, management={"enabled": True}).wait_running()

    def export(self, cluster, code=0, *words):
        exported = Person(cluster, cluster.token()).export(*words)
        self.assertEqual(exported.returncode, code, exported.stderr)
        return exported

    def apply(self, cluster, spec):
        configuration = accesses.Configuration(cluster)
        configuration.apply(**{**spec, "cluster": cluster.name})
        configuration.wait_ready(45)

    def everything(self, spec):
        """Policies, groups and entities show a version or the time of their last write."""
        paths = [f"sys/policies/acl/{one['name']}" for one in spec["policies"]]
        paths += [one["path"] for one in spec["writes"] if "/mfa/method/" not in one["path"]]
        shown = {path: ask(self.vault, "GET", path) for path in paths} | {"mfa": ask(self.vault, "LIST", "identity/mfa/method")["key_info"]}
        # OpenBao lists the groups of an entity in any order.
        ordered = lambda name, value: sorted(value or []) if name.endswith("_ids") else value
        return {(path, name): ordered(name, value) for path, fields in shown.items() for name, value in fields.items()}

    def assert_has_names(self, exported):
        spec = yaml.safe_load(exported.stdout)["spec"]
        writes = {one["path"]: one for one in spec["writes"]}
        self.assertEqual(writes[ENTITY]["aliases"], [{"mount": "auth/userpass", "name": "joerg", "customMetadata": {"desk": "7"}}])
        self.assertEqual(writes[EXTERNAL]["aliases"], [{"mount": "auth/jwt", "name": "CN=Domain Admins"}])
        self.assertEqual(writes[STAFF]["data"]["member_group_ids"], [f"${{id:{EXTERNAL}}}", "${id:identity/group/name/büro}"])
        self.assertEqual(len([path for path in writes if "/entity_" in path]), 2, "those of bob and banned")
        self.assertEqual(writes[f"{OIDC}/provider/company"]["data"]["issuer"], ISSUER)
        self.assertNotIn("issuer", writes[f"{OIDC}/provider/plain"]["data"])
        self.assertEqual([path for path in writes if path.endswith(("/default", "/allow_all"))], [])
        self.assertEqual(sorted(spec["policies"][0]["config"]), ["allow_slashes_in_identity_templates", "expiration"])
        self.assertNotRegex(exported.stdout, r"[0-9a-f]{8}-[0-9a-f]{4}-|auth_userpass_|hvo_secret")
        for words in ("Its client ID and secret are not exported", "A user that exists keeps its password"):
            self.assertIn(words, " ".join(exported.stderr.split()))

    def test_an_export_fits_its_own_cluster_and_an_empty_one(self):
        self.start(self.vault)
        set_up_services(self.vault, set_up_people(self.vault))
        wanted = what_people_get(self.vault)
        self.assertEqual(wanted["bob"][3], {"secret/bob": ["read"], "secret/team": ["list"]})
        self.assertEqual((wanted["banned"][0], wanted["careful"][2], wanted["a code for grafana"]), (403, ["phone"], True))
        exported = self.export(self.vault)
        self.assert_has_names(exported)
        spec = yaml.safe_load(exported.stdout)["spec"]
        before = self.everything(spec)
        self.apply(self.vault, spec)
        self.assertEqual(self.everything(spec), before)

        # As its comments advise. The users of the first cluster keep the password that they have.
        with_passwords = copy.deepcopy(spec)
        for one in with_passwords["writes"]:
            if one["path"].startswith("auth/userpass/users/"):
                one["dataFrom"] = {"password": {"secretKeyRef": {"name": "users", "key": "password"}}}
        accesses.keep_password(self.namespace, "users", "another one")
        self.apply(self.vault, with_passwords)
        self.assertEqual(what_people_get(self.vault), wanted)

        empty = Cluster(f"{self.namespace}-empty", "vault")
        api.create({"kind": "Namespace", "metadata": {"name": empty.namespace}})
        self.addCleanup(empty.delete)
        accesses.keep_password(empty.namespace, "users", PASSWORD)
        self.apply(self.start(empty), with_passwords)
        self.assertEqual(what_people_get(empty), wanted)
        self.assertEqual(yaml.safe_load(self.export(empty).stdout)["spec"], spec)

    def test_methods_of_other_companies_keep_their_secrets(self):
        self.start(self.vault)
        ask(self.vault, "POST", "sys/auth/userpass", {"type": "userpass"})
        duo = {"method_name": "duo", "secret_key": "hunter2", "integration_key": "hunter2", "api_hostname": "duo.invalid", "push_info": "a=b"}
        ask(self.vault, "POST", "identity/mfa/method/duo", duo)
        nameless = ask(self.vault, "POST", "identity/mfa/method/totp", {"issuer": "Example"})["method_id"]
        ask(self.vault, "POST", "identity/mfa/login-enforcement/all", {"mfa_method_ids": [nameless], "auth_method_types": ["userpass"]})
        exported = self.export(self.vault, 1)
        self.assertNotIn("hunter2", exported.stdout + exported.stderr)
        self.assertIn("secret_key: {secretKeyRef:", exported.stdout)
        for words in (f"{nameless} is left out: it has no name", f"mfa_method_ids has {nameless}, which no item stands for"):
            self.assertIn(words, " ".join(exported.stderr.split()))
        before = ask(self.vault, "LIST", "identity/mfa/method")["key_info"]
        self.apply(self.vault, yaml.safe_load(exported.stdout)["spec"])
        self.assertEqual(ask(self.vault, "LIST", "identity/mfa/method")["key_info"], before)

    def test_a_role_with_a_policy_that_is_gone_fits_an_empty_namespace(self):
        self.start(self.vault)
        ask(self.vault, "POST", "sys/namespaces/empty", {})
        ask(self.vault, "POST", "identity/group/name/staff", {"policies": ["gone"]})
        self.apply(self.vault, {**yaml.safe_load(self.export(self.vault).stdout)["spec"], "namespace": "empty"})
        self.assertEqual(ask(self.vault, "GET", "empty/identity/group/name/staff")["policies"], ["gone"])

    def test_a_namespace_has_only_its_own(self):
        self.start(self.vault)
        post = lambda path, body: ask(self.vault, "POST", path, body)
        post("sys/namespaces/team", {})
        for root, name in (("", "above"), ("team/", "own")):
            method = post(f"{root}identity/mfa/method/totp", {"method_name": name, "issuer": "Example"})["method_id"]
            group = post(f"{root}identity/group/name/{name}", {})["id"]
            post(f"{root}identity/mfa/login-enforcement/{name}", {"mfa_method_ids": [method], "identity_group_ids": [group]})
        post(f"team/{OIDC}/provider/default", {"issuer": ISSUER, "allowed_client_ids": []})
        self.assertNotIn("/own", self.export(self.vault).stdout)
        spec = yaml.safe_load(self.export(self.vault, 0, "--bao-namespace=team").stdout)["spec"]
        writes = {one["path"].removeprefix("identity/"): one["data"] for one in spec["writes"]}
        self.assertEqual(list(writes), ["group/name/own", "oidc/provider/default", "mfa/method/totp/name/own", "mfa/login-enforcement/own"])
        self.assertEqual(writes["oidc/provider/default"], {"issuer": ISSUER, "allowed_client_ids": []})
        self.apply(self.vault, spec)


class OnTheNewerVersion(Export):
    version = NEWER_VERSION


if __name__ == "__main__":
    if sys.argv[-1] != "--inside":
        plugin.build()
    main(VERSION, NEWER_VERSION)
