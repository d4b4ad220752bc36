"""The admission policies on a real API server, which is started once for all tests here.

usage: dev/python test/contract/admission/run.py [MODULE[.CLASS[.TEST]]...], for example others_test.Others

It needs etcd (`dev/setup`), kube-apiserver and, for the chart, helm (`dev/cluster/build kube helm`).
"""

import sys
import unittest

from test.contract.admission import world
from test.contract.admission.api_server import missing

SKIPPED = 77
MODULES = ["by_hand_test", "chart_test", "docs_test", "others_test", "references_test"]


def main():
    if reason := missing():
        print(f"SKIPPED: {reason}")
        return SKIPPED
    with world.World() as world.running:
        chosen = [f"test.contract.admission.{name}" for name in sys.argv[1:] or MODULES]
        return not unittest.main(module=None, argv=[sys.argv[0], *chosen], exit=False, verbosity=2).result.wasSuccessful()


if __name__ == "__main__":
    sys.exit(main())
