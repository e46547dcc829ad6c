"""Needs pytest 9. fixtures.test.ts expects the tests named test_fails_… to fail."""

import unittest

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

pytestmark = pytest.mark.zablab("--app", "w", "--fast-start")
sweep = pytest.mark.zablab_sweep(without=["expire", "long-expire", "restart-leader", "lose-request"])


@pytest.fixture
def client(zablab, request):
    client = KazooClient(zablab.app("w"), command_retry={"max_tries": 10})
    client.start(timeout=60)
    if request.instance:
        request.instance.client = client
    yield client
    client.stop()


def create_once(client):
    assert client.retry(client.create, "/n", sequence=True) == "/n0000000000"


@sweep
def test_fails_in_a_later_subtest(client, subtests):
    with subtests.test("skipped"):
        pytest.skip()
    with subtests.test("creates once"):
        create_once(client)


@sweep
@pytest.mark.usefixtures("client")
class TestCase(unittest.TestCase):
    def test_fails_in_unittest(self):
        with self.subTest("passes"):
            pass
        with self.subTest(attempt=1):
            create_once(self.client)


@sweep
def test_fails_without_a_fault(client, subtests):
    with subtests.test("fails"):
        assert client.exists("/missing")


def test_fault_fires_in_a_later_subtest(zablab, client, subtests):
    zablab.fault("lose-reply: { client: w, op: create }")
    with subtests.test("reads"):
        assert client.exists("/")
    with subtests.test("writes"), pytest.raises(ConnectionLoss):
        client.create("/a")
