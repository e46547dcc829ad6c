#!/usr/bin/env python3
"""Shows three of four real servers that elect no leader, because the one that's being added has the longest log. Needs Java and kazoo.

    joiner-blocks-election.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

--control leaves out the write that only the joining server gets. Exits with 0 if there's no leader, or if the control has one.
"""
import signal
import sys
import time

sys.dont_write_bytecode = True
from trial import run_trial, until

WAIT_SECONDS = 60


def start(servers):
    for server in servers:
        server.start()
    assert until(lambda: all(server.mode() for server in servers), 120), 'the servers never served'


def await_leader(servers, subject):
    began = time.time()
    is_led = until(lambda: 'leader' in [server.mode() for server in servers], WAIT_SECONDS, 1)
    print(f'{subject} have {"a" if is_led else "no"} leader after {time.time() - began:.0f} s.', flush=True)
    return is_led


def run(servers, is_control):
    """The leader dies after only the joining server has logged its last write."""
    *voters, joiner = servers
    lines = [server.line for server in voters]
    for server in voters:
        server.configure(lines)
    joiner.configure([*lines, joiner.line])
    start(voters)
    start([joiner])
    leader = next(server for server in voters if server.mode() == 'leader')
    informed, absent = [server for server in voters if server is not leader]
    admin, writer = leader.connect(), leader.connect()
    admin.create('/a')
    time.sleep(1)

    # Only two of the four future voters can ack, so the reconfiguration stays pending.
    absent.kill()
    joiner.signal(signal.SIGSTOP)
    admin.reconfig_async(joining=joiner.line, leaving=None, new_members=None, from_config=-1)
    time.sleep(1)
    informed.kill()
    if not is_control:
        writer.create_async('/b')
    time.sleep(0.5)

    # The joining server logs what's waiting in its socket, and the leader never reads its acks.
    leader.signal(signal.SIGSTOP)
    joiner.signal(signal.SIGCONT)
    time.sleep(1.5)
    leader.kill()
    informed.start()
    absent.start()

    if await_leader([informed, absent, joiner], 'Two voters and the joining server'):
        return False
    leader.start()
    await_leader([*voters, joiner], 'With the old leader, they')
    return True


if __name__ == '__main__':
    run_trial(run, 4)
