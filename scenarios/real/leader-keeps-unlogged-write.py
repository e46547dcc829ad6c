#!/usr/bin/env python3
"""Shows a deposed leader that lacks an acknowledged write after its restart. Needs a JDK (for jdb) and kazoo.

    leader-keeps-unlogged-write.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import signal
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, children, harness, run_trial, serve, until


def unlogged_write(servers, is_control):
    """Suspends the leader's thread between proposing and logging. The control resumes it before the leader is deposed."""
    ports = dict(zip(servers, harness.free_ports(3)))
    for server in servers:
        server.configure([each.line for each in servers], USUAL)
        server.start(*JVM, f'-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:{ports[server]}')
    serve(*servers)
    leader = next(server for server in servers if server.mode() == 'leader')
    others = [server for server in servers if server is not leader]
    client = others[0].connect()
    client.create('/a')
    time.sleep(0.5)

    with open(f'{leader.folder}/log', 'a') as log:
        jdb = subprocess.Popen(['jdb', '-attach', f'127.0.0.1:{ports[leader]}'], stdin=subprocess.PIPE, stdout=log, stderr=log, text=True)
    try:
        assert until(lambda: leader.has_logged('Initializing jdb'), 30)
        print('stop thread in org.apache.zookeeper.server.SyncRequestProcessor.processRequest', file=jdb.stdin, flush=True)
        assert until(lambda: leader.has_logged('Set breakpoint'), 30)
        print('Acknowledged:', client.create_async('/b').get(timeout=10))
        assert until(lambda: leader.has_logged('Breakpoint hit'), 10)
        if is_control:
            jdb.communicate('exit\n', 20)  # detaching resumes the thread
        time.sleep(1)
        leader.signal(signal.SIGSTOP)
        assert until(lambda: 'leader' in [server.mode() for server in others], 60, 0.3)
        leader.signal(signal.SIGCONT)
        assert until(lambda: leader.mode() == 'follower', 60, 0.3)
        if not is_control:
            jdb.communicate('exit\n', 20)
    finally:
        jdb.kill()
    others[0].connect().create('/later')
    assert 'b' in children(leader)
    time.sleep(1)
    print(f's{leader.number}, the old leader, restarts.')
    leader.kill()
    leader.start(*JVM)
    serve(leader)
    return not all(['b' in children(server) for server in servers])


if __name__ == '__main__':
    run_trial(unlogged_write, 3)
