"""The parts that run on three workers."""
