#!/usr/bin/env python3
"""Shows an acknowledged write that's lost while an observer replaces a voter. Needs Java, kazoo, and an SLF4J binding on the classpath.

    promoted-observer-skips-log.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import glob
import signal
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, children, run_trial, serve, until


def promoted_observer(servers, is_control):
    """A restarted leader completes a lagging observer's promotion, and is killed. The control first lets the observer rejoin as a follower."""
    lagging, replaced, leader, observer = servers
    flags = [*JVM, '-Dzookeeper.skipACL=yes']
    lines = [lagging.line, replaced.line, leader.line, observer.line.replace('participant', 'observer')]
    for server in servers:
        server.configure(lines, USUAL + 'reconfigEnabled=true')

    def start(*group):
        for server in group:
            server.start(*flags)

    start(replaced, leader)
    serve(replaced, leader)
    assert leader.mode() == 'leader'
    start(lagging, observer)
    serve(lagging, observer)
    client = leader.connect()
    client.create('/a')
    time.sleep(1)

    observer.kill()
    lagging.signal(signal.SIGSTOP)
    print('Acknowledged:', client.create('/b'))
    members = ','.join(server.line for server in (lagging, leader, observer))
    client.reconfig_async(joining=None, leaving=None, new_members=members, from_config=-1)
    assert until(lambda: glob.glob(f'{leader.folder}/*.next'), 5), 'the reconfiguration was never proposed'
    time.sleep(0.5)
    for server in servers:
        server.kill()

    observer.write('log', '')
    start(replaced, leader, observer)
    assert until(lambda: observer.has_logged('changes proposed in reconfig'), 90, 0.02), 'the observer was never promoted'
    if is_control:
        assert until(lambda: observer.mode() == 'follower', 60)
        time.sleep(1)
    leader.kill()
    replaced.kill()

    start(lagging)
    serve(observer, lagging)
    start(leader)
    serve(leader)
    return not all(['b' in children(server) for server in (lagging, leader, observer)])


if __name__ == '__main__':
    run_trial(promoted_observer, 4)
