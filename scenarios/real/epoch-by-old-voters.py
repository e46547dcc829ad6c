#!/usr/bin/env python3
"""Shows four real servers that lose an acknowledged write after a reconfiguration. Needs root on Linux, nftables, Java, and kazoo.

    epoch-by-old-voters.py [--control] [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows, or if the control has none.
"""
import os
import signal
import subprocess
import sys
import time

sys.dont_write_bytecode = True
from trial import JVM, children, run_trial, serve, until

FLAGS = [*JVM, '-Dzookeeper.skipACL=yes']
SETTINGS = 'tickTime=2000\nsyncLimit=5\ninitLimit=10\npreAllocSize=1024'
JOINER_GROUP = 60004  # Lets the firewall tell the joining server's sockets from the others'.


def nft(commands):
    subprocess.run(['nft', commands], check=True)


def epoch_of(server):
    with open(f'{server.folder}/data/version-2/currentEpoch') as file:
        return int(file.read())


def old_voters(servers, is_control):
    """The joining server can't reach one voter, while the old voters save two epochs. In the control, they save only one."""
    *voters, joiner = servers
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    nft('add table inet test; add chain inet test out { type filter hook output priority 0; }')

    lines = [each.line for each in voters]
    for each in voters:
        each.configure(lines, SETTINGS)
        each.start(*FLAGS)
    serve(*voters)
    joiner.configure([*lines, joiner.line], SETTINGS)
    os.setegid(JOINER_GROUP)
    joiner.start(*FLAGS)
    os.setegid(0)
    serve(joiner)

    leader = next(each for each in voters * 20 if each.mode() == 'leader')
    leaver, stayer = [each for each in voters if each is not leader]
    admin = leader.connect()
    admin.create('/a')
    first_epoch = epoch_of(leader)
    nft(f'add rule inet test out meta skgid {JOINER_GROUP} tcp dport {stayer.quorum} drop')

    # The followers get the proposal, but not its commit.
    for each in (leaver, stayer, joiner):
        each.signal(signal.SIGSTOP)
    reply = admin.reconfig_async(joining=joiner.line, leaving=str(leaver.number), new_members=None, from_config=-1)
    time.sleep(3)
    nft(f'add rule inet test out tcp sport {leader.quorum} drop')
    for each in (leaver, stayer, joiner):
        each.signal(signal.SIGCONT)
    reply.get(timeout=10)
    leader.kill()
    print(f'The leader s{leader.number} replaces s{leaver.number} with s{joiner.number}, and dies.')

    target = first_epoch + (1 if is_control else 2)
    assert until(lambda: epoch_of(stayer) >= target, 180), 'the old voters never advanced the epoch'
    leaver.kill()
    stayer.kill()
    print(f's{stayer.number} saves epoch {epoch_of(stayer)} with s{leaver.number} alone. Both die.')

    nft('flush chain inet test out')
    leader.start(*FLAGS)
    serve(leader, joiner)
    writer = joiner.connect()
    writer.create('/b')
    print(f's{leader.number} and s{joiner.number} acknowledge /b at zxid {writer.exists("/b").czxid:#x}.')
    writer.stop()

    leader.kill()
    stayer.start(*FLAGS)
    serve(stayer, joiner)
    leader.start(*FLAGS)
    serve(leader)
    return not any(['b' in children(server) for server in (stayer, joiner, leader)])


if __name__ == '__main__':
    # In a network namespace of its own, the script's firewall rules affect nothing else.
    if subprocess.check_output(['ip', '-o', 'link', 'show', 'up']) != b'':
        os.execvp('unshare', ['unshare', '--net', sys.executable, *sys.argv])
    run_trial(old_voters, 4)
