"""What a story starts around the operator: object stores, registries, webhooks, GitOps tools and other OpenBao servers."""
