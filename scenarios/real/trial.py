"""Runs one attempt to show a bug on real servers, which listen on 127.0.0.1. The scripts beside this file import it."""
import argparse
import importlib
import logging
import os
import sys
import tempfile
import traceback

harness = importlib.import_module('proposed-config-in-force')
until = harness.until

JVM = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Dzookeeper.skipACL=no']
USUAL = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\nreconfigEnabled=false\n'


def serve(*servers):
    assert until(lambda: all(server.mode() for server in servers), 90, 0.3), 'a server never served'


def children(server):
    client = server.connect()
    client.sync('/')
    names = sorted(set(client.get_children('/')) - {'zookeeper'})
    client.stop()
    print(f's{server.number} ({server.mode()}) has, after a sync: {names}')
    return names


def run_trial(shows_harm, server_count):
    """Exits with 0 if the harm shows or the control has none, with 1 otherwise, and with 2 if the run couldn't be set up."""
    parser = argparse.ArgumentParser(description=shows_harm.__doc__)
    parser.add_argument('--control', action='store_true')
    parser.add_argument('--classpath', default=harness.DEBIAN)
    options = parser.parse_args()
    logging.basicConfig(level=logging.CRITICAL)

    with tempfile.TemporaryDirectory(prefix='zablab-trial-') as folder:
        servers = [harness.Server(folder, number + 1, options.classpath) for number in range(server_count)]
        try:
            is_harmed = shows_harm(servers, options.control)
            print('The harm shows.' if is_harmed else 'No harm.')
            code = int(is_harmed == options.control)
        except Exception:
            traceback.print_exc()
            code = 2
        finally:
            for server in servers:
                server.kill()

    sys.stdout.flush()
    os._exit(code)  # kazoo's threads keep trying to connect
