"""The scene in which two manifests let a person and an application in, and nobody types a command of OpenBao."""

import secrets
import time

from dev.stage.clients import accesses, api
from dev.stage.clients.accesses import Access, Application, Configuration, Json
from dev.stage.clients.cluster import Cluster
from dev.stage.demo.scene_parts import POINT_SECONDS, timed
from dev.stage.demo.screen import Screen
from dev.stage.waiting import until

ACCOUNT = "shop"
ALICE = "auth/userpass/users/alice"
EVERYTHING = 'path "*" { capabilities = ["create", "read", "update", "patch", "delete", "list", "scan", "sudo"] }'
READ_ONLY = 'path "*" { capabilities = ["read"] }'


class _Scene:
    def __init__(self, screen: Screen, cluster: Cluster) -> None:
        self.screen, self.cluster = screen, cluster
        self.shop = f"{cluster.namespace}-shop"
        self.configuration, self.access = Configuration(cluster), Access(cluster, self.shop, "shop")
        self.passwords = {"alice": secrets.token_hex(8), "shop-db": secrets.token_hex(8)}

    def tidy(self) -> None:
        self.access.remove()
        self.configuration.remove()

    def create(self) -> None:
        self.screen.step(f"Create OpenBaoCluster {self.cluster} with spec.management, which allows namespace {self.shop}")
        began = time.monotonic()
        accesses.make_tenant(self.shop, ACCOUNT)
        self.cluster.create(3, management=accesses.management(namespaces=[self.shop])).wait_running(300)
        self.cluster.wait_voters(3)
        self.screen.finished(f"created: 3/3 servers Running after {timed(began)}")

    def declare(self, of_alice: Json) -> None:
        kept = {name: accesses.keep_password(self.cluster.namespace, name, value) for name, value in self.passwords.items()}
        self.configuration.apply(
            policies=[{"name": "admin", "rules": EVERYTHING}],
            mounts=[accesses.KV_MOUNT, {"path": "auth/userpass", "type": "userpass"}],
            writes=[
                {"path": ALICE, "data": {"token_policies": ["admin"], **of_alice}, "dataFrom": kept["alice"]},
                {"path": f"secret/data/{self.shop}/db", "dataFrom": kept["shop-db"]},
            ],
        )

    def let_person_in(self) -> str:
        """Gives her token."""
        self.screen.step("Apply an OpenBaoConfiguration: a policy, two mounts, user alice and a secret")
        time.sleep(POINT_SECONDS)
        began = time.monotonic()
        self.declare({})
        self.configuration.wait_ready()
        token = accesses.log_in_person(self.cluster, "alice", self.passwords["alice"])
        self.screen.finished(f"alice logs in with the password of a Secret after {timed(began)}")
        return token

    def let_application_in(self) -> Application:
        self.screen.step(f"Apply an OpenBaoAccess in namespace {self.shop}: ServiceAccount {ACCOUNT} may read db")
        time.sleep(POINT_SECONDS)
        began = time.monotonic()
        self.access.apply(ACCOUNT, read=["db"])
        self.access.wait_ready()
        application = self.access.application()
        login, (status, password) = application.log_in_as(self.shop, ACCOUNT), application.read("db")
        if password != self.passwords["shop-db"]:
            raise AssertionError(f"the application's login got {login}, and its read {status}")
        self.screen.finished(f"the application logs in and reads {application.settings['prefix']}db after {timed(began)}")
        return application

    def read_elsewhere(self, alice: str, application: Application) -> None:
        self.screen.step("Alice writes secret/bank/db, and the application tries to read it")
        time.sleep(POINT_SECONDS)
        accesses.must(self.cluster, alice, "POST", "secret/data/bank/db", {"data": {"password": "not for the shop"}})
        status, _password = application.read("db", "secret/bank/")
        if status != 403:
            raise AssertionError(f"secret/bank/db answers the application with {status}")
        self.screen.finished("outside of its prefix the application is refused: 403")

    def change_by_hand(self, alice: str) -> None:
        self.screen.step("Alice overwrites policy admin by hand, and so takes her own right to write away")
        accesses.must(self.cluster, alice, "PUT", "sys/policies/acl/admin", {"policy": READ_ONLY})
        time.sleep(POINT_SECONDS)
        self.screen.step("The operator compares every minute; a changed annotation makes it compare now")
        began = time.monotonic()
        self.configuration.merge(metadata={"annotations": {"example.org/touched": str(time.time_ns())}})
        back = lambda: accesses.policy_text(self.cluster, alice, "admin") == EVERYTHING
        until("policy admin to be as declared", back, 120, last=self.configuration.describe)
        self.screen.finished(f"policy admin changed by hand: as declared again after {timed(began)}")

    def misspell(self) -> None:
        self.screen.step("Give alice a token_tll in the manifest, which means token_ttl")
        time.sleep(POINT_SECONDS)
        self.declare({"token_tll": "1h"})
        message = self.configuration.wait_item(ALICE, "UnknownField")["message"]
        if "token_tll" not in message:
            raise AssertionError(f"status does not name the field: {message}")
        self.screen.finished(f"status names the misspelt field: {message}")
        self.screen.step("Correct the spelling")
        time.sleep(POINT_SECONDS)
        self.declare({"token_ttl": "1h"})
        self.configuration.wait_ready()
        login = accesses.must(self.cluster, "", "POST", "auth/userpass/login/alice", {"password": self.passwords["alice"]})
        self.screen.finished(f"corrected: alice's next token lasts {api.at(login, 'auth', 'lease_duration')} s")

    def take_away(self, application: Application) -> None:
        self.screen.step("Delete the OpenBaoAccess while the application has a token")
        time.sleep(POINT_SECONDS)
        if (status := application.read("db")[0]) != 200:
            raise AssertionError(f"the token gets {status} already")
        began = time.monotonic()
        self.access.delete()
        until("the token to be refused", lambda: application.read("db")[0] == 403, 60, 0.01, last=self.access.describe)
        took = timed(began)
        until("the login to be refused", lambda: application.log_in_as(self.shop, ACCOUNT) == 400, 60)
        self.screen.finished(f"access deleted: its token gets 403 after {took}, and it cannot log in again")


def access(screen: Screen, cluster: Cluster) -> None:
    scene = _Scene(screen, cluster)
    scene.tidy()  # an earlier demo may have been killed
    screen.beside.callback(scene.tidy)
    scene.create()
    alice = scene.let_person_in()
    application = scene.let_application_in()
    scene.read_elsewhere(alice, application)
    scene.change_by_hand(alice)
    scene.misspell()
    scene.take_away(application)
