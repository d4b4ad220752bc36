"""The generator behind dev/schema. config/schema/README.md describes its input."""
