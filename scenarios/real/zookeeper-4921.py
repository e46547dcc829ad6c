#!/usr/bin/env python3
"""Shows a new Java client that stops trying to connect. Needs a JDK and kazoo.

    zookeeper-4921.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import sys

sys.dont_write_bytecode = True
from trial import java_client, run_trial


def early_surrender(servers):
    """The client starts while its server is down."""
    server, = servers
    return 'The client gives up.' in list(java_client(server, 'wait'))


if __name__ == '__main__':
    run_trial(early_surrender, 1)
