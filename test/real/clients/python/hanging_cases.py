"""Tests for the plugin zablab_results. The first one hangs, and so does its tearDown."""

import threading
import unittest

import zablab_results

zablab_results.SECONDS_MAX = 1


class Hanging(unittest.TestCase):
    def tearDown(self):
        threading.Event().wait()

    def test_hangs(self):
        threading.Event().wait()


def test_next():
    pass
