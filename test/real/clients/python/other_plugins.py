"""A conftest.py that loads the fixture as pluggy 0.13 would, and calls the hooks of pytest-timeout as that plugin does."""

import urllib.request

import pytest
from kazoo.client import KazooClient

hookimpl = pytest.hookimpl
pytest.hookimpl = lambda hookwrapper=False, optionalhook=False, tryfirst=False: hookimpl(
    hookwrapper=hookwrapper, optionalhook=optionalhook, tryfirst=tryfirst
)
from pytest_zablab import *

pytest.hookimpl = hookimpl
urllib.request.build_opener = None
runs_by_timer = []


class Settings:
    func_only = False


class TimeoutHooks:
    @pytest.hookspec(firstresult=True)
    def pytest_timeout_set_timer(item, settings):
        pass

    @pytest.hookspec(firstresult=True)
    def pytest_timeout_cancel_timer(item):
        pass


def pytest_addhooks(pluginmanager):
    pluginmanager.add_hookspecs(TimeoutHooks)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item):
    item.ihook.pytest_timeout_set_timer(item=item, settings=Settings)
    yield


@pytest.hookimpl(trylast=True)
def pytest_timeout_set_timer():
    runs_by_timer.append(0)
    return True


@pytest.mark.zablab("--app", "w")
@pytest.mark.zablab_sweep(reruns=2, without=["expire"])
def test_swept(zablab):
    runs_by_timer[-1] += 1
    assert runs_by_timer[-1] == 1
    client = KazooClient(zablab.app("w"), command_retry={"max_tries": 10})
    client.start()
    try:
        client.retry(client.ensure_path, "/a")
    finally:
        client.stop()
        client.close()
