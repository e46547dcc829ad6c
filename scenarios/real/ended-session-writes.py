#!/usr/bin/env python3
"""Shows an expired lock holder that overwrites the next holder's data. Needs Java and kazoo.

    ended-session-writes.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import socket
import sys
import threading
import time

sys.dont_write_bytecode = True
from trial import JVM, USUAL, harness, run_trial, serve, until


def delaying_proxy(port, is_open):
    """Forwards to a local port. Bytes toward it wait for `is_open`, and none is dropped, changed, or reordered. Returns its own port."""
    listener = socket.create_server(('127.0.0.1', 0))

    def copy(source, target, wait):
        try:
            while data := source.recv(65536):
                wait()
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)
        except OSError:
            target.close()

    def accept():
        while True:
            near = listener.accept()[0]
            far = socket.create_connection(('127.0.0.1', port))
            for args in ((near, far, is_open.wait), (far, near, lambda: None)):
                threading.Thread(target=copy, args=args, daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    return listener.getsockname()[1]


def expired_holder(servers, is_control):
    """Delays a follower's bytes to the leader until its client's session has expired. The control has no local sessions."""
    settings = USUAL + ('' if is_control else 'localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true')
    slow, *others = servers
    lines = [server.line for server in servers]
    for server in others:
        server.configure(lines, settings)
        server.start(*JVM)
    serve(*others)
    leader = next(server for server in others if server.mode() == 'leader')
    is_open = threading.Event()
    is_open.set()
    proxy = delaying_proxy(leader.quorum, is_open)
    slow.configure([line.replace(f':{leader.quorum}:', f':{proxy}:') for line in lines], settings)
    slow.start(*JVM)
    serve(slow)

    second = leader.connect()
    first = harness.KazooClient(hosts=f'127.0.0.1:{slow.client}', timeout=4.0)
    first.start()
    first.create('/data', b'0')
    first.create('/lock', ephemeral=True)
    is_open.clear()
    began = time.time()
    first.set_async('/data', b'first')
    second.sync('/')
    assert until(lambda: not second.exists('/lock'), 9), 'the session never expired'
    second.create('/lock', ephemeral=True)
    written = second.set('/data', b'second')
    is_open.set()
    print(f'After a delay of {time.time() - began:.1f} s, the second holder has written at {written.mzxid:#x}.')
    time.sleep(2)
    assert not slow.has_logged('Exception when following the leader'), 'the delay broke the connection'
    data, stat = second.get('/data')
    print(f'It reads {data!r}, written at {stat.mzxid:#x}.')
    return data != b'second'


if __name__ == '__main__':
    run_trial(expired_holder, 3)
