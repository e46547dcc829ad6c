#!/usr/bin/env python3
"""Shows a Java client that never reports its session as expired. Needs a JDK and kazoo.

    zookeeper-4508.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import sys

sys.dont_write_bytecode = True
from trial import java_client, run_trial, start_alone


def endless_retries(servers):
    """The only server is killed once the client has a session."""
    server, = servers
    start_alone(server)
    lines = []
    for line in java_client(server, 'wait'):
        server.kill()
        lines.append(line)
    assert lines[0] == 'The client connects.'
    return 'The client gives up.' not in lines


if __name__ == '__main__':
    run_trial(endless_retries, 1)
