#!/usr/bin/env python3
"""Shows two real servers that elect no leader, after the only voter restarts while it's adding the other. Needs Java and kazoo.

    joiner-round-ignored.py [--control] [--classpath 'apache-zookeeper-3.9.4-bin/lib/*']

--control restarts the voter after the reconfiguration has committed. Exits with 0 if there's no leader, or if the control has one.
"""
import glob
import signal
import sys
import time

sys.dont_write_bytecode = True
from trial import run_trial, until

WAIT_SECONDS = 90


def run(servers, is_control):
    """The only voter restarts while it's adding a second one."""
    voter, joiner = servers
    voter.configure([voter.line], 'standaloneEnabled=false')
    joiner.configure([voter.line, joiner.line], 'standaloneEnabled=false')
    for server in (voter, joiner):
        server.start()
        assert until(server.mode, 120), f'server {server.number} never served'

    client = voter.connect()
    if is_control:
        client.reconfig(joining=joiner.line, leaving=None, new_members=None)
    else:
        joiner.signal(signal.SIGSTOP)
        client.reconfig_async(joining=joiner.line, leaving=None, new_members=None, from_config=-1)
        assert until(lambda: glob.glob(f'{voter.folder}/*.next'), 10), 'the reconfiguration was never proposed'
        time.sleep(0.2)
    voter.kill()
    joiner.signal(signal.SIGCONT)
    voter.start()

    began = time.time()
    is_led = until(lambda: voter.mode() and joiner.mode(), WAIT_SECONDS, 1)
    print(f'{"Both serve" if is_led else "There is no leader"} after {time.time() - began:.0f} s.')
    if voter.has_logged('Ignoring notification for non-cluster member sid -9223372036854775808'):
        print("The voter ignored the joining server's vote for nobody.")
    return not is_led


if __name__ == '__main__':
    run_trial(run, 2)
