#!/usr/bin/env python3
"""Shows a leader that listens on the address that its name used to have. Needs Linux, Java, and kazoo.

    zookeeper-4728.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import socket
import sys

sys.dont_write_bytecode = True
from trial import JVM, USUAL, run_trial, until

OLD, NEW = '127.0.0.2', '127.0.0.3'


def is_listening(address, port):
    with socket.socket() as probe:
        return probe.connect_ex((address, port)) == 0


def stale_address(servers):
    """A server's name moves to another loopback address before that server wins an election."""
    follower, leader = servers
    for server in servers:
        server.configure([follower.line, leader.line.replace('127.0.0.1', 'leader.test', 1)], USUAL)
    flags = [*JVM, f'-Djdk.net.hosts.file={leader.folder}/hosts', '-Dsun.net.inetaddr.ttl=0']

    def move_to(address):
        leader.write('hosts', f'127.0.0.1 localhost {socket.gethostname()}\n{address} leader.test\n')

    move_to(OLD)
    leader.start(*flags)
    assert until(lambda: is_listening(OLD, leader.election), 90), 'the server never started'
    move_to(NEW)
    follower.start(*flags)

    assert until(lambda: is_listening(OLD, leader.quorum) or is_listening(NEW, leader.quorum), 90), 'no leader was elected'
    address, = [each for each in (OLD, NEW) if is_listening(each, leader.quorum)]
    print(f"The leader's name resolves to {NEW}, and it listens on {address}.")
    return address == OLD


if __name__ == '__main__':
    run_trial(stale_address, 2)
