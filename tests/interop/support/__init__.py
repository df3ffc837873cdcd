"""Helpers for the interop tests: test networks, peer wrappers and base classes."""
