"""Parts of dev/test. tiers.py is the command: it makes a plan of jobs, and the scheduler runs them."""
