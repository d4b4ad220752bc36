apiVersion: v2
name: baokeeper
description: Runs and operates OpenBao clusters, through every upgrade, backup and restore
type: application
version: 0.1.0
# The operator's version, and the default image tag.
appVersion: "0.1.0"
kubeVersion: ">=1.30.0-0"
keywords: [openbao, operator, secrets]
annotations:
  # Where the manual of each release is published (docs/release.md). Alerts, the chart's notes and the
  # messages of the programs then link to its pages; until then they name the files of the source.
  manual: ""
  # REPOSITORY@DIGEST of the release's image; dev/release writes it into the chart that it packs.
  image: ""
