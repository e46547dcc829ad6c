#!/usr/bin/env python3
"""Shows a read-only session that only one server knows after the quorum is back. Needs Java and kazoo.

    zookeeper-3863.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import re
import sys

sys.dont_write_bytecode = True
from trial import JVM, USUAL, ask, open_session, run_trial, until


def await_quorum(servers):
    assert until(lambda: all(server.mode() in ('leader', 'follower') for server in servers), 90, 0.3), 'no leader was elected'


def count_sessions(server):
    count = int(re.search(r'zk_global_sessions\s+(\d+)', ask(server, 'mntr'))[1])
    print(f"Sessions in s{server.number}'s database: {count}")
    return count


def stray_session(servers):
    """A client connects to a read-only server, which then joins a leader."""
    follower, leader = servers
    for server in servers:
        server.configure([each.line for each in servers], USUAL + '4lw.commands.whitelist=srvr,mntr')
    follower.start(*JVM, '-Dreadonlymode.enabled=true')
    leader.start(*JVM)
    await_quorum(servers)
    # With a transaction in its log, the follower will get a DIFF, and keep its database.
    follower.connect().stop()

    leader.kill()
    assert until(lambda: follower.mode() == 'read-only', 90, 0.3), 'the follower never entered read-only mode'
    with open_session(follower, is_read_only=True):
        leader.start(*JVM)
        await_quorum(servers)
    return count_sessions(follower) > count_sessions(leader)


if __name__ == '__main__':
    run_trial(stray_session, 2)
