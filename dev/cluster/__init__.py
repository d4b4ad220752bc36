"""A real one-node Kubernetes (README.md)."""
