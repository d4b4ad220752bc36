"""A cluster's whole life where an admission webhook sends every new pod to a mirror of its images."""

from dev.stage import installation, node
from dev.stage.cases.story import main
from dev.stage.cases.whole_life import WholeLifeStory
from dev.stage.clients.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from dev.stage.services.pod_webhook import PodWebhook

MIRROR = "mirror.example/"


def to_the_mirror(pod):
    return [
        {"op": "replace", "path": f"/spec/{kind}/{index}/image", "value": MIRROR + container["image"]}
        for kind in ("initContainers", "containers")
        for index, container in enumerate(pod.get(kind, []))
    ]


class Mirror(WholeLifeStory):
    def test_whole_life(self):
        servers = [f"docker.io/openbao/openbao:{version}" for version in (OLDER_VERSION, VERSION, NEWER_VERSION)]
        for image in (installation.image(), *servers):
            node.tag_image(image, MIRROR + image)
        self.enterContext(PodWebhook(to_the_mirror, self.namespace))
        self.live(self.begin())
        for pod in self.pods_seen.values():
            self.assertTrue(pod["spec"]["containers"][0]["image"].startswith(MIRROR), pod["metadata"]["name"])


if __name__ == "__main__":
    main()
