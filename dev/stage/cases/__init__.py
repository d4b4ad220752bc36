"""Base classes of the stories in test/e2e and test/live, and the failures that the chaos story injects."""
