"""A pytest plugin that writes {test id: [outcome, end of the report]} to the file ZABLAB_RESULTS, and stops hanging tests."""

import json
import os
import signal

import pytest

SECONDS_MAX = 60

results = {}


def name_of(node_id):
    return node_id.split("/")[-1]


def pytest_runtest_logreport(report):
    # A test has three reports: setup, call and teardown. The first one that did not pass decides.
    name = name_of(report.nodeid)
    if results.get(name, ["passed"])[0] == "passed":
        text = str(report.longrepr)[-1500:] if report.longrepr else ""
        results[name] = [report.outcome, text]


def pytest_sessionfinish():
    with open(os.environ["ZABLAB_RESULTS"], "w") as file:
        json.dump(results, file)


@pytest.hookimpl(hookwrapper=True)
def limit_time(item):
    """Fails the phase that hangs. The alarm repeats, because a tearDown may then wait for a thread that the failed test never released."""

    def too_long(_signal, _frame):
        raise AssertionError("%s took more than %g s" % (item.nodeid, SECONDS_MAX))

    signal.signal(signal.SIGALRM, too_long)
    signal.setitimer(signal.ITIMER_REAL, SECONDS_MAX, SECONDS_MAX / 4)
    yield
    signal.setitimer(signal.ITIMER_REAL, 0)


pytest_runtest_setup = pytest_runtest_call = pytest_runtest_teardown = limit_time
