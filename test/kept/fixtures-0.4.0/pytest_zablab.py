"""The `zablab` fixture: a fresh simulated ZooKeeper ensemble for each test. See docs/testing-applications.md in the zablab package.

Save this file as conftest.py, or put it next to yours and add `pytest_plugins = ["pytest_zablab"]` there.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import time
import urllib.error
import urllib.request
import zlib
from pathlib import Path

import pytest

RECORDINGS = "zablab-recordings"
START_TIMEOUT_S = 120


class Ensemble:
    """A running `zablab serve`. `hosts` is its connect string, which changes with every test."""

    def __init__(self, options, folder, root):
        if any(option.startswith("--record") for option in options):
            raise ValueError(f"Leave out --record. The recording of a failed test is saved in {RECORDINGS}.")
        command, self._shown_command = _find_command(root)
        self._log = folder / "serve.log"
        self.hosts, self._apps = "", {}
        defaults = ["--port", "0", "--control-port", "0", "--record", str(folder / "run.ndjson")]
        with open(self._log, "wb") as log:
            self._process = subprocess.Popen([*command, "serve", *defaults, *options], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            self._control = self._wait_for_control_url()
        except BaseException:
            self._stop()
            raise

    def app(self, name):
        """Returns the connect string of an application. Faults can refer to its clients by that name."""
        if name not in self._apps:
            raise ValueError(f'There is no application "{name}". Mark the test with @pytest.mark.zablab("--app", "{name}").')
        return self._apps[name]

    def fault(self, *lines):
        """Runs script lines in order and returns what they did. Fails the test if a condition isn't met or nothing has any effect."""
        __tracebackhide__ = True
        reply = self._request("/fault", lines[0] if len(lines) == 1 else "".join(f"- {line}\n" for line in lines))
        if reply["missed"] or not (reply["applied"] or reply["already"]):
            raise AssertionError("; ".join(reply["missed"] or reply["did"]))
        return reply["did"]

    def status(self):
        """Returns the leader, the servers, and the clients, like `zablab fault status --json`."""
        return self._request("/status", None)

    def _reset(self):
        reply = self._request("/reset", "")
        self.hosts, self._apps = reply["connectString"], reply["apps"]
        return Path(reply["recording"])

    def _request(self, path, body):
        __tracebackhide__ = True
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(self._control + path, None if body is None else body.encode()) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise ValueError(json.load(error)["error"]) from None
        except OSError as error:
            raise RuntimeError(f"zablab serve isn't answering. It printed:\n{self._output()}") from error

    def _wait_for_control_url(self):
        deadline = time.monotonic() + START_TIMEOUT_S
        while self._process.poll() is None and time.monotonic() < deadline:
            ready = re.search(r"control (http://[\d.:]+)[,)]", self._output())
            if ready:
                return ready.group(1)
            time.sleep(0.02)
        raise RuntimeError(f"zablab serve didn't start. It printed:\n{self._output()}")

    def _output(self):
        return self._log.read_text(encoding="utf-8", errors="replace")[-4000:]

    def _stop(self):
        self._process.kill()
        self._process.wait()


def _find_command(root):
    """Returns the command to run, and how a user would type it."""
    if os.environ.get("ZABLAB"):
        return [os.environ["ZABLAB"]], shlex.quote(os.environ["ZABLAB"])
    for folder in [root, *root.parents]:
        script = folder / "node_modules/zablab/src/cli/zablab.mjs"
        if script.exists():
            return ["node", str(script)], "npx zablab"
    if shutil.which("zablab"):
        return [shutil.which("zablab")], "zablab"
    raise RuntimeError("Can't find Zablab. Install it in this project with npm, or set ZABLAB to the path of the command.")


def _recording_path(item):
    name = re.sub(r"[^\w.-]+", "-", item.nodeid.replace(".py::", "-"), flags=re.ASCII).strip("-")
    if "[" in item.nodeid or len(name) > 150 or not item.nodeid.isascii():  # different tests could now have the same name
        name = f"{name[-150:]}-{zlib.crc32(item.nodeid.encode()):08x}"
    return item.config.rootpath / RECORDINGS / f"{name}.ndjson"


@pytest.fixture(scope="session")
def _zablab_ensembles():
    ensembles = {}
    yield ensembles
    for ensemble in ensembles.values():
        ensemble._stop()


@pytest.fixture
def zablab(request, _zablab_ensembles, tmp_path_factory):
    """An empty three-server ensemble. `@pytest.mark.zablab(...)` passes options to `zablab serve`."""
    marker = request.node.get_closest_marker("zablab")
    if marker and marker.kwargs:
        raise ValueError('Pass the options of `zablab serve` as strings. For example: @pytest.mark.zablab("--app", "worker")')
    options = tuple(map(str, marker.args)) if marker else ()
    if options not in _zablab_ensembles or _zablab_ensembles[options]._process.poll() is not None:
        _zablab_ensembles[options] = Ensemble(options, tmp_path_factory.mktemp("zablab"), request.config.rootpath)
    ensemble = request.node.zablab_ensemble = _zablab_ensembles[options]
    ensemble._reset().unlink()
    yield ensemble
    request.node.zablab_recording = ensemble._reset()


def pytest_configure(config):
    config.addinivalue_line("markers", "zablab(*options): options for `zablab serve`, such as '--app', 'worker'")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    report = (yield).get_result()
    ensemble = getattr(item, "zablab_ensemble", None)
    if ensemble is None:
        return
    path = _recording_path(item)
    if report.failed:
        item.zablab_failed = True
        command = f"{ensemble._shown_command} run {shlex.quote(os.path.relpath(path, item.config.invocation_params.dir))}"
        commands = [command, *(f"{command} --client {name}" for name in ensemble._apps)]
        report.sections.append(("Zablab recording", "\n".join(commands)))
    if report.when != "teardown" or not hasattr(item, "zablab_recording"):
        return
    if getattr(item, "zablab_failed", False):
        path.parent.mkdir(exist_ok=True)
        shutil.move(str(item.zablab_recording), path)
    else:
        item.zablab_recording.unlink()
