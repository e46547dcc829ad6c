#!/usr/bin/env python3
"""Shows a real ZooKeeper in read-only mode returning a write that is never committed. Needs Java and kazoo, and exits with 0 if it does.

    read-only-serves-uncommitted.py [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']
"""
import signal
import sys
import time

sys.dont_write_bytecode = True
from trial import run_trial, until


def start(servers):
    for server in servers:
        server.start('-Dreadonlymode.enabled=true')
    assert until(lambda: all(server.mode() in ('leader', 'follower') for server in servers), 120), 'no leader was elected'


def run(servers):
    """A leader logs a write alone, loses its followers, and enters read-only mode."""
    for server in servers:
        server.configure([each.line for each in servers], 'localSessionsEnabled=true')
    start(servers)
    leader = next(server for server in servers if server.mode() == 'leader')
    followers = [server for server in servers if server is not leader]
    writer = leader.connect()
    writer.create('/k', b'old')
    for server in followers:
        server.signal(signal.SIGSTOP)
    time.sleep(1)
    writer.set_async('/k', b'new')
    time.sleep(2)
    for server in followers:
        server.kill()
    assert until(lambda: leader.mode() == 'read-only', 120), 'the leader never entered read-only mode'
    seen, _ = leader.connect(read_only=True).get('/k')
    print(f'The old leader, in read-only mode, returns "{seen.decode()}"')
    leader.kill()
    start(followers)
    kept, _ = followers[0].connect().get('/k')
    print(f'The next quorum returns "{kept.decode()}"', flush=True)
    return (seen, kept) == (b'new', b'old')


if __name__ == '__main__':
    run_trial(run, 3)
