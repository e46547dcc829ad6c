#!/usr/bin/env python3
"""Shows a joining server that keeps the old configuration. Needs Java, kazoo, and an SLF4J binding on the classpath.

    reconfig-behind-commit.py [--control] [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import signal
import sys

sys.dont_write_bytecode = True
from trial import JVM, ask, harness, run_trial, serve, until


def is_voter(joiner, server):
    is_listed = f'server.{joiner.number}=' in ask(server, 'conf')
    print(f"s{server.number}'s configuration {'has' if is_listed else 'lacks'} s{joiner.number}.")
    return is_listed


def missed_reconfig(servers, is_control):
    """A write and a reconfiguration commit while the joining server saves its snapshot. The control leaves out the write."""
    *voters, joiner = servers
    flags = [*JVM, '-Dzookeeper.skipACL=yes']
    setting = '4lw.commands.whitelist=srvr,conf'
    for server in voters:
        server.configure([each.line for each in voters], setting)
        server.start(*flags)
    serve(*voters)
    client = voters[0].connect()
    for i in range(harness.NODES):
        client.create(f'/large{i}', b'x' * harness.NODE_BYTES)

    joiner.configure([each.line for each in servers], setting)
    joiner.start(*flags)
    assert until(lambda: joiner.has_logged('Learner received NEWLEADER'), 90, 0.002), 'the server never joined'
    joiner.signal(signal.SIGSTOP)
    if not is_control:
        client.create('/a')
    client.reconfig(joining=joiner.line, leaving=None, new_members=None)
    joiner.signal(signal.SIGCONT)

    serve(joiner)
    joiner.connect().create('/b')
    return is_voter(joiner, voters[0]) and not is_voter(joiner, joiner)


if __name__ == '__main__':
    run_trial(missed_reconfig, 3)
