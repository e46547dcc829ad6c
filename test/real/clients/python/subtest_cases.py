"""Needs pytest 9. fixtures.test.ts expects the tests named test_fails_… to fail."""

import contextlib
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
def test_fails_in_a_loop_that_catches_it(client, subtests):
    with subtests.test("outer"):
        for path in ["/a", "/b"]:
            with contextlib.suppress(Exception), subtests.test(path=path):
                client.retry(client.create, path + "/n", sequence=True, makepath=True)
                assert len(client.retry(client.get_children, path)) == 1


@sweep
def test_fails_after_a_caught_connection_error(client, subtests):
    is_created = False
    with contextlib.suppress(ConnectionLoss), subtests.test("creates"):
        is_created = bool(client.create("/a"))
    assert is_created == bool(client.retry(client.exists, "/a"))


@sweep
def test_skips_because_of_the_fault(client, subtests):
    assert client.retry(client.exists, "/")
    with subtests.test("creates"):
        try:
            client.create("/a")
        except ConnectionLoss:
            pytest.skip()


@sweep
@pytest.mark.usefixtures("client")
class TestAlwaysSkipped(unittest.TestCase):
    def test_skips_without_a_fault(self):
        with self.subTest("skipped"):
            self.skipTest("always")
        self.client.retry(self.client.ensure_path, "/a")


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
