"""The parts of the chaos story (test/e2e/repair/chaos_test.py): what fails when, who judges, and what is kept."""
