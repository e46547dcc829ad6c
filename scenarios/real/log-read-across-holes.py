#!/usr/bin/env python3
"""Shows a real follower that serves without committed znodes, because its leader's log has a hole. Needs Java, kazoo, and strace.

    log-read-across-holes.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

--control leaves s5's disk at full speed. Exits with 0 if the follower lacks znodes, or if it has them all in the control.
"""
import os
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, run_trial, serve, until

ZNODES = 40
FLAGS = [*JVM, '-Dzookeeper.snapCount=10', '-Dzookeeper.preAllocSize=8', '-Dzookeeper.maxBatchSize=2']


def start(*servers):
    for server in servers:
        server.start(*FLAGS)
    serve(*servers)


def delay_fsyncs(server):
    """Returns a process that makes each fsync of the server's log wait for 3 s."""
    command = ['strace', '-f', '-o', os.devnull, '-e', 'trace=fdatasync', '-e', 'inject=fdatasync:delay_enter=3s', '-p', str(server.process.pid)]
    tracer = subprocess.Popen(command, stderr=subprocess.PIPE, text=True)
    assert 'attached' in tracer.stderr.readline(), "strace couldn't attach to the server"
    return tracer


def count_znodes(server):
    client = server.connect()
    client.sync('/')
    count = len(client.get_children('/all'))
    client.stop()
    print(f's{server.number} ({server.mode()}) has {count} of the {ZNODES} znodes, after a sync.')
    return count


def run(servers, is_control):
    """A follower with a slow disk crashes while its snapshot is ahead of its log. It then leads, and sends a DIFF from that log."""
    s1, s2, s3, s4, s5 = servers
    for server in servers:
        server.configure([each.line for each in servers], USUAL + 'syncLimit=30')
    start(s2, s3, s4)
    start(s1, s5)
    client = s2.connect()
    # A leader synchronizes from its log only if that's much smaller than its snapshot.
    client.create('/large', b'x' * 900_000)
    client.create('/all')
    time.sleep(1)
    s1.kill()

    tracer = None if is_control else delay_fsyncs(s5)
    for number in range(ZNODES):
        last = client.create(f'/all/{number}', include_data=True)[1].czxid
    if tracer is not None:
        assert until(lambda: os.path.exists(f'{s5.folder}/data/version-2/snapshot.{last:x}'), 60), 's5 took no snapshot'
    time.sleep(2)
    for server in (s5, s2, s3, s4):
        server.kill()
    if tracer is not None:
        tracer.communicate(timeout=20)

    # s5 runs first, so that the others elect it.
    s5.start(*FLAGS)
    time.sleep(5)
    start(s2, s3)
    assert until(lambda: s5.mode() == 'leader', 20), "s5 didn't become the leader"
    s5.connect().create('/later')
    start(s1)
    print(f's1 got a {"DIFF" if s1.has_logged("Getting a diff") else "SNAP"} from s5.')
    return [count_znodes(server) < ZNODES for server in (s1, s2, s5)] == [True, False, False]


if __name__ == '__main__':
    run_trial(run, 5)
