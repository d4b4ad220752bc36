#!/usr/bin/env python3
"""A cluster's whole life where an admission webhook sends every new pod to a mirror of its images."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "dev"))
from stage import installation, node
from stage.cluster import NEWER_VERSION, OLDER_VERSION, VERSION
from stage.pod_webhook import PodWebhook
from stage.story import main
from stage.whole_life import WholeLifeStory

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
