"""Clients of Kubernetes and OpenBao: they act on a cluster and observe it as a user does."""
