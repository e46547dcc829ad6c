#!/usr/bin/env python3
"""Shows a recursive watch that receives NodeChildrenChanged. Needs a JDK and kazoo.

    zookeeper-4475.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import sys

sys.dont_write_bytecode = True
from trial import java_client, run_trial, start_alone


def extra_event(servers):
    """A Java client has a recursive watch and a child watch, and creates a child."""
    server, = servers
    start_alone(server)
    return 'The recursive watch gets NodeChildrenChanged.' in list(java_client(server, 'watch'))


if __name__ == '__main__':
    run_trial(extra_event, 1)
