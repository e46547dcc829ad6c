#!/usr/bin/env python3
"""Shows a leader that stops committing after a reconfiguration, because one ack came late. Needs Linux, Java, and kazoo.

    acked-write-never-commits.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import contextlib
import socket
import struct
import sys
import threading
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, run_trial, serve, until

ACK = 3
PROXY = '127.0.0.2'


def ack_proxy(port, may_pass):
    """Forwards to a local quorum port, in order. Each ack waits until `may_pass(zxid)`."""
    listener = socket.create_server((PROXY, port))

    def to_leader(near, far):
        stream = near.makefile('rb')
        with contextlib.suppress(OSError):
            while header := stream.read(16):
                kind, zxid, length = struct.unpack('>iqi', header)
                rest = stream.read(max(length, 0) + 4)  # the learner has no clients, so no packet has credentials
                until(lambda: kind != ACK or may_pass(zxid), 60, 0.01)
                far.sendall(header + rest)
            far.shutdown(socket.SHUT_WR)

    def to_learner(near, far):
        with contextlib.suppress(OSError):
            while data := far.recv(65536):
                near.sendall(data)

    def accept():
        while True:
            near = listener.accept()[0]
            far = socket.socket()
            if far.connect_ex(('127.0.0.1', port)) != 0:
                near.close()
                continue
            for copy in (to_leader, to_learner):
                threading.Thread(target=copy, args=(near, far), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


def late_ack(servers, is_control):
    """Delays a demoted voter's last ack until the next write has its quorum. The control delivers it before that write."""
    demoted, leader = servers
    limit = float('inf')
    ack_proxy(leader.quorum, lambda zxid: zxid <= limit)
    # The servers share one configuration, so only the leader's name can lead s1 to the proxy.
    lines = [demoted.line, leader.line.replace('127.0.0.1', 'leader', 1)]
    for server, address in ((demoted, PROXY), (leader, '127.0.0.1')):
        server.configure(lines, USUAL + 'reconfigEnabled=true\nstandaloneEnabled=false')
        server.write('hosts', f'127.0.0.1 localhost\n{address} leader\n')
        server.start(*JVM, '-Dzookeeper.skipACL=yes', f'-Djdk.net.hosts.file={server.folder}/hosts')
    serve(*servers)

    client = leader.connect()
    limit = client.exists(client.create('/a')).czxid
    reconfig = client.reconfig_async(joining=demoted.line.replace('participant', 'observer'), leaving=None, new_members=None, from_config=-1)
    during = client.create_async('/during')
    time.sleep(1)
    assert not reconfig.ready(), 'the acks bypassed the proxy'
    limit += 2 if is_control else 1
    reconfig.get(timeout=5)
    time.sleep(0.3)
    after = client.create_async('/after')
    time.sleep(0.5)
    limit = float('inf')

    print('Acknowledged:', during.get(timeout=5))
    is_committed = until(after.successful, 25)
    print(f'The next write has {"" if is_committed else "not "}succeeded. s2 is the {leader.mode()}.')
    return not is_committed and leader.mode() == 'leader'


if __name__ == '__main__':
    run_trial(late_ack, 2)
