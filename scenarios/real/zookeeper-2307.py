#!/usr/bin/env python3
"""Shows a server that can't restart after it once failed to save its epoch. Needs Java, kazoo, and an SLF4J binding on the classpath.

    zookeeper-2307.py [--classpath 'apache-zookeeper-bin/lib/*']

Exits with 0 if the harm shows.
"""
import os
import sys

sys.dont_write_bytecode = True
from trial import JVM, USUAL, run_trial, serve, until


def unsaved_epoch(servers):
    """A directory briefly takes the name of the epoch's temporary file, so that writing it fails."""
    victim, *others = servers
    for server in servers:
        server.configure([each.line for each in servers], USUAL)
    victim.start(*JVM)
    assert until(lambda: victim.has_logged('New election'), 90), 'the server never started'
    victim.kill()
    for server in others:
        server.start(*JVM)
    serve(*others)

    obstacle = f'{victim.folder}/data/version-2/acceptedEpoch.tmp'
    os.mkdir(obstacle)
    victim.start(*JVM)
    assert until(lambda: victim.has_logged('acceptedEpoch.tmp'), 90), 'the write never failed'
    os.rmdir(obstacle)
    serve(victim)
    print('s1 fails to save acceptedEpoch, and then follows.')

    victim.kill()
    victim.start(*JVM)
    assert until(lambda: victim.process.poll() is not None or victim.mode(), 90, 0.3), 'the server neither served nor exited'
    print('After a restart, it', 'serves.' if victim.process.poll() is None else 'exits.')
    return victim.has_logged('is less than the current epoch')


if __name__ == '__main__':
    run_trial(unsaved_epoch, 3)
