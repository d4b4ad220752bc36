"""The scenes of dev/demo and the screen that shows them."""
