"""The tests. Without this file, `test` would be the package of that name in Python's standard library."""
