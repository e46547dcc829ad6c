#!/usr/bin/env python3
"""Shows a follower that keeps an uncommitted write after a TRUNC across epochs. Needs Java, kazoo, and an SLF4J binding on the classpath.

    truncation-keeps-next-larger.py [--control] [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import glob
import pathlib
import signal
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, children, run_trial, serve, until


def start(*servers):
    for server in servers:
        server.start(*JVM)
    serve(*servers)


def has_in_log(server, data):
    return any(data in pathlib.Path(path).read_bytes() for path in glob.glob(f'{server.folder}/data/version-2/log.*'))


def truncation_across_epochs(servers, is_control):
    """s3 has epoch 1 only in a snapshot, and logs epoch 2's first write alone. In the control, its log has epoch 1's last write."""
    follower, first_leader, late = servers
    for server in servers:
        # The session mustn't expire, because that would be another transaction.
        server.configure([each.line for each in servers], USUAL + 'preAllocSize=64\nminSessionTimeout=600000\nmaxSessionTimeout=600000')
    start(follower, first_leader)
    client = first_leader.connect()
    session = client.client_id
    client.create('/a')
    start(late)
    assert late.has_logged('Getting a snapshot')
    if is_control:
        client.set('/a', b'logged')
        assert until(lambda: has_in_log(late, b'logged'), 30)
        time.sleep(1)

    first_leader.kill()
    assert until(lambda: late.mode() == 'leader', 90), 's3 never led'
    writer = late.connect(client_id=session)
    follower.signal(signal.SIGSTOP)
    writer.create_async('/uncommitted')
    assert until(lambda: has_in_log(late, b'/uncommitted'), 30), 'the write was never logged'
    late.kill()
    follower.kill()

    start(follower, first_leader)
    start(late)
    assert late.has_logged('Truncating log to get in sync with the leader 0x1'), 's3 got no TRUNC'
    print('s3 is told to truncate from epoch 2 back into epoch 1.')
    return children(first_leader) != children(late)


if __name__ == '__main__':
    run_trial(truncation_across_epochs, 3)
